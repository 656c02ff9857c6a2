import { t } from '../../../base/texts.ts';
import { EndingLinks } from '../channel-links/ending-links.tsx';

/** Says what else changes when a manager loses the role, in whichever way. */
export function RoleConsequences({
  channelId,
  handle,
  isOwner,
}: {
  readonly channelId: string;
  readonly handle: string;
  readonly isOwner: boolean;
}) {
  return (
    <>
      {isOwner && <p>{t('channels.successorHint')}</p>}
      <EndingLinks channelId={channelId} handle={handle} />
    </>
  );
}

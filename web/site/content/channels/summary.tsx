import { useState } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { Icon } from '../../../ui/icon.tsx';
import { plumageOf } from '../../../../src/media/plumage.ts';
import type { ChannelAccess, ListedChannel } from './operations.generated.ts';
import './channels.css';

export const accessNames: Readonly<Record<ChannelAccess, string>> = {
  OPEN: t('channels.open'),
  APPROVAL: t('channels.byApproval'),
  INVITATION: t('channels.byInvitation'),
};

/** Shows the channel's image, or an icon on a color that is derived from its id. */
export function ChannelImage({ id, source }: { readonly id: string; readonly source: string | undefined }) {
  const [broken, setBroken] = useState<string>();
  if (source && source !== broken) return <img class="channel-image" src={source} alt="" onError={() => setBroken(source)} />;
  const { sky, body } = plumageOf(id);
  return (
    <span class="channel-image" style={{ background: sky, color: body }}>
      <Icon name="channel" />
    </span>
  );
}

export function AccessLabel({ channel: { access } }: { readonly channel: Pick<ListedChannel, 'access'> }) {
  return (
    <span>
      <Icon name={access === 'OPEN' ? 'globe' : 'lock'} />
      {accessNames[access]}
    </span>
  );
}

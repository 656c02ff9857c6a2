import { useState } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import type { Reload } from '../../components/query.tsx';
import { ConfirmationDialog } from '../../content/channels/confirmation.tsx';
import { transferChannelMutation } from '../../content/channels/operations.generated.ts';
import { mutate } from '../../model/mutate.ts';
import type { ModeratedUser } from '../evidence/fragments.generated.ts';
import type { ChannelCase } from './operations.generated.ts';

interface OwnershipProps {
  readonly found: ChannelCase;
  readonly person: ModeratedUser;
  readonly reload: Reload;
}

/** Marks a manager as the owner, or offers to make them the owner. */
export function Ownership({ found: { id, owner, status }, person: { handle, suspended, deleted }, reload }: OwnershipProps) {
  const [isConfirming, setConfirming] = useState(false);
  if (handle === owner?.handle) return <span class="mod-tag">{t('channels.owner')}</span>;
  if (suspended || deleted || status === 'DELETED') return null;
  return (
    <>
      <button class="button small" type="button" onClick={() => setConfirming(true)}>
        {t('channels.makeOwner')}
      </button>
      {isConfirming && (
        <ConfirmationDialog
          title={t('channels.confirmOwner', { handle })}
          text={t('channelCases.ownerHint')}
          submit={t('channels.makeOwner')}
          run={() => mutate(transferChannelMutation, { id, user: handle }).then(reload)}
          onClose={() => setConfirming(false)}
        />
      )}
    </>
  );
}

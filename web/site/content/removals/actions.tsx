import { signal } from '@preact/signals';
import { useState } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { fullTime } from '../../../ui/time.tsx';
import { mutate } from '../../model/mutate.ts';
import { ConfirmationDialog } from '../channels/confirmation.tsx';
import { deleteRemovedPostMutation, type Removal } from './operations.generated.ts';
import { restorations, restorePost } from './restore.ts';
import './removals.css';

type Outcome = 'restored' | 'deleted';

/** What the viewer did about each removal. A row stays in its list, so that a double click cannot affect the next post. */
const outcomes = signal<Readonly<Record<string, Outcome>>>({});
const keyOf = ({ id, removedAt }: Removal) => `${id} ${removedAt}`;

export const outcomeOf = (removal: Removal): Outcome | undefined => outcomes.value[keyOf(removal)];

/** Says how long a removed post is kept, and offers to restore or delete it if the viewer may. */
export function RemovalActions({ removal, onChange }: { readonly removal: Removal; readonly onChange?: (() => unknown) | undefined }) {
  const { id, restorableUntil, isKeptForAppeal, viewerCanRestore, viewerCanDelete } = removal;
  const [isConfirming, setConfirming] = useState(false);
  const outcome = outcomeOf(removal);
  const finish = (next: Outcome) => {
    outcomes.value = { ...outcomes.peek(), [keyOf(removal)]: next };
    if (next === 'restored') restorations.value += 1;
    onChange?.();
  };
  return (
    <div class="removal-actions">
      <p class="removal-note" aria-live="polite">
        {outcome ? (
          <b>{t(outcome === 'restored' ? 'removals.restored' : 'posts.deleted')}</b>
        ) : isKeptForAppeal ? (
          t('removals.keptForAppeal')
        ) : (
          t('removals.keptUntil', { time: fullTime(restorableUntil) })
        )}
      </p>
      {!outcome && viewerCanRestore && (
        <button class="button small" type="button" onClick={() => void restorePost(id).then((isBack) => isBack && finish('restored'))}>
          {t('removals.restore')}
        </button>
      )}
      {!outcome && viewerCanDelete && (
        <button class="button small" type="button" onClick={() => setConfirming(true)}>
          {t('deleteAccount.submit')}
        </button>
      )}
      {isConfirming && (
        <ConfirmationDialog
          title={t('posts.confirmDelete')}
          text={t('removals.deleteHint')}
          submit={t('deleteAccount.submit')}
          run={() => mutate(deleteRemovedPostMutation, { id }).then(() => finish('deleted'))}
          onClose={() => setConfirming(false)}
        />
      )}
    </div>
  );
}

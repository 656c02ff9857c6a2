import { useState } from 'preact/hooks';
import { to } from '../../../base/urls.ts';
import type { ApiError } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { mutate } from '../../model/mutate.ts';
import { changeViewer, viewer } from '../../model/viewer.ts';
import { unlockAccountMutation, lockAccountMutation } from './operations.generated.ts';
import './requests.css';

const locking = {
  now: t('Anybody can follow you without asking.'),
  action: t('Make account private'),
  means: t(
    'People must ask to follow you, and new posts are for followers. Your followers stay. Your profile, follows, likes and earlier public posts stay public.',
  ),
  document: lockAccountMutation,
};
const unlocking = {
  now: t('You decide who follows you.'),
  action: t('Make account public'),
  means: t('All who are waiting become followers. Anybody can then follow you, and read your earlier posts for followers too.'),
  document: unlockAccountMutation,
};

export function LockSettings() {
  const [isAsking, setAsking] = useState(false);
  if (!viewer.value) return null;
  const { locked, handle } = viewer.value;
  const { now, action, means, document } = locked ? unlocking : locking;
  const change = async () => {
    setAsking(false);
    changeViewer((await mutate(document, {})).viewer);
  };
  return (
    <section>
      <h2>{t('Private account')}</h2>
      <p aria-live="polite">{now}</p>
      <div class="lock-buttons">
        <button class="button" type="button" onClick={() => setAsking(true)}>
          {action}
        </button>
        {locked && (
          <a class="button" href={to('/requests')}>
            {t('Follow requests')}
          </a>
        )}
        {locked && (
          <a class="button" href={to(`/@${handle}/followers`)}>
            {t('People who follow you')}
          </a>
        )}
      </div>
      {isAsking && (
        <Dialog title={action} onClose={() => setAsking(false)}>
          <p>{means}</p>
          <div class="lock-buttons">
            <button class="button main" type="button" onClick={() => void change().catch(({ message }: ApiError) => showToast(message))}>
              {action}
            </button>
          </div>
        </Dialog>
      )}
    </section>
  );
}

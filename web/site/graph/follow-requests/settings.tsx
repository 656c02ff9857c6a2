import { useState } from 'preact/hooks';
import { siteUrl } from '../../../base/urls.ts';
import type { ApiError } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { mutate } from '../../model/mutate.ts';
import { changeViewer, viewer } from '../../model/viewer.ts';
import { unlockAccountMutation, lockAccountMutation } from './operations.generated.ts';
import './requests.css';

const locking = {
  status: t('privateAccount.off'),
  action: t('privateAccount.enable'),
  explanation: t('privateAccount.enableHint'),
  document: lockAccountMutation,
};
const unlocking = {
  status: t('privateAccount.on'),
  action: t('privateAccount.disable'),
  explanation: t('privateAccount.disableHint'),
  document: unlockAccountMutation,
};

export function PrivateAccountSettings() {
  const [isConfirming, setConfirming] = useState(false);
  if (!viewer.value) return null;
  const { locked, handle } = viewer.value;
  const { status, action, explanation, document } = locked ? unlocking : locking;
  const change = async () => {
    setConfirming(false);
    changeViewer((await mutate(document, {})).viewer);
  };
  return (
    <section>
      <h2>{t('privateAccount.title')}</h2>
      <p aria-live="polite">{status}</p>
      <div class="lock-buttons">
        <button class="button" type="button" onClick={() => setConfirming(true)}>
          {action}
        </button>
        {locked && (
          <a class="button" href={siteUrl('/requests')}>
            {t('follows.requests')}
          </a>
        )}
        {locked && (
          <a class="button" href={siteUrl(`/@${handle}/followers`)}>
            {t('follows.yourFollowers')}
          </a>
        )}
      </div>
      {isConfirming && (
        <Dialog title={action} onClose={() => setConfirming(false)}>
          <p>{explanation}</p>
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

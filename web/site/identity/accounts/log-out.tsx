import { useState } from 'preact/hooks';
import type { ApiError } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Icon } from '../../../ui/icon.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { hasUnsentDrafts, discardAllDrafts } from '../../model/outbox.ts';
import { viewer } from '../../model/viewer.ts';
import { navigate } from '../../navigation/router.ts';
import { offerProviderLogout } from '../oidc/redirect.tsx';
import { logOut, logOutEverywhere } from './session.ts';
import { asksBeforeDiscarding } from '../../../base/unsaved.ts';

/** Asks first if logging out would discard drafts. */
export function LogOut({ everywhere = false }: { readonly everywhere?: boolean }) {
  const [isConfirming, setConfirming] = useState(false);
  const userId = viewer.peek()?.id ?? '';
  const leave = async (): Promise<void> => {
    if (asksBeforeDiscarding(() => void leave())) return;
    try {
      if (everywhere) await logOutEverywhere();
      else logOut();
      discardAllDrafts(userId);
      navigate('/');
      offerProviderLogout();
      if (everywhere) showToast(t('sessions.loggedOutEverywhere'));
    } catch (error) {
      showToast((error as ApiError).message);
    }
  };
  return (
    <div>
      <button class="button small" type="button" onClick={() => (hasUnsentDrafts(userId) ? setConfirming(true) : void leave())}>
        <Icon name="leave" /> {everywhere ? t('sessions.logOutEverywhere') : t('sessions.logOut')}
      </button>
      {isConfirming && (
        <Dialog title={t('sessions.confirmLogOut')} onClose={() => setConfirming(false)}>
          <div class="form">
            <p>{t('sessions.draftsWarning')}</p>
            <button class="button danger" type="button" onClick={() => void leave()}>
              {t('sessions.discardAndLogOut')}
            </button>
          </div>
        </Dialog>
      )}
    </div>
  );
}

import { useState } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Form, type FormValues } from '../../../ui/form.tsx';
import { PasswordField } from '../../../ui/password-field.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { discardAllDrafts } from '../../model/outbox.ts';
import { deleteAccount } from './session.ts';
import { viewer } from '../../model/viewer.ts';
import { loginMethods } from './login-methods.ts';
import { withReauthentication } from './reauthentication.tsx';
import { navigate } from '../../navigation/router.ts';
import { DeletionWarning } from './deletion-warning.tsx';

export function DeleteAccount() {
  const [isConfirming, setConfirming] = useState(false);
  const leave = async ({ password }: FormValues) => {
    const { id } = viewer.peek()!;
    if (!(await withReauthentication(() => deleteAccount(password).then(() => true)))) return;
    discardAllDrafts(id);
    navigate('/', { replace: true });
    showToast(t('deleteAccount.done'));
  };
  return (
    <section>
      <h2>{t('deleteAccount.title')}</h2>
      <p>{t('deleteAccount.intro')}</p>
      <button class="button danger" type="button" onClick={() => setConfirming(true)}>
        {t('deleteAccount.start')}
      </button>
      {isConfirming && (
        <Dialog title={t('deleteAccount.confirm', { handle: viewer.peek()?.handle ?? '' })} onClose={() => setConfirming(false)}>
          <Form submit={t('deleteAccount.submit')} kind="danger" onSubmit={leave}>
            <DeletionWarning />
            {loginMethods.value?.password !== false && <PasswordField />}
          </Form>
        </Dialog>
      )}
    </section>
  );
}

import { useState } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Form } from '../../../ui/form.tsx';
import { PasswordField } from '../../../ui/password-field.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { discardAllDrafts } from '../../model/outbox.ts';
import { deleteAccount } from './session.ts';
import { viewer } from '../../model/viewer.ts';
import { signInMethods } from './sign-in-methods.ts';
import { withReauthentication } from './reauthentication.tsx';
import { go } from '../../navigation/router.ts';
import type { FormValues } from '../../../ui/form.tsx';

export function DeleteAccount() {
  const [isAsking, setAsking] = useState(false);
  const leave = async ({ password }: FormValues) => {
    const { handle } = viewer.peek()!;
    if (!(await withReauthentication(() => deleteAccount(password).then(() => true)))) return;
    discardAllDrafts(handle);
    go('/', { replace: true });
    showToast(t('Your account is deleted. Fly well.'));
  };
  return (
    <section>
      <h2>{t('Delete account')}</h2>
      <p>
        {t(
          'What you wrote disappears from view at once, and nobody can take your handle again. Those who run this place still have it in their log and backups.',
        )}
      </p>
      <button class="button danger" type="button" onClick={() => setAsking(true)}>
        {t('Delete account …')}
      </button>
      {isAsking && (
        <Dialog title={t('Delete @{handle}?', { handle: viewer.peek()?.handle ?? '' })} onClose={() => setAsking(false)}>
          <Form submit={t('Delete for good')} kind="danger" onSubmit={leave}>
            <p>{t('Your posts, likes and followers are gone at once. There is no way back.')}</p>
            {signInMethods.value?.password !== false && <PasswordField />}
          </Form>
        </Dialog>
      )}
    </section>
  );
}

import { siteUrl } from '../../../base/urls.ts';
import { t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Form, type FormValues } from '../../../ui/form.tsx';
import { PasswordField } from '../../../ui/password-field.tsx';
import { hasUnsentDrafts, discardAllDrafts } from '../../model/outbox.ts';
import { forgetViewer, formerViewer } from '../../model/viewer.ts';
import { logIn } from './session.ts';
import { PasswordlessLogin } from './lazy.tsx';
import { UserAvatar } from '../../components/user-avatar.tsx';
// Deletes the images of discarded drafts. Without a session, nothing else has loaded this module.
import '../../instance/media/draft-images.ts';
// Converts the drafts of earlier versions.
import '../../model/draft-authors.ts';
import './session-ended.css';

/** Lets the user log in again without leaving the page or losing drafts. */
export function SessionEnded() {
  const former = formerViewer.value;
  if (!former) return null;
  const leave = () => {
    discardAllDrafts(former.id);
    forgetViewer();
  };
  const logInAgain = ({ password = '' }: FormValues) => logIn(former.handle, password);
  return (
    <Dialog title={t('sessions.ended')} onClose={forgetViewer}>
      <Form submit={t('login.logIn')} onSubmit={logInAgain}>
        <p>{t('sessions.endedHint')}</p>
        <label class="field">
          <span>{t('login.username')}</span>
          <span class="session-user">
            <UserAvatar handle={former.handle} />
            <input class="input" name="username" autocomplete="username" value={former.handle} readOnly />
          </span>
        </label>
        <PasswordField />
      </Form>
      <PasswordlessLogin />
      <a class="button small session-action" href={siteUrl('/forgot')}>
        {t('password.forgot')}
      </a>
      {hasUnsentDrafts(former.id) && (
        <button class="button small session-action" type="button" onClick={leave}>
          {t('sessions.stayLoggedOut')}
        </button>
      )}
    </Dialog>
  );
}

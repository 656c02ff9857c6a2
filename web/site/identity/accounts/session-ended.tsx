import { to } from '../../../base/urls.ts';
import { t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Form } from '../../../ui/form.tsx';
import { PasswordField } from '../../../ui/password-field.tsx';
import { hasUnsentDrafts, discardAllDrafts } from '../../model/outbox.ts';
import { forgetViewer, formerViewer } from '../../model/viewer.ts';
import { logIn } from './session.ts';
import { PasswordlessLogin } from './lazy.tsx';
import { UserAvatar } from '../../components/user-avatar.tsx';
import type { FormValues } from '../../../ui/form.tsx';
import './session-ended.css';

/** Whoever was signed in may be in the middle of something: they come back to the same place, with all that they wrote. */
export function SessionEnded() {
  const former = formerViewer.value;
  if (!former) return null;
  const leave = () => {
    discardAllDrafts(former.handle);
    forgetViewer();
  };
  const comeBack = ({ password = '' }: FormValues) => logIn(former.handle, password);
  return (
    <Dialog title={t('Your session has ended')} onClose={forgetViewer}>
      <Form submit={t('Log in')} onSubmit={comeBack}>
        <p>{t('Log in again to go on here. What you were writing is kept.')}</p>
        <label class="field">
          <span>{t('Handle')}</span>
          <span class="as-whom">
            <UserAvatar handle={former.handle} />
            <input class="input" name="username" autocomplete="username" value={former.handle} readOnly />
          </span>
        </label>
        <PasswordField />
      </Form>
      <PasswordlessLogin />
      <a class="button small stay-out" href={to('/forgot')}>
        {t('Forgot your password?')}
      </a>
      {hasUnsentDrafts(former.handle) && (
        <button class="button small stay-out" type="button" onClick={leave}>
          {t('Delete what I was writing, and stay out')}
        </button>
      )}
    </Dialog>
  );
}

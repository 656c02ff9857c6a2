import { useId, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { normalizeHandle } from '../../../../src/text/handles.ts';
import { siteUrl } from '../../../base/urls.ts';
import { ApiError, token } from '../../../base/api.ts';
import { language, rich, t } from '../../../base/texts.ts';
import { Avatar } from '../../../ui/avatar.tsx';
import { Form, type FormValues } from '../../../ui/form.tsx';
import { PasswordField } from '../../../ui/password-field.tsx';
import { Contact, Rules } from '../../instance/about/about.tsx';
import { Query } from '../../components/query.tsx';
import { SiteLinks } from '../../instance/about/links.tsx';
import { site, identity, logoUrl } from '../../../base/site.ts';
import { mutate } from '../../model/mutate.ts';
import { viewer } from '../../model/viewer.ts';
import { useTitle } from '../../components/page-header.tsx';
import { offerRecoveryCode } from '../accounts/recovery-code.tsx';
import { ProviderButton } from '../oidc/provider-button.tsx';
import { returnAfterLogin, route } from '../../navigation/router.ts';
import { DemoUsers } from '../accounts/demo-users.tsx';
import { HasAccount } from './has-account.tsx';
import { savedInvitation } from './invitation.ts';
import { registrationModeTexts } from '../../instance/about/registration-modes.ts';
import { signUpQuery, registerMutation, type SignUpQuery } from './operations.generated.ts';
import { formLimits } from '../../../ui/form-limits.ts';
import '../accounts/login.css';
import './registration.css';

interface RegistrationProps extends SignUpQuery {
  /** The invitation code, or an empty string. */
  readonly code: string;
  readonly handle: string;
  readonly onHandle: (handle: string) => void;
}

export function Join() {
  const { key } = route.value;
  const code = useMemo(() => location.hash.slice(1), [key]);
  return viewer.value ? <HasAccount handle={viewer.value.handle} code={code} /> : <SignUpPage />;
}

function SignUpPage() {
  const [handle, setHandle] = useState('');
  useTitle(t('signUp.submit'));
  const { key } = route.value;
  const code = useMemo(() => location.hash.slice(1) || savedInvitation.peek(), [key]);
  useLayoutEffect(() => void (savedInvitation.value = code), [code]);
  return (
    <div class="login-page registration">
      <div>
        {logoUrl.value ? (
          <img class="registration-logo" src={logoUrl.value} alt="" />
        ) : (
          <Avatar handle={normalizeHandle(handle) ?? ''} size="l" />
        )}
        <h1>{rich('signUp.title', { site: <bdi>{site.name}</bdi> })}</h1>
        {identity.value.description && (
          <p class="registration-description" dir="auto">
            {identity.value.description}
          </p>
        )}
        <Query key={key} query={signUpQuery} variables={{ code }}>
          {(data) => <Registration {...data} code={code} handle={handle} onHandle={setHandle} />}
        </Query>
        <p>
          {t('signUp.haveAccount')} <a href={siteUrl('/login')}>{t('login.logIn')}</a>
        </p>
        <div class="site-links">
          <SiteLinks />
        </div>
      </div>
      <DemoUsers />
    </div>
  );
}

/** Explains the site's registration mode before showing the form. */
function Registration(data: RegistrationProps) {
  const { about, code, inviterName, invitationValid: isInvited } = data;
  const [hasApplied, setApplied] = useState(false);
  const mode = isInvited ? 'OPEN' : about.joining;
  useLayoutEffect(() => {
    // An invitation may work again when a closed site reopens.
    if (!isInvited && mode !== 'CLOSED') savedInvitation.value = '';
  }, []);
  if (hasApplied) return <Applied />;
  return (
    <>
      {isInvited && (
        <div class="registration-note">
          <p>{inviterName ? rich('signUp.invitedBy', { name: <bdi>{inviterName}</bdi> }) : t('signUp.invited')}</p>
        </div>
      )}
      {mode !== 'OPEN' && (
        <div class="registration-note">
          <p>{registrationModeTexts[mode]}</p>
          {code !== '' && mode !== 'CLOSED' && <p>{t('signUp.invalidInvitation')}</p>}
        </div>
      )}
      {mode === 'CLOSED' || mode === 'INVITED' ? (
        <Contact contact={about.contact} />
      ) : (
        <>
          <Rules rules={about.rules} />
          <SignUp {...data} mustApply={mode === 'APPROVAL'} onApplied={() => setApplied(true)} />
        </>
      )}
      <ProviderButton invitation={isInvited ? code : undefined} />
    </>
  );
}

function SignUp({
  code,
  handle,
  onHandle,
  invitationValid,
  sendsMail,
  mustApply,
  onApplied,
}: RegistrationProps & { readonly mustApply: boolean; readonly onApplied: () => void }) {
  const id = useId();
  const first = useFocus<HTMLInputElement>();
  const submit = async ({ password = '', name, email, reason }: FormValues) => {
    const input = { handle, password, name, reason, ...(email && { email, language }), ...(invitationValid && { invitation: code }) };
    try {
      token.value = (await mutate(registerMutation, input)).token;
    } catch (error) {
      if (error instanceof ApiError && error.code === 'application-pending') return onApplied();
      throw error;
    }
    savedInvitation.value = '';
    returnAfterLogin();
    // An address cannot recover the account until it is confirmed, and it may be mistyped.
    await offerRecoveryCode();
  };
  return (
    <Form submit={mustApply ? t('signUp.request') : t('signUp.submit')} onSubmit={submit}>
      <label class="field">
        <span>{t('login.username')}</span>
        <input
          ref={first}
          class="input"
          name="username"
          dir="ltr"
          autocomplete="username"
          autocapitalize="none"
          spellcheck={false}
          required
          aria-describedby={id}
          value={handle}
          onInput={(event) => onHandle(event.currentTarget.value)}
        />
        <small id={id}>{t('signUp.usernameHint')}</small>
      </label>
      <label class="field">
        <span>{t('profile.displayName')}</span>
        <input class="input" name="name" data-length-max={formLimits.nameGraphemesMax} autocomplete="name" placeholder={handle} />
      </label>
      <PasswordField isNew hint={t('password.hint')} />
      {sendsMail && (
        <label class="field">
          <span>{t('signUp.email')}</span>
          <input class="input" name="email" type="email" dir="ltr" autocomplete="email" />
          <small>{t('signUp.emailHint')}</small>
        </label>
      )}
      {mustApply && (
        <label class="field">
          <span>{t('signUp.reason')}</span>
          <textarea class="input" name="reason" data-length-max={formLimits.siteTextLengthMax} dir="auto" rows={3} required />
        </label>
      )}
    </Form>
  );
}

function Applied() {
  return (
    <div class="registration-note" role="status" tabIndex={-1} ref={useFocus<HTMLDivElement>()}>
      <p>{t('signUp.pending')}</p>
      <p>{t('signUp.reserved')}</p>
    </div>
  );
}

/** Focuses an element that mounts after its page. */
function useFocus<Focused extends HTMLElement>() {
  const element = useRef<Focused>(null);
  useLayoutEffect(() => element.current?.focus({ preventScroll: true }), []);
  return element;
}

import { useEffect, useState } from 'preact/hooks';
import { siteUrl } from '../../../base/urls.ts';
import { execute, token, type ApiError } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { Spinner } from '../../../ui/spinner.tsx';
import { Form, type FormValues } from '../../../ui/form.tsx';
import { HandleField } from '../../../ui/handle-field.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { Rules } from '../../instance/about/about.tsx';
import { site } from '../../../base/site.ts';
import { savedInvitation } from '../registration/invitation.ts';
import { isInvitationPath, navigate } from '../../navigation/router.ts';
import { loadProvider, provider } from '../accounts/login-methods.ts';
import { LoginPage } from '../accounts/login-controls.tsx';
import { providerLogout, takePendingRedirect, type PendingRedirect } from './redirect.tsx';
import {
  registrationRulesQuery,
  proveByProviderMutation,
  loginByProviderMutation,
  linkProviderMutation,
  joinByProviderMutation,
  type RegistrationRulesQuery,
  type LoginByProviderMutation,
  type Joining,
} from './operations.generated.ts';
import { mutateOnce } from '../../model/mutate.ts';
import { formLimits } from '../../../ui/form-limits.ts';

interface SignUpData extends RegistrationRulesQuery {
  readonly redirect: PendingRedirect;
  readonly newcomer: NonNullable<LoginByProviderMutation['result']['newcomer']>;
}

/** The page that the identity provider redirects to. */
export function ProviderCallback() {
  const [redirect] = useState(takePendingRedirect);
  const [outcome, setOutcome] = useState<SignUpData | Error>();
  useEffect(() => void finish(redirect).then(setOutcome, setOutcome), []);
  if (outcome === undefined) return <Spinner />;
  if (!(outcome instanceof Error)) return <Join {...outcome} />;
  return (
    <LoginPage title={t('common.failed')}>
      <p role="alert">{outcome.message}</p>
      <p>
        <a href={siteUrl(token.value === null ? '/login' : (redirect?.from ?? '/'))}>{t('common.back')}</a>
      </p>
    </LoginPage>
  );
}

/** Completes the flow and returns to the original page. For a new user, it returns the data for the sign-up form instead. */
async function finish(redirect: PendingRedirect | null): Promise<SignUpData | undefined> {
  if (redirect === null) throw new Error(t('login.expired'));
  const input = { ticket: redirect.ticket, answer: location.search };
  await loadProvider();
  const name = provider.peek() ?? '';
  if (redirect.purpose !== 'Login') {
    await mutateOnce(redirect.purpose === 'Link' ? linkProviderMutation : proveByProviderMutation, { input });
    navigate(redirect.from, { replace: true });
    showToast(redirect.purpose === 'Link' ? t('oidc.linked', { provider: name }) : t('oidc.reauthenticated'));
    return undefined;
  }
  const { newcomer, logoutUrl, ...session } = await mutateOnce(loginByProviderMutation, { input });
  providerLogout.value = logoutUrl === null ? null : { name, url: logoutUrl };
  if (newcomer) return prepareSignUp(redirect, newcomer);
  completeLogin(redirect, session);
  return undefined;
}

/** A newcomer may have opened an invitation, and then reached the provider through the login page. */
async function prepareSignUp(redirect: PendingRedirect, newcomer: SignUpData['newcomer']): Promise<SignUpData> {
  if (token.peek() !== null) throw new Error(t('signUp.hasAccount'));
  const code = savedInvitation.peek();
  const rules = await execute(registrationRulesQuery, { code });
  const invitation = redirect.invitation ?? (rules.invitationValid ? code : undefined);
  return { redirect: { ...redirect, invitation, from: isInvitationPath(redirect.from) ? '/' : redirect.from }, newcomer, ...rules };
}

function completeLogin({ from }: PendingRedirect, session: { readonly token: string | null }): void {
  navigate(from, { replace: true });
  token.value = session.token;
}

function Join({ redirect, newcomer, about }: SignUpData) {
  const [application, setApplication] = useState(newcomer.application);
  const mode = newcomer.admitted || (redirect.invitation && about.joining !== 'CLOSED') ? 'OPEN' : about.joining;
  const blocker = signUpBlockerOf(mode, application);
  const join = async ({ handle = '', name, reason }: FormValues) => {
    try {
      completeLogin(
        redirect,
        await mutateOnce(joinByProviderMutation, {
          input: { handle, name, reason, ticket: newcomer.ticket, invitation: redirect.invitation },
        }),
      );
      savedInvitation.value = '';
    } catch (error) {
      if ((error as ApiError).code !== 'application-pending') throw error;
      setApplication('waiting');
    }
  };
  return (
    <LoginPage title={t('signUp.title', { site: site.name })}>
      {blocker ? (
        <p role="alert">{blocker}</p>
      ) : (
        <Form submit={mode === 'APPROVAL' ? t('signUp.request') : t('signUp.submit')} onSubmit={join}>
          <HandleField defaultValue={newcomer.handle ?? ''} hint={t('signUp.usernameHint')} />
          <label class="field">
            <span>{t('profile.displayName')}</span>
            <input class="input" name="name" data-length-max={formLimits.nameGraphemesMax} dir="auto" defaultValue={newcomer.name ?? ''} />
          </label>
          {mode === 'APPROVAL' && (
            <label class="field">
              <span>{t('signUp.reason')}</span>
              <textarea class="input" name="reason" data-length-max={formLimits.siteTextLengthMax} dir="auto" rows={3} required />
            </label>
          )}
          <Rules rules={about.rules} />
        </Form>
      )}
      <p>
        <a href={siteUrl('/settings/account')}>{t('oidc.haveAccount')}</a>
      </p>
    </LoginPage>
  );
}

function signUpBlockerOf(mode: Joining, application: string | null): string | undefined {
  if (mode === 'CLOSED') return t('signUp.closed');
  if (mode === 'INVITED') return t('signUp.needsInvitation');
  if (mode === 'OPEN' || application === null) return undefined;
  return application === 'refused' ? t('signUp.declined') : t('signUp.pending');
}

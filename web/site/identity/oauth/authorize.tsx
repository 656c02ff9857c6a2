import { signal } from '@preact/signals';
import { useEffect, useState } from 'preact/hooks';
import { execute, token, type ApiError } from '../../../base/api.ts';
import { rich, t, translateServerMessage } from '../../../base/texts.ts';
import { Spinner } from '../../../ui/spinner.tsx';
import { Form } from '../../../ui/form.tsx';
import { mutateOnce } from '../../model/mutate.ts';
import { viewer } from '../../model/viewer.ts';
import { LoginPage, CopyableSecret } from '../accounts/login-controls.tsx';
import { withReauthentication } from '../accounts/reauthentication.tsx';
import { UserAvatar } from '../../components/user-avatar.tsx';
import { navigate, route } from '../../navigation/router.ts';
import { Login } from '../accounts/login.tsx';
import { describeScopes, type App } from './scopes.ts';
import { appRequestQuery, allowAppMutation, type AppRequestQuery, type AllowAppMutation } from './operations.generated.ts';
import './authorize.css';

type Request = AppRequestQuery['appRequest'];

/** A null code means that access was denied. */
type Decision = Pick<AllowAppMutation['result'], 'code' | 'url'>;

/** A session that must not be used for this app. It is not logged out, because any link could trigger that. */
const excludedToken = signal<string | null>(null);

/** The OAuth consent page. */
export function Authorize() {
  const [request, setRequest] = useState<Request | ApiError>();
  useEffect(() => {
    applyForceLogin();
    void execute(appRequestQuery, { query: location.search }).then(({ appRequest }) => setRequest(appRequest), setRequest);
  }, []);
  if (request === undefined) return <Spinner />;
  if (request instanceof Error)
    return (
      <LoginPage title={t('common.failed')}>
        <p role="alert" dir="auto">
          {/* The app's developer needs to know what is wrong with its request. */}
          {translateServerMessage(request.reason)}
        </p>
      </LoginPage>
    );
  if (viewer.value && token.value !== excludedToken.value) return <Consent {...request} handle={viewer.value.handle} />;
  return (
    <>
      <p class="oauth-login-prompt">{rich('oauth.logIn', { app: <bdi>{request.app.name}</bdi> })}</p>
      <Login />
    </>
  );
}

/** Removes `force_login` from the URL, so that returning from an identity provider does not ask for another login. */
function applyForceLogin(): void {
  const query = new URLSearchParams(location.search);
  if (!/^(?:true|1)$/i.test(query.get('force_login') ?? '')) return;
  excludedToken.value = token.peek();
  query.delete('force_login');
  navigate(`${route.peek().path}?${query.toString()}`, { replace: true });
}

function Consent({ app, refusalUrl, handle }: Request & { readonly handle: string }) {
  const [decision, setDecision] = useState<Decision>();
  const decide = (result: Decision | undefined) => {
    setDecision(result);
    if (result?.url) location.replace(result.url);
  };
  const allow = async () => decide(await withReauthentication(() => mutateOnce(allowAppMutation, { input: { query: location.search } })));
  if (decision) return <Decided {...decision} app={app} />;
  return (
    <div class="permission">
      <LoginPage title={t('oauth.title', { app: app.name })}>
        <div class="consent-user">
          <UserAvatar handle={handle} />
          <bdi>@{handle}</bdi>
          <button class="button small" type="button" onClick={() => (excludedToken.value = token.peek())}>
            {t('oauth.switchAccount')}
          </button>
        </div>
        <ul>
          {describeScopes(app).map((permission) => (
            <li key={permission}>{permission}</li>
          ))}
        </ul>
        {refusalUrl && <p>{rich('oauth.redirect', { place: <bdi>{describeRedirectTarget(refusalUrl)}</bdi> })}</p>}
        <div class="login-options">
          <Form submit={t('oauth.allow')} onSubmit={allow}>
            {null}
          </Form>
          <button class="button" type="button" onClick={() => decide({ code: null, url: refusalUrl })}>
            {t('oauth.deny')}
          </button>
        </div>
        <p>{t('oauth.warning')}</p>
      </LoginPage>
    </div>
  );
}

/** Also shows a link, because some browsers open an app only after a click. */
function Decided({ app, code, url }: Decision & { readonly app: App }) {
  useEffect(() => document.getElementById('main')?.focus(), []);
  return (
    <LoginPage title={code ? t('oauth.granted') : t('oauth.denied')}>
      {url && (
        <p>
          <a href={url}>{t('oauth.back', { app: app.name })}</a>
        </p>
      )}
      {!url && code && (
        <>
          <p>{t('oauth.copyCode', { app: app.name })}</p>
          <CopyableSecret text={code} />
        </>
      )}
    </LoginPage>
  );
}

/** Returns the redirect URL's host or custom scheme. Unlike the app's name, it cannot be faked. */
function describeRedirectTarget(url: string): string {
  return /^https?:/i.test(url) ? new URL(url).host : `${url.split(':')[0]}://`;
}

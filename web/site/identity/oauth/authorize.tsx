import { signal } from '@preact/signals';
import { useEffect, useState } from 'preact/hooks';
import { execute, token } from '../../../base/api.ts';
import { rich, t } from '../../../base/texts.ts';
import { Spinner } from '../../../ui/spinner.tsx';
import { Form } from '../../../ui/form.tsx';
import { send } from '../../model/mutate.ts';
import { viewer } from '../../model/viewer.ts';
import { SignInPage, Secret } from '../accounts/sign-in-controls.tsx';
import { withReauthentication } from '../accounts/reauthentication.tsx';
import { UserAvatar } from '../../components/user-avatar.tsx';
import { go, route } from '../../navigation/router.ts';
import { Login } from '../accounts/login.tsx';
import { describeScopes } from './scopes.ts';
import type { App } from './scopes.ts';
import type { AppRequestQuery, AllowAppMutation } from './operations.generated.ts';
import { appRequestQuery, allowAppMutation } from './operations.generated.ts';
import './authorize.css';

type Request = AppRequestQuery['appRequest'];

/** Without a code it is a no. */
type Decision = Pick<AllowAppMutation['result'], 'code' | 'url'>;

/** The token of a session that is not to be used for this app. Nobody is logged out for that: any link could ask for it. */
const passedOver = signal<string | null>(null);

/** Where an app sends people, to be let into their account. */
export function Authorize() {
  const [request, setRequest] = useState<Request | Error>();
  useEffect(() => {
    applyForceLogin();
    void execute(appRequestQuery, { query: location.search }).then(({ appRequest }) => setRequest(appRequest), setRequest);
  }, []);
  if (request === undefined) return <Spinner />;
  if (request instanceof Error)
    return (
      <SignInPage title={t('common.failed')}>
        <p role="alert" dir="auto">
          {request.message}
        </p>
      </SignInPage>
    );
  if (viewer.value && token.value !== passedOver.value) return <Permission {...request} handle={viewer.value.handle} />;
  return (
    <>
      <p class="app-waits">{rich('oauth.logIn', { app: <bdi>{request.app.name}</bdi> })}</p>
      <Login />
    </>
  );
}

/** It leaves the address, or whoever comes back from a provider would be asked again. */
function applyForceLogin(): void {
  const query = new URLSearchParams(location.search);
  if (!/^(?:true|1)$/i.test(query.get('force_login') ?? '')) return;
  passedOver.value = token.peek();
  query.delete('force_login');
  go(`${route.peek().path}?${query.toString()}`, { replace: true });
}

function Permission({ app, refusalUrl, handle }: Request & { readonly handle: string }) {
  const [decision, setDecision] = useState<Decision>();
  const give = (given: Decision | undefined) => {
    setDecision(given);
    if (given?.url) location.replace(given.url);
  };
  const allow = async () => give(await withReauthentication(() => send(allowAppMutation, { input: { query: location.search } })));
  if (decision) return <Decided {...decision} app={app} />;
  return (
    <div class="permission">
      <SignInPage title={t('oauth.title', { app: app.name })}>
        <div class="whose">
          <UserAvatar handle={handle} />
          <bdi>@{handle}</bdi>
          <button class="button small" type="button" onClick={() => (passedOver.value = token.peek())}>
            {t('oauth.switchAccount')}
          </button>
        </div>
        <ul>
          {describeScopes(app).map((power) => (
            <li key={power}>{power}</li>
          ))}
        </ul>
        {refusalUrl && <p>{rich('oauth.redirect', { place: <bdi>{receiverOf(refusalUrl)}</bdi> })}</p>}
        <div class="ways">
          <Form submit={t('oauth.allow')} onSubmit={allow}>
            {null}
          </Form>
          <button class="button" type="button" onClick={() => give({ code: null, url: refusalUrl })}>
            {t('oauth.deny')}
          </button>
        </div>
        <p>{t('oauth.warning')}</p>
      </SignInPage>
    </div>
  );
}

/** Some browsers open an app only at a click, so the link stands here too. */
function Decided({ app, code, url }: Decision & { readonly app: App }) {
  useEffect(() => document.getElementById('main')?.focus(), []);
  return (
    <SignInPage title={code ? t('oauth.granted') : t('oauth.denied')}>
      {url && (
        <p>
          <a href={url}>{t('oauth.back', { app: app.name })}</a>
        </p>
      )}
      {!url && code && (
        <>
          <p>{t('oauth.copyCode', { app: app.name })}</p>
          <Secret text={code} />
        </>
      )}
    </SignInPage>
  );
}

/** The one thing that an app cannot make up: a host on the web, or the scheme of an app on this device. */
function receiverOf(url: string): string {
  return /^https?:/i.test(url) ? new URL(url).host : `${url.split(':')[0]}://`;
}

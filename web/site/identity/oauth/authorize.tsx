import { signal } from '@preact/signals';
import { useEffect, useState } from 'preact/hooks';
import { ask, token } from '../../../base/api.ts';
import { rich, t } from '../../../base/texts.ts';
import { Flying } from '../../../ui/spinner.tsx';
import { Form } from '../../../ui/form.tsx';
import { send } from '../../model/mutate.ts';
import { viewer } from '../../model/viewer.ts';
import { Door, Secret } from '../accounts/sign-in-controls.tsx';
import { withProof } from '../accounts/reauthentication.tsx';
import { Face } from '../../components/user-avatar.tsx';
import { go, place } from '../../navigation/router.ts';
import { Enter } from '../accounts/login.tsx';
import { powersOf } from './scopes.ts';
import type { App } from './scopes.ts';
import type { AppRequestQuery, AllowAppMutation } from './operations.generated.ts';
import { appRequestQuery, allowAppMutation } from './operations.generated.ts';
import './authorize.css';

type Request = AppRequestQuery['appRequest'];

/** Without a code it is a no. */
type Answer = Pick<AllowAppMutation['result'], 'code' | 'url'>;

/** The token of a session that is not to be used for this app. Nobody is logged out for that: any link could ask for it. */
const passedOver = signal<string | null>(null);

/** Where an app sends people, to be let into their account. */
export function Authorize() {
  const [request, setRequest] = useState<Request | Error>();
  useEffect(() => {
    heedForceLogin();
    void ask(appRequestQuery, { query: location.search }).then(({ appRequest }) => setRequest(appRequest), setRequest);
  }, []);
  if (request === undefined) return <Flying />;
  if (request instanceof Error)
    return (
      <Door title={t('That did not work')}>
        <p role="alert" dir="auto">
          {request.message}
        </p>
      </Door>
    );
  if (viewer.value && token.value !== passedOver.value) return <Permission {...request} handle={viewer.value.handle} />;
  return (
    <>
      <p class="app-waits">{rich('Log in to connect {app}.', { app: <bdi>{request.app.name}</bdi> })}</p>
      <Enter />
    </>
  );
}

/** It leaves the address, or whoever comes back from a provider would be asked again. */
function heedForceLogin(): void {
  const query = new URLSearchParams(location.search);
  if (!/^(?:true|1)$/i.test(query.get('force_login') ?? '')) return;
  passedOver.value = token.peek();
  query.delete('force_login');
  go(`${place.peek().path}?${query.toString()}`, { replace: true });
}

function Permission({ app, refusalUrl, handle }: Request & { readonly handle: string }) {
  const [answer, setAnswer] = useState<Answer>();
  const give = (given: Answer | undefined) => {
    setAnswer(given);
    if (given?.url) location.replace(given.url);
  };
  const allow = async () => give(await withProof(() => send(allowAppMutation, { input: { query: location.search } })));
  if (answer) return <Answered {...answer} app={app} />;
  return (
    <div class="permission">
      <Door title={t('Allow {app} to use your account?', { app: app.name })}>
        <div class="whose">
          <Face handle={handle} />
          <bdi>@{handle}</bdi>
          <button class="button small" type="button" onClick={() => (passedOver.value = token.peek())}>
            {t('Use another account')}
          </button>
        </div>
        <ul>
          {powersOf(app).map((power) => (
            <li key={power}>{power}</li>
          ))}
        </ul>
        {refusalUrl && <p>{rich('Access goes to {place}.', { place: <bdi>{receiverOf(refusalUrl)}</bdi> })}</p>}
        <div class="ways">
          <Form submit={t('Allow')} onSubmit={allow}>
            {null}
          </Form>
          <button class="button" type="button" onClick={() => give({ code: null, url: refusalUrl })}>
            {t('Do not allow')}
          </button>
        </div>
        <p>{t('Apps choose their own names. Allow only one that you have just opened. You can end its session in the settings.')}</p>
      </Door>
    </div>
  );
}

/** Some browsers open an app only at a click, so the link stands here too. */
function Answered({ app, code, url }: Answer & { readonly app: App }) {
  useEffect(() => document.getElementById('main')?.focus(), []);
  return (
    <Door title={code ? t('You have allowed it') : t('The app gets no access')}>
      {url && (
        <p>
          <a href={url}>{t('Back to {app}', { app: app.name })}</a>
        </p>
      )}
      {!url && code && (
        <>
          <p>{t('Copy this code into {app}. Give it to nobody else.', { app: app.name })}</p>
          <Secret text={code} />
        </>
      )}
    </Door>
  );
}

/** The one thing that an app cannot make up: a host on the web, or the scheme of an app on this device. */
function receiverOf(url: string): string {
  return /^https?:/i.test(url) ? new URL(url).host : `${url.split(':')[0]}://`;
}

import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { silentLogger } from '../../src/platform/logger.ts';
import { findEmbeddedPostgres } from '../../src/projections/postgres/embedded/server.ts';
import { openDatabase } from '../../src/projections/postgres/pg-database.ts';
import { findBrowser } from '../support/browser.ts';
import { gql, register } from '../support/graphql-client.ts';
import { startIdentityProvider, type TestProvider } from '../support/identity-provider.ts';
import { createFreshData } from '../support/fresh-data.ts';
import { readPage } from '../support/page-links.ts';
import { startPathProxy } from '../support/path-proxy.ts';
import { endOrphans, runStarling, startStarling, type StarlingProcess } from '../support/starling-process.ts';
import { createTempDir, type TempDir } from '../support/temp-dir.ts';
import { axeViolations, openFromMore, openWindows, type Window, type Windows } from '../support/windows.ts';
import { applySetupDefaultsAt } from '../support/setup-defaults.ts';

const chromium = await findBrowser();
const password = 'correct horse';
const phone = { viewport: { width: 390, height: 844 } };

const press = (window: Window, name: string) => window.getByRole('button', { name, exact: true }).press('Enter');
const expectText = (window: Window, text: string) => window.getByText(text).first().waitFor();
const expectHeading = (window: Window, name: string) => window.getByRole('heading', { name, exact: true }).waitFor();

async function submit(window: Window, label: string, text: string): Promise<void> {
  await window.getByLabel(label, { exact: true }).fill(text);
  await window.keyboard.press('Enter');
}

async function expectUsable(window: Window, part: string): Promise<void> {
  expect(await axeViolations(window, part)).toEqual([]);
  expect(await window.evaluate('document.documentElement.scrollWidth <= innerWidth')).toBe(true);
}

describe.skipIf(chromium === undefined)('login methods, configured as in docs/running/authentication.md (skipped without Chromium)', () => {
  let directory: TempDir;
  let proxy: Awaited<ReturnType<typeof startPathProxy>>;
  let provider: TestProvider;
  let starling: StarlingProcess;
  let windows: Windows;
  let [site, app, data, manual] = ['', '', '', ''];
  const opened: Window[] = [];
  const step = (pattern: RegExp) => pattern.exec(manual)![1]!;
  let invitation: string;
  const product = createServer((_, response) =>
    response.writeHead(200, { 'content-type': 'text/html' }).end(`<script type="module">${step(/```js(.*?)```/s)}</script>`),
  );

  beforeAll(async () => {
    directory = await createTempDir('ways');
    data = await createFreshData(join(directory.path, 'data'));
    proxy = await startPathProxy('/sky');
    provider = await startIdentityProvider({
      maria: { email: 'maría.jo@uni.test', name: 'María Jo' },
      kim: { name: 'Kim Acme' },
      lee: { name: 'Lee' },
    });
    await new Promise<void>((resolve) => product.listen(0, '127.0.0.1', resolve));
    site = proxy.url.replace('127.0.0.1', 'localhost');
    app = `http://127.0.0.1:${(product.address() as AddressInfo).port}`;
    manual = readPage('docs/running/authentication.md')
      .replaceAll('https://social.example.org', site)
      .replaceAll('https://app.example.org', app)
      .replace('https://starling:SECRET@id.example.org', provider.address);
    const settings = { args: step(/starling start (.*)/).split(' '), env: { STARLING_OIDC: step(/STARLING_OIDC='(.*)'/) } };
    [windows, starling] = await Promise.all([openWindows(), startStarling({ dataDirectory: data, ...settings })]);
    proxy.forwardTo(starling.url);
    invitation = await applySetupDefaultsAt(starling.url, data);
    provider.open(...step(/redirect URIs are (.*)/).match(/http[^`]+/g)!);
  });
  afterEach(async () => {
    const complaints = opened.splice(0).flatMap((window) => window.complaints);
    await windows.vacate();
    if (complaints.length > 0) throw new Error(complaints.join('; '));
  });
  afterAll(async () => {
    await windows?.close();
    await starling?.stop();
    await Promise.all([proxy?.close(), provider?.close(), new Promise((resolve) => product.close(resolve))]);
    await endOrphans(directory.path);
    await directory.remove();
  });

  async function open(url: string, options?: Parameters<Windows['open']>[0]): Promise<Window> {
    const window = await windows.open(options);
    opened.push(window);
    await window.goto(url);
    return window;
  }
  async function expireReauthentication(): Promise<void> {
    const database = await openDatabase((await findEmbeddedPostgres(join(data, 'postgres')))!, { logger: silentLogger });
    await database.query({ text: 'update starling.sessions set proved_at = 0' }).finally(() => database.close());
  }
  async function endSession(window: Window): Promise<void> {
    const token = await window.evaluate<string>(`JSON.parse(localStorage['starling:/sky/:token'])`);
    await gql(starling.url, 'mutation { logout { userErrors { code } } }', {}, token);
    await expectHeading(window, 'Your session has ended');
  }

  test('recovers an account by code, links and unlinks an identity provider, and logs in by link', async () => {
    const first = await open(`${site}/join#${invitation}`, phone);
    await first.getByLabel('Username').fill('forgetful');
    await submit(first, 'Password', password);
    const code = await first.locator('.secret code').innerText();
    await expectUsable(first, ':has(> .secret)');

    const window = await open(`${site}/recover`);
    await window.getByLabel('Username').fill('forgetful');
    await window.getByLabel('Recovery code').fill(code);
    await submit(window, 'New password', 'another horse');
    expect(await window.locator('.secret code').innerText()).not.toBe(code);
    await press(window, 'I have saved my code');
    await openFromMore(window, 'Settings');
    await window.getByRole('link', { name: 'Account and security' }).click();
    await press(window, 'Link to Acme');
    await submit(window, 'Who at Acme', 'forgetful');
    await press(window, 'Unlink');
    await expectText(window, 'Your account is not linked to Acme.');

    await press(window, 'Create a login link');
    const arabic = await open(await window.locator('.secret code').innerText(), { ...phone, locale: 'ar' });
    await expectText(arabic, '@forgetful');
    await arabic.locator('main form button').press('Enter');
    await arabic.locator('.signed-in').waitFor();
    await arabic.follow(`${site}/settings/account`);
    await press(arabic, 'إنشاء رمز جديد');
    await arabic.locator('.secret').waitFor();
  });

  test('logs in, renews an ended session and deletes the account with only a passkey', async () => {
    await register(starling.url, 'keyed', password);
    const window = await open(`${site}/settings/account`);
    await window.getByLabel('Username').fill('keyed');
    await submit(window, 'Password', password);
    await expectHeading(window, 'Passkeys');
    const devTools = await window.context().newCDPSession(window);
    await devTools.send('WebAuthn.enable');
    await devTools.send('WebAuthn.addVirtualAuthenticator', {
      options: { protocol: 'ctap2', transport: 'internal', hasResidentKey: true, hasUserVerification: true, isUserVerified: true },
    });
    await expireReauthentication();
    await press(window, 'Add a passkey');
    await submit(window, 'Password', password);
    await press(window, 'Remove password');
    await expectText(window, 'Set a password');
    await press(window, 'Add a passkey');
    await expectText(window, 'This device already has a passkey for your account.');
    await window.locator('.passkeys button').press('Enter');
    await expectText(window, 'This is your only login method.');
    await expectUsable(window, '.passkeys');

    // The virtual authenticator completes passkey autofill automatically.
    await press(window, 'Log out');
    await window.locator('.signed-out').waitFor();
    await window.goto(`${site}/login`);
    await expectHeading(window, 'Home');
    await endSession(window);
    await expectText(window, 'Continue with Acme');
    await expectUsable(window, 'dialog[open]');
    await press(window, 'Use a passkey');
    await openFromMore(window, 'Settings');
    await window.getByRole('link', { name: 'Account and security' }).click();
    await expectText(window, 'Set a password');
    await expireReauthentication();
    await press(window, 'Delete account…');
    await window.getByText('erased from the server within 8 days').waitFor();
    await press(window, 'Delete permanently');
    await expectHeading(window, 'Confirm your identity');
    await expectUsable(window, 'dialog[open]');
    await press(window, 'Use a passkey');
    await expectText(window, 'Your account has been deleted.');
    await devTools.detach();
  });

  test("lets an identity provider's user join a closed site, set a password, log out of both, and see a suspension", async () => {
    await runStarling([...step(/starling (registration .*)/).split(' '), '--data', data]);
    await expect(register(starling.url, 'outsider')).rejects.toThrow('registration-closed');
    const window = await open(`${site}/join`, phone);
    await press(window, 'Continue with Acme');
    await submit(window, 'Who at Acme', 'maria');
    expect(await window.getByLabel('Username').inputValue()).toBe('maria_jo');
    await expectUsable(window, 'main');
    await press(window, 'Sign up');
    await expectHeading(window, 'Home');
    await window.follow(`${site}/settings/account`);
    await endSession(window);
    await window.getByRole('dialog').getByRole('button', { name: 'Continue with Acme' }).click();
    await expectText(window, 'Set a password');

    await expireReauthentication();
    await submit(window, 'New password', password);
    await press(window, 'Continue with Acme');
    await submit(window, 'Who at Acme', 'maria');
    await expectText(window, 'Set a password');
    await submit(window, 'New password', password);
    await expectText(window, 'Current password');
    await press(window, 'Log out');
    await window.getByRole('link', { name: 'Log out of Acme too' }).click();
    await expectHeading(window, 'Leave Acme?');

    await runStarling(['user', 'suspend', 'maria_jo', '--data', data]);
    await window.goto(`${site}/login`);
    await press(window, 'Continue with Acme');
    await window.waitForURL(`${site}/standing`);
  });

  test('gives an external app a token for a new user and for a returning user', async () => {
    const window = await open('about:blank');
    await window.addInitScript('prompt = (_, proposed) => proposed');
    for (const isNew of [true, false]) {
      await window.goto(`${app}/social`, { waitUntil: 'commit' });
      if (isNew) await submit(window, 'Who at Acme', 'kim');
      const stored = await window.waitForFunction(() => Reflect.get(globalThis, 'sessionStorage').token);
      const token = String(await stored.jsonValue());
      expect(await gql(starling.url, '{ viewer { handle name } }', {}, token)).toEqual({
        viewer: { handle: 'kim_acme', name: 'Kim Acme' },
      });
      await window.evaluate('sessionStorage.clear()');
    }
  });

  test('shows no sign-up form to someone who is logged in and picks a new identity at the provider', async () => {
    await runStarling(['registration', 'open', '--data', data]);
    const window = await open('about:blank');
    await window.logInWithToken(site, (await register(starling.url, 'insider')).token);
    await window.goto(`${site}/login`);
    await press(window, 'Continue with Acme');
    await submit(window, 'Who at Acme', 'lee');
    await expectText(window, 'You already have an account');
  });
});

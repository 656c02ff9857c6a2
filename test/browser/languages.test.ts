import { readdirSync, readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { translatorOf } from '../../src/i18n/catalogue.ts';
import { findBrowser } from '../support/browser.ts';
import { gql, register } from '../support/graphql-client.ts';
import { startPathProxy } from '../support/path-proxy.ts';
import { startPushService, type PushService } from '../support/push-service.ts';
import { eventually } from '../support/wait-for.ts';
import { startWholeSystem, type WholeSystem } from '../support/whole-system.ts';
import { axeViolations, openWindows, type Window, type Windows } from '../support/windows.ts';

const chromium = await findBrowser({ full: true });

test.for(['de', 'es', 'fr', 'ja', 'ar'])('in %s, the first load is less than 78.5 kB', (language) => {
  const read = (file: string) => readFileSync(new URL(`../../dist/web/${file}`, import.meta.url), 'utf8');
  const files = read('index.html').match(/[\w./-]+\.(?:js|css)(?=")/g)!;
  const assets = readdirSync(new URL('../../dist/web/assets', import.meta.url));
  files.push(`assets/${assets.find((name) => name.startsWith(`${language}-first`) && name.endsWith('.js'))}`);
  expect(files.reduce((sum, file) => sum + gzipSync(read(file)).length, 0)).toBeLessThan(78_500);
});

describe.skipIf(chromium === undefined)('the site in other languages and on a phone (skipped without Chromium)', () => {
  let system: WholeSystem;
  let service: PushService;
  let proxy: Awaited<ReturnType<typeof startPathProxy>>;
  let windows: Windows;
  let friend: string;

  beforeAll(async () => {
    [service, proxy] = await Promise.all([startPushService(), startPathProxy('/sky')]);
    const settings = { pushServices: service.url, publicUrl: proxy.url };
    [system, windows] = await Promise.all([startWholeSystem(settings), openWindows()]);
    proxy.forwardTo(system.urls[0]);
    friend = (await register(system.urls[0], 'a_friend')).token;
  });
  afterEach(() => windows.vacate());
  afterAll(async () => {
    await windows?.close();
    await system?.stop();
    await Promise.all([proxy?.close(), service?.close()]);
  });

  async function signUp(window: Window, handle: string): Promise<void> {
    const { token } = await register(system.urls[0], handle);
    await window.logInWithToken(proxy.url, token);
  }
  async function write(text: string): Promise<string> {
    return (await gql(system.urls[0], `mutation { createPost(input: { text: "${text}" }) { post { url } } }`, {}, friend)).createPost.post
      .url;
  }

  test("uses the browser's language or the visitor's choice, translates errors, and loads no other language", async () => {
    const window = await windows.open({ locale: 'de-AT', viewport: { width: 360, height: 800 } });
    const loaded: string[] = [];
    window.on('request', (request) => loaded.push(...(request.url().match(/(?<=assets\/)\w\w-(?:first|rest)/) ?? [])));
    await window.goto(`${proxy.url}/login`);
    await window.locator('[name=username]:focus').fill('a_friend');
    await window.getByLabel('Passwort', { exact: true }).fill('not the password');
    await window.keyboard.press('Enter');
    await window.getByText('Nutzername oder Passwort ist falsch.').waitFor();
    expect.soft(await window.evaluate('document.documentElement.scrollWidth')).toBe(360);
    expect(await window.locator('.brand span').evaluate((name) => name.scrollWidth - name.clientWidth)).toBe(0);
    await window.getByRole('link', { name: 'Startseite' }).press('Enter');
    await window.getByRole('button', { name: 'Sprache' }).press('Enter');
    await window.getByText('von einem Sprachmodell').waitFor();
    expect(await axeViolations(window, 'dialog[open]')).toEqual([]);
    await window.getByRole('button', { name: '日本語' }).press('Enter');
    await window.locator('html[lang=ja]').getByRole('heading', { name: '最新の投稿' }).waitFor();
    expect([loaded, window.complaints]).toEqual([['de-first', 'de-rest', 'ja-first'], []]);
  });

  test('falls back to English if a language fails to load, and shows an error if a view fails to load', async () => {
    const window = await windows.open({ locale: 'fr' });
    await window.route(/assets\/(fr|search)-/, (route) => route.abort());
    await window.goto(`${proxy.url}/search`);
    await window.getByText('This content could not be loaded.').waitFor();
    await window.unrouteAll();
    await window.getByRole('button', { name: 'Try again' }).click();
    await window.getByText('Recherche des publications').waitFor();
  });

  test('translates a user error with a parameter, and an upload error', async () => {
    const window = await windows.open({ locale: 'de' });
    await window.goto(`${proxy.url}/join`);
    await window.locator('[name=username]').fill('not valid!');
    await window.locator('[name=password]').fill('correct horse');
    await window.keyboard.press('Enter');
    await window.getByText('Punkte dazwischen enthalten, höchstens 30 Zeichen.').waitFor();

    await signUp(window, 'uploader');
    await window.goto(`${proxy.url}/`);
    await window
      .locator('input[type=file][multiple]')
      .setInputFiles({ name: 'a.jpg', mimeType: 'image/jpeg', buffer: Buffer.from('not an image') });
    await window.getByText('Diese Datei ist kein Bild oder ist beschädigt.').waitFor();
  });

  test('uses one kind of digits in Egyptian Arabic', async () => {
    const url = await write('digits');
    const window = await windows.open({ locale: 'ar-EG' });
    await window.goto(url);
    await window.locator('main time').first().waitFor();
    const text = await window.locator('main').innerText();
    expect(text).toContain(String(new Date().getFullYear()));
    expect(text).not.toMatch(/[٠-٩]/);
  });

  test('names the site in connection errors', async () => {
    const window = await windows.open();
    await window.route('**/everyone', async (route) => {
      const response = await route.fetch();
      await route.fulfill({ response, body: (await response.text()).replaceAll('content="Starling"', 'content="Harbor"') });
    });
    await window.route('**/graphql', (route) => route.abort());
    await window.goto(`${proxy.url}/everyone`);
    await window.getByText('Cannot connect to Harbor.').waitFor();
  });

  test('shows the upgrade notice in the chosen language', async () => {
    const window = await windows.open({ locale: 'fr' });
    await window.addInitScript(`localStorage['starling:/sky/:language'] = '"de"'`);
    await window.route('**/assets/*.js', (route) => route.fulfill({ status: 404 }));
    await window.goto(`${proxy.url}/tags/birds`, { waitUntil: 'commit' });
    await window.locator('html[lang=de]').getByText('Diese Website wird aktualisiert.').waitFor();
  });

  test('serves a manifest, and shows enabled Web Push notifications until logout', async ({ onTestFinished }) => {
    const fullBrowser = await openWindows({ full: true });
    onTestFinished(() => fullBrowser.close());
    const t = translatorOf('es');
    const window = await fullBrowser.open({ locale: 'es', permissions: ['notifications'], viewport: { width: 390, height: 800 } });
    const { webPushKey } = await gql(system.urls[0], '{ webPushKey }', {}, friend);
    const device = service.newDevice(webPushKey);
    const { endpoint, ...keys } = device.subscription;
    // Replace Google's push service with the test service. The test then delivers its messages to the browser.
    await window.addInitScript(`
      PushManager.prototype.subscribe = async ({ applicationServerKey }) =>
        applicationServerKey === '${webPushKey}' && { toJSON: () => (${JSON.stringify({ endpoint, keys })}) };
      navigator.setAppBadge = async (count) => (window.badge = count);`);
    await signUp(window, 'pilar');
    await window.goto(`${proxy.url}/settings/notifications`);
    const browser = await window.context().newCDPSession(window);
    const { errors, data } = await browser.send('Page.getAppManifest');
    const { name, icons } = JSON.parse(data!);
    expect([errors, name]).toEqual([[], 'Starling']);
    const { installabilityErrors } = await browser.send('Page.getInstallabilityErrors');
    expect(installabilityErrors.filter(({ errorId }) => errorId !== 'in-incognito')).toEqual([]);
    for (const { src, type } of icons) expect((await fetch(`${proxy.url}/${src}`)).headers.get('content-type')).toContain(type);

    let registrationId = '';
    browser.on(
      'ServiceWorker.workerRegistrationUpdated',
      ({ registrations }) => (registrationId ||= registrations[0]?.registrationId ?? ''),
    );
    await browser.send('ServiceWorker.enable');
    await window.getByRole('button', { name: t('push.enable') }).press('Enter');
    await window.getByLabel(t('push.onReply')).press('Space');
    await window.locator('.push-settings [aria-busy=false]').waitFor();
    const stored = await system.node.readSide!.database.query({ text: 'select subscription from starling.push_subscriptions' });
    expect(stored).toMatchObject([{ subscription: { mentions: true, answers: false } }]);
    // The badge cannot be read, so record the calls that set it.
    const worker = await eventually(() => window.context().serviceWorkers()[0], 'the service worker runs');
    await worker.evaluate(`
      navigator.setAppBadge = async (count) => (self.badge = count);
      const show = registration.showNotification.bind(registration);
      void (self.isShown = new Promise((resolve) => (registration.showNotification = (...all) => show(...all).then(resolve))));`);
    const url = await write('hola @pilar');
    const pushed = await eventually(() => device.received[0], 'the service has the push');
    await browser.send('ServiceWorker.deliverPushMessage', {
      origin: new URL(proxy.url).origin,
      registrationId,
      data: JSON.stringify(pushed),
    });
    await worker.evaluate('self.isShown');
    const shown = () =>
      window.evaluate(
        'navigator.serviceWorker.ready.then((worker) => worker.getNotifications()).then((all) => all.map((one) => [one.title, one.data]))',
      );
    await expect.poll(shown).toEqual([['a_friend te mencionó', url]]);
    expect(await worker.evaluate('self.badge')).toBe(1);
    await expect.poll(() => window.evaluate('window.badge')).toBe(1);
    await window.follow(`${proxy.url}/settings`);
    await window.getByRole('button', { name: t('sessions.logOut'), exact: true }).click();
    await expect.poll(shown).toEqual([]);
    expect([await window.evaluate('window.badge'), window.complaints]).toEqual([0, []]);
  });
});

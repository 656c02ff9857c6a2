import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { build } from 'esbuild';
import { createRestAPIClient, createStreamingAPIClient } from 'masto';
import { afterAll, afterEach, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { findBrowser } from '../support/browser.ts';
import { gql, register } from '../support/graphql-client.ts';
import { startIdentityProvider, type TestProvider } from '../support/identity-provider.ts';
import { createFreshData } from '../support/fresh-data.ts';
import { requestAsApp, newApp, untilSubscribed } from '../support/oauth-app.ts';
import { sample } from '../support/images.ts';
import { startPushService } from '../support/push-service.ts';
import { endOrphans, runStarling, startStarling, type StarlingProcess } from '../support/starling-process.ts';
import { createTempDir, type TempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';
import { openWindows, type Window, type Windows } from '../support/windows.ts';
import { ffmpegMissing, phoneClip } from '../support/clips.ts';

const chromium = await findBrowser();
const tootProgram = '/usr/bin/toot';
const password = 'correct horse';
const fileAt = (path: string) => fileURLToPath(new URL(path, import.meta.url));
const press = (window: Window, name: string) => window.getByRole('button', { name, exact: true }).press('Enter');

async function submit(window: Window, fields: Record<string, string>): Promise<void> {
  for (const [label, text] of Object.entries(fields)) await window.getByLabel(new RegExp(`^${label}`)).fill(text);
  await window.keyboard.press('Enter');
}

describe.skipIf(chromium === undefined)('real apps (skipped without Chromium)', () => {
  let directory: TempDir;
  let provider: TestProvider;
  let pushes: Awaited<ReturnType<typeof startPushService>>;
  let starling: StarlingProcess;
  let windows: Windows;
  let [url, appUrl, script] = ['', '', ''];
  const webApp = createServer((request, response) =>
    response
      .writeHead(200, { 'content-type': 'text/html' })
      .end(request.url!.startsWith('/?') ? `<body><script type="module">${script}</script>` : ''),
  );

  beforeAll(async () => {
    [directory, provider, pushes] = await Promise.all([createTempDir('apps'), startIdentityProvider({}), startPushService()]);
    const dataDirectory = await createFreshData(join(directory.path, 'data'));
    const settings = { env: { STARLING_OIDC: provider.address }, args: ['--push-services', pushes.url] };
    [windows, starling] = await Promise.all([openWindows(), startStarling({ dataDirectory, ...settings })]);
    // Passkeys do not work on an IP address.
    url = starling.url.replace('127.0.0.1', 'localhost');
    provider.open(`${url}/provider`);
    script = (await build({ entryPoints: [fileAt('../support/masto-page.js')], bundle: true, format: 'esm', write: false })).outputFiles[0]!
      .text;
    await once(webApp.listen(0, '127.0.0.1'), 'listening');
    appUrl = `http://127.0.0.1:${(webApp.address() as AddressInfo).port}`;
  });
  afterEach(() => windows.vacate());
  afterAll(async () => {
    await windows?.close();
    await starling?.stop();
    await Promise.all([provider?.close(), pushes?.close(), new Promise((resolve) => webApp.close(resolve))]);
    await endOrphans(directory.path);
    await directory.remove();
  });

  async function open(address: string): Promise<Window> {
    const window = await windows.open({ viewport: { width: 390, height: 844 } });
    await window.goto(address);
    return window;
  }

  function toot(...args: string[]) {
    const running = promisify(execFile)(tootProgram, [...args, '--no-color'], { env: { HOME: directory.path, LANG: 'C.UTF-8' } });
    if (args[0] !== 'login') running.child.stdin!.end();
    onTestFinished(() => void running.child.kill());
    return running;
  }

  test('authorizes two Mastodon clients, sends an image from one to the other on a members-only site, and revokes one', async ({
    skip,
  }) => {
    if (!existsSync(tootProgram)) skip('toot is not installed');
    const setMembersOnly = (state: string) => runStarling(['members-only', state, '--data', join(directory.path, 'data')]);
    onTestFinished(async () => void (await setMembersOnly('off')));
    await runStarling(['registration', 'open', '--data', join(directory.path, 'data')]);
    expect((await setMembersOnly('on')).output).toContain('Only members can read the site.\nRegistration is open');
    const site = await open(`${url}/join`);
    await submit(site, { Username: 'ada', Password: password });
    await press(site, 'I have saved my code');

    const web = await open(`${appUrl}/?server=${url}`);
    await submit(web, { Username: 'ada', Password: password });
    await web.getByText('Post, edit and delete on your behalf').waitFor();
    await press(web, 'Allow');

    const login = toot('login', '--instance', new URL(url).host, '--disable-https');
    let output = '';
    login.child.stdout!.on('data', (text: string) => (output += text));
    await Promise.race([login, eventually(() => output.includes('[Y/n]'), 'toot shows its link')]);
    await site.goto(/http\S+authorize\S+/.exec(output)![0]);
    await press(site, 'Allow');
    login.child.stdin!.end(`n\n${await site.locator('.secret code').innerText()}\n`);
    await login;

    await untilSubscribed(url, 'homeTimelineChanges', 1);
    await toot('post', 'At dusk', '--media', fileAt('../pictures/location.jpg'), '--description', 'A flock');
    await expect.poll(() => web.evaluate(`document.querySelector('img[alt="A flock"]')?.naturalWidth > 0`)).toBe(true);
    const id = await web.locator('article').getAttribute('id');
    await web.evaluate(`masto.v1.statuses.create({ status: 'And at dawn', inReplyToId: '${id}' })`);
    await web.evaluate(`masto.v1.statuses.$select('${id}').favourite()`);
    await register(url, 'bore');
    const [home] = await Promise.all([toot('timeline', '--once'), toot('reblog', id!), toot('mute', 'bore')]);
    expect(home.stdout).toContain('And at dawn');
    expect(await web.evaluate(`masto.v1.statuses.$select('${id}').fetch()`)).toMatchObject({
      favourited: true,
      reblogged: true,
      repliesCount: 1,
    });
    expect(await web.evaluate('(async () => await masto.v1.mutes.list())()')).toMatchObject([{ acct: 'bore' }]);
    await toot('unmute', 'bore');
    if (!ffmpegMissing) {
      const clip = join(directory.path, 'IMG_0001.MOV');
      await writeFile(clip, await phoneClip());
      await toot('post', 'In flight', '--media', clip);
      expect((await toot('timeline', '--once')).stdout).toContain('/original.mp4');
    }

    await site.follow(`${url}/settings/account`);
    const session = site.getByRole('listitem').filter({ hasText: 'App: Perch' });
    await session.getByRole('button', { name: 'Revoke' }).click();
    await session.waitFor({ state: 'detached' });
    await expect(web.evaluate('masto.v1.accounts.verifyCredentials()')).rejects.toThrow('The access token is invalid');
    expect((await toot('whoami')).stdout).toContain('@ada');
    expect(site.complaints).toEqual([]);
  });

  test('reaches the consent page by identity provider, passkey and recovery code, and reports a denial to the app', async () => {
    const app = await newApp(url, 'read:lists write:media', `${appUrl}/back`);
    const page = `${url}/oauth/authorize?${app.query({ state: 's', force_login: 'true' })}`;
    const window = await open(page);
    const expectConsentFor = (handle: string) => window.locator('.permission').getByText(handle).waitFor();
    await window.getByRole('button', { name: 'Continue with' }).click();
    await submit(window, { 'Who at': 'kim' });
    await submit(window, { Username: 'kim' });
    await expectConsentFor('@kim');

    const devTools = await window.context().newCDPSession(window);
    await devTools.send('WebAuthn.enable');
    const options = { protocol: 'ctap2', transport: 'usb', hasResidentKey: true, hasUserVerification: true, isUserVerified: true } as const;
    await devTools.send('WebAuthn.addVirtualAuthenticator', { options });
    // A virtual authenticator would complete passkey autofill automatically.
    await window.addInitScript('PublicKeyCredential.isConditionalMediationAvailable = async () => false');
    await window.goto(`${url}/settings/account`);
    await press(window, 'Add a passkey');
    await window.locator('.passkeys li').waitFor();
    await window.goto(page);
    await press(window, 'Use a passkey');
    await expectConsentFor('@kim');

    const { makeRecoveryCode } = await gql(url, 'mutation { makeRecoveryCode { code } }', {}, (await register(url, 'lee')).token);
    await press(window, 'Use another account');
    await window.getByRole('link', { name: 'Forgot your password?' }).click();
    await window.locator('a[href$="/recover"]').click();
    await submit(window, { 'Recovery code': makeRecoveryCode.code, Username: 'lee', 'New password': password });
    await expectConsentFor('@lee');
    await window.getByText('Read: Your lists').waitFor();
    await press(window, 'Deny');
    await window.waitForURL(`${appUrl}/back?error=access_denied&state=s`);

    await window.goto(`${url}/oauth/authorize?${app.query({ redirect_uri: `${appUrl}/other` })}`);
    await window.getByRole('alert').getByText('redirect_uri').waitFor();
    expect(window.complaints).toEqual([]);
  });

  test('lets masto.js post, paginate and stream, and preserves its app, token and push subscription in a backup', async () => {
    const [app, { token }] = [await newApp(url), await register(url, 'max')];
    const accessToken = await app.logIn(token);
    const masto = createRestAPIClient({ url, accessToken });
    const { configuration } = await masto.v2.instance.fetch();
    const streaming = createStreamingAPIClient({ streamingApiUrl: configuration.urls.streaming, accessToken });
    onTestFinished(() => streaming.close());
    const next = streaming.hashtag.subscribe({ tag: 'owls' }).values().next();
    const image = await masto.v2.media.create({ file: new Blob([new Uint8Array(sample('location.jpg'))]) });
    const first = await masto.v1.statuses.create({ status: '', mediaIds: [image.id] });
    const { endpoint, ...keys } = pushes.newDevice('').subscription;
    await masto.v1.push.subscription.create({ subscription: { endpoint, keys }, policy: 'all' });
    const [backup, restored] = [join(directory.path, 'backup'), join(directory.path, 'restored')];
    expect(await runStarling(['backup', backup, '--data', join(directory.path, 'data')])).toMatchObject({ exitCode: 0 });

    await untilSubscribed(url, 'hashtagTimeline', 1);
    const second = await masto.v1.statuses.create({ status: '#owls' });
    expect((await next).value).toMatchObject({ event: 'update', payload: { id: second.id } });
    streaming.close();
    const home: string[] = [];
    for await (const page of masto.v1.timelines.home.list({ limit: 1 })) home.push(...page.map(({ id }) => id));
    expect(home).toEqual([second.id, first.id]);

    // A stopping gateway must close its streams cleanly instead of waiting for them and then aborting them.
    const events = await fetch(`${url}/api/v1/streaming/user?access_token=${accessToken}`);
    await Promise.all([events.text(), starling.stop(), runStarling(['restore', backup, '--data', restored])]);
    starling = await startStarling({ dataDirectory: restored });
    await eventually(async () => (await fetch(`${starling.url}/readyz`)).ok, 'the read models are built', 30_000, 50);
    expect((await requestAsApp(starling.url, 'GET /api/v1/apps/verify_credentials', accessToken)).body.name).toBe('Perch');
    expect((await requestAsApp(starling.url, 'GET /api/v1/push/subscription', accessToken)).body.endpoint).toBe(endpoint);
    await expect(gql(starling.url, '{ viewer { id } }', {}, accessToken)).rejects.toThrow('OAuth app tokens');
  });
});

import { join } from 'node:path';
import jsQR from 'jsqr';
import sharp from 'sharp';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { translatorOf } from '../../src/i18n/catalogue.ts';
import { findBrowser } from '../support/browser.ts';
import { createFreshData } from '../support/fresh-data.ts';
import { gql } from '../support/graphql-client.ts';
import { inspect, viewport } from '../support/inspect-screen.ts';
import { startPathProxy } from '../support/path-proxy.ts';
import { runScripted, startStarling, type StarlingProcess } from '../support/starling-process.ts';
import { createTempDir, type TempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';
import { openWindows, type Window, type Windows } from '../support/windows.ts';

const chromium = await findBrowser();
const password = 'seven herons at dawn';

const submit = (window: Window) => window.locator('main .main[type=submit]').click();

async function enterCredentials(window: Window, handle: string): Promise<void> {
  await window.locator('[name=username]').fill(handle);
  await window.locator('[name=password]').fill(password);
  await submit(window);
}

/** Reads the screen as a camera would, including whatever covers the code. */
async function scanQrCode(window: Window): Promise<string | undefined> {
  const { data, info } = await sharp(await window.screenshot())
    .ensureAlpha()
    .raw()
    .toBuffer({ resolveWithObject: true });
  return jsQR.default(new Uint8ClampedArray(data), info.width, info.height)?.data;
}

describe.skipIf(chromium === undefined)('setup on a phone, behind a proxy (skipped without Chromium)', () => {
  let directory: TempDir;
  let proxy: Awaited<ReturnType<typeof startPathProxy>>;
  let starling: StarlingProcess;
  let windows: Windows;
  let link: string;
  let invitation: string;

  beforeAll(async () => {
    [directory, proxy, windows] = await Promise.all([createTempDir('setup'), startPathProxy('/sky'), openWindows()]);
    const dataDirectory = await createFreshData(join(directory.path, 'data'));
    starling = await startStarling({ dataDirectory, args: ['--public-url', proxy.url], awaitsSetup: true });
    proxy.forwardTo(starling.url);
    [link] = await eventually(() => /http\S+setup#\w+/.exec(starling.output()), 'the link is printed');
  });

  afterAll(async () => {
    await windows?.close();
    await Promise.all([starling?.stop(), proxy?.close()]);
    await directory?.remove();
  });

  test('a founder gets from the printed link to an invitation, and can reload at every step', async () => {
    const window = await windows.open({ viewport });
    await window.goto(link);
    await inspect(window, 'setup-account', '[name=handle]');
    // The demo has run at the same URL before.
    await window.evaluate(`localStorage.setItem('starling:/sky/:token', '"stale"');
      localStorage.setItem('starling:/sky/:viewer', '{"token":"stale","profile":{"handle":"june_moves","name":"June"}}')`);
    await window.reload();
    await window.locator('[name=handle]').fill('ada');
    await window.locator('[name=password]').fill('password');
    await submit(window);
    expect(await window.evaluate(`document.querySelector('[name=password]').validationMessage`)).toContain('easy to guess');
    await window.locator('[name=password]').fill(password);
    await submit(window);

    const code = await window.locator('.secret code').innerText();
    await window.reload();
    expect(await window.locator('.secret code').innerText()).toBe(code);
    await inspect(window, 'setup-recovery', '.secret');
    await window.locator('.code-card .main').click();

    await window.locator('[name=name]').fill('Bird Club');
    const buffer = await sharp({ create: { width: 300, height: 200, channels: 3, background: 'tomato' } })
      .png()
      .toBuffer();
    await window.locator('.logo-field [type=file]').setInputFiles({ name: 'logo.png', mimeType: 'image/png', buffer });
    await window.getByRole('button', { name: 'Remove logo' }).waitFor();
    await window.locator('.cover-field [type=file]').setInputFiles({ name: 'cover.png', mimeType: 'image/png', buffer });
    await window.getByRole('button', { name: 'Remove cover picture' }).waitFor();
    // The accessibility checks of all later screens see this color, which is unreadable on white.
    const buttonColor = () => window.evaluate(`getComputedStyle(document.querySelector('main .main')).backgroundColor`);
    await window.locator('[type=color]').fill('#ffff00');
    await expect.poll(buttonColor).toMatch(/^rgb\((\d+), \1, 0\)$/);
    await window.reload();
    await inspect(window, 'setup-site', '.logo-field img[src*="/sky/logo/"]');
    await submit(window);

    await window.getByRole('checkbox', { name: /preview/ }).check();
    await window.reload();
    await inspect(window, 'setup-access', '[name=way]');
    await submit(window);

    await inspect(window, 'setup-channels', '[name=MANAGERS]');
    await window.getByLabel('only managers post').fill('Club news');
    await submit(window);

    invitation = await window.locator('.registration-card code').innerText();
    await window.reload();
    await inspect(window, 'setup-invite', 'text=works only on this computer');
    await window.getByRole('link', { name: 'Back' }).click();
    await submit(window);
    expect(await window.locator('.registration-card code').innerText()).toBe(invitation);
    const { about } = await gql(starling.url, '{ about { name joining membersOnly linkPreviews smallCommunity } }');
    expect(about).toEqual({ name: 'Bird Club', joining: 'INVITED', membersOnly: true, linkPreviews: true, smallCommunity: true });
    await window.goto(`${proxy.url}/channels`);
    await window.locator('main').getByRole('link', { name: 'Club news' }).click();
    await window.locator('.channel-about').waitFor();
    await window.getByRole('button', { name: 'New post' }).click();
    await window.getByLabel('What’s happening?').fill('The hide is closed on Saturday.');
    await window.getByRole('dialog').getByRole('button', { name: 'Post', exact: true }).click();
    await window.locator('article[data-post]').waitFor();
    await window.goto(`${proxy.url}/settings/site`);
    await inspect(window, 'setup-settings', '.logo-field');
  });

  test('a visitor sees the logo, cannot reuse the link, and joins with the invitation', async () => {
    const window = await windows.open({ viewport });
    await window.goto(link);
    await inspect(window, 'setup-used', 'text=already been used');
    await expect.poll(() => window.evaluate(`document.querySelector('.brand img').naturalWidth`)).toBe(300);
    await window.goto(`${proxy.url}/`);
    await inspect(window, 'setup-front-page', '.welcome-cover[src*="/sky/cover/"] + div .welcome-logo');
    expect(await window.locator('.welcome canvas').count()).toBe(0);
    await window.goto(invitation);
    await inspect(window, 'setup-join', 'text=ada has invited you');
    await enterCredentials(window, 'ben');
    await window.locator('.code-card').waitFor();
    await window.getByText('The hide is closed on Saturday.').waitFor();
  });

  test('a member invites someone with a QR code, and hears when they join', async () => {
    const [member, guest] = [await windows.open({ viewport }), await windows.open({ viewport })];
    await member.goto(`${proxy.url}/invite`);
    await enterCredentials(member, 'ben');
    await member.getByLabel('Who is it for?').fill('My neighbor');
    await member.getByRole('button', { name: /^Create/ }).click();
    await member.locator('.qr-code summary').click();
    await guest.goto(await eventually(() => scanQrCode(member), 'the QR code can be scanned'));
    await inspect(member, 'invite', '.qr-code svg');
    await guest.getByText('ben has invited you').waitFor();
    await enterCredentials(guest, 'cleo');
    await guest.locator('.code-card').waitFor();
    await member.goto(`${proxy.url}/notifications`);
    await inspect(member, 'invite-joined', 'text=cleo joined with your invitation');
  });

  test('a member logs in to use a new link, in Arabic', async () => {
    const window = await windows.open({ viewport, locale: 'ar' });
    await window.goto((await runScripted(['setup', '--data', join(directory.path, 'data')], '')).results.trim());
    await inspect(window, 'setup-ar-account', '[name=handle]');
    await window.locator('.setup-aside a').click();
    await enterCredentials(window, 'ben');
    await inspect(window, 'setup-ar-existing', `text=${translatorOf('ar')('setup.useAccount')}`);
    for (const [name, selector] of Object.entries({ site: '.logo-field', access: '[name=way]', invite: '.registration-card' })) {
      await submit(window);
      await inspect(window, `setup-ar-${name}`, selector);
    }
    await window.goto(`${proxy.url}/setup?step=channels`);
    await inspect(window, 'setup-ar-channels', '[name=MANAGERS]');
  });
});

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { silentLogger } from '../../src/platform/logger.ts';
import { openDatabase } from '../../src/projections/postgres/pg-database.ts';
import { findEmbeddedPostgres } from '../../src/projections/postgres/embedded/server.ts';
import { findBrowser } from '../support/browser.ts';
import { createCertificates } from '../support/certificates.ts';
import { gql, register } from '../support/graphql-client.ts';
import { createFreshData } from '../support/fresh-data.ts';
import { startPathProxy } from '../support/path-proxy.ts';
import { startSmtpServer, type SmtpServer } from '../support/smtp-server.ts';
import { endOrphans, runScripted, runStarling, startStarling, type StarlingProcess } from '../support/starling-process.ts';
import { createTempDir, type TempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';
import { axeViolations, openWindows, type Window, type Windows } from '../support/windows.ts';
import { establishAddressesSql } from '../support/email-addresses.ts';
import { applySetupDefaultsAt } from '../support/setup-defaults.ts';

const chromium = await findBrowser();
let directory: TempDir;
let proxy: Awaited<ReturnType<typeof startPathProxy>>;
let smtp: SmtpServer;
let starling: StarlingProcess;
let env: Record<string, string>;

const inside = (name: string) => join(directory.path, name);

async function start(name: string): Promise<void> {
  starling = await startStarling({ dataDirectory: inside(name), env, args: ['--public-url', proxy.url, '--log-level', 'debug'] });
  proxy.forwardTo(starling.url);
}

// Like a real provider, the mail server requires STARTTLS and a password.
beforeAll(async () => {
  [directory, proxy] = await Promise.all([createTempDir('site-mail'), startPathProxy('/sky')]);
  const [{ ca, server }] = await Promise.all([createCertificates(directory.path), createFreshData(inside('data'))]);
  smtp = await startSmtpServer({
    cert: await readFile(server.cert),
    key: await readFile(server.key),
    onAuth: ({ password }, _, callback) => callback(password === 'hush/hush' ? null : new Error('wrong'), { user: 'sky' }),
  });
  env = { STARLING_MAIL: `smtp://sky:hush%2Fhush@localhost:${smtp.port}?from=hello@starling.example&tls=true`, NODE_EXTRA_CA_CERTS: ca };
  await start('data');
  await applySetupDefaultsAt(starling.url, inside('data'));
});
afterAll(async () => {
  await starling?.stop();
  await Promise.all([proxy.close(), smtp.stop(), endOrphans(directory.path)]);
  await directory.remove();
});

describe.skipIf(chromium === undefined)('account recovery behind a path prefix (skipped without Chromium)', () => {
  let windows: Windows;
  beforeAll(async () => void (windows = await openWindows()));
  afterAll(() => windows.close());

  async function open(url: string, width: number, locale = 'en'): Promise<Window> {
    const window = await windows.open({ viewport: { width, height: 800 }, locale });
    onTestFinished(async () => {
      await window.context().close();
      expect(window.complaints).toEqual([]);
    });
    await window.goto(url);
    return window;
  }
  const press = (window: Window, name: string) => window.getByRole('button', { name, exact: true }).press('Enter');

  /** Expects the field to be focused already. */
  async function type(window: Window, field: string, text: string): Promise<void> {
    await window.locator(`[name=${field}]:focus`).fill(text);
    await window.keyboard.press('Enter');
  }

  const expectText = (window: Window, text: string) => window.locator('main').getByText(text, { exact: true }).waitFor();

  test('lets a new user add an email address, reset the password and undo an address change', async () => {
    const address = 'wren@example.org';
    await register(starling.url, 'new_wren', 'soon forgotten');
    const phone = await open(`${proxy.url}/login`, 390);
    await phone.locator('[name=username]').fill('new_wren');
    await phone.locator('[name=password]').fill('soon forgotten');
    await phone.keyboard.press('Enter');
    await expectText(phone, 'Add email address');
    await press(phone, 'Add email address');
    await type(phone, 'address', address);
    const confirmation = await smtp.next(address);
    expect(confirmation.secure).toBe(true);
    await phone.goto(confirmation.links[0]!);
    await expectText(phone, 'Confirm your email address');
    await press(phone, 'Confirm');
    await phone.getByText('Email address confirmed').waitFor();

    const desktop = await open(`${proxy.url}/login`, 1280, 'ar');
    await desktop.getByRole('link', { name: 'هل نسيت كلمة المرور؟' }).press('Enter');
    await expectText(desktop, 'أرسل لي رابطًا');
    await type(desktop, 'account', address);
    await expectText(desktop, 'تفقّد بريدك');
    expect(await axeViolations(desktop, 'main')).toEqual([]);
    const link = (await smtp.next(address)).links[0]!;
    // Merely opening the link, as an email scanner would, does not redeem it.
    await phone.goto(link);
    await expectText(phone, 'Choose a new password');
    await desktop.goto(link);
    await type(desktop, 'password', 'remembered now');
    await desktop.locator('.home-composer').waitFor();
    expect((await smtp.next(address)).subject).toBe('Your password on Starling was changed');
    await phone.reload();
    await expectText(phone, 'Get a new link');

    await desktop.locator('.rail [aria-haspopup=dialog]').press('Enter');
    await desktop.locator('a[href$="/settings"]:visible').first().press('Enter');
    await desktop.locator('a[href$="/settings/account"]').press('Enter');
    await press(desktop, 'تغيير البريد الإلكتروني');
    await type(desktop, 'address', 'other@example.org');
    await expectText(desktop, 'لم يُؤكَّد بعد');
    await ageAddresses();
    await act('confirmEmail', `token: "${(await smtp.next('other@example.org')).token}"`);
    const undo = await smtp.next(address);
    expect(undo.subject).toContain('تغيّر عنوان بريدك');
    await desktop.goto(undo.links[0]!);
    await expectText(desktop, 'تراجع عن التغيير');
    // Undoing ends the session. While the next step loads, the site must forget it instead of asking for the old password.
    await desktop.route('**/graphql', async (route) => {
      const request = route.request();
      if (request.postData()?.includes('accountLink') && !request.headers()['authorization'])
        await desktop.waitForFunction(() =>
          Object.entries(Reflect.get(globalThis, 'localStorage')).some(([key, value]) => key.endsWith(':viewer') && value === 'null'),
        );
      await route.continue();
    });
    await press(desktop, 'تراجع عن التغيير');
    await type(desktop, 'password', 'mine alone again');
    await desktop.waitForURL('**/settings/account');
    await smtp.next(address);
  });
});

/** Only an address that is a day old gets an undo link. */
async function ageAddresses(): Promise<void> {
  const database = await openDatabase((await findEmbeddedPostgres(inside('data/postgres')))!, { logger: silentLogger });
  await database.query({ text: establishAddressesSql });
  await database.close();
}

/** Runs a mutation and returns its error code, if any. */
async function act(name: string, input: string): Promise<string | undefined> {
  return (await gql(starling.url, `mutation { ${name}(input: { ${input} }) { userErrors { code } } }`))[name].userErrors[0]?.code;
}

test('restores email addresses from a backup but not links or queued emails, and logs none of them', async () => {
  const address = 'kept@example.org';
  const { token } = await register(starling.url, 'new_kept');
  await smtp.addConfirmedAddress(starling.url, token, address);
  smtp.injectFaults(address, ...Array<string>(50).fill('451 4.3.0 later'));
  await act('requestPasswordReset', 'account: "new_kept"');
  await eventually(() => starling.output().includes('RCPT TO with 451 4.3.0'), 'the operator is warned');
  const [page, secret] = (await runScripted(['user', 'link', 'new_kept', '--data', inside('data')])).results.trim().split('#');
  expect(page).toBe(`${proxy.url}/reset`);
  expect(await runStarling(['backup', inside('backup'), '--data', inside('data')])).toMatchObject({ exitCode: 0 });
  const reset = () => act('resetPassword', `token: "${secret}", password: "a new password"`);
  expect(await reset()).toBeUndefined();
  await Promise.all([starling.stop(), runStarling(['restore', inside('backup'), '--data', inside('restored')])]);
  expect(starling.output()).not.toMatch(new RegExp(`@example|hush|${secret}`));

  await start('restored');
  await eventually(async () => (await fetch(`${starling.url}/readyz`)).ok, 'the read models are built', 30_000, 50);
  expect(await reset()).toBe('link-invalid');
  expect(await gql(starling.url, '{ email { address } }', {}, token)).toEqual({ email: { address } });
  expect(await (await fetch(`${starling.url}/metrics`)).text()).toContain('starling_mails_waiting 0');
});

test('requires a public URL to send email', async () => {
  const { exitCode, output } = await runStarling(['start', '--data', inside('none'), '--port', '0'], { env });
  expect([exitCode, output]).toEqual([2, expect.stringContaining('STARLING_MAIL: needs --public-url')]);
});

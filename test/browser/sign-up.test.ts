import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { findBrowser } from '../support/browser.ts';
import { startSmtpServer, type SmtpServer } from '../support/smtp-server.ts';
import { clientOf, input, password } from '../support/system-client.ts';
import { startWholeSystem, type WholeSystem } from '../support/whole-system.ts';
import { axeViolations, openWindows, type Window, type Windows } from '../support/windows.ts';
import { establishAddressesSql } from '../support/email-addresses.ts';

const chromium = await findBrowser();

const press = (window: Window, name: string) => window.getByRole('main').getByRole('button', { name, exact: true }).click();

async function submit(window: Window, fields: Record<string, string>): Promise<void> {
  for (const [name, text] of Object.entries(fields)) await window.locator(`[name=${name}]`).fill(text);
  await window.keyboard.press('Enter');
}

/** Waits for the text, then checks the page at desktop and phone width. */
async function expectPage(window: Window, text: string): Promise<void> {
  const folder = process.env['STARLING_SCREENSHOTS'];
  for (const width of [1280, 390]) {
    await window.setViewportSize({ width, height: 844 });
    await window.getByText(text).first().scrollIntoViewIfNeeded();
    expect(await window.evaluate('document.documentElement.scrollWidth <= innerWidth')).toBe(true);
    if (folder) await window.screenshot({ path: join(folder, `${text.replaceAll(/\W+/g, '-')}-${width}.png`) });
  }
  expect([...(await axeViolations(window, 'main')), ...window.complaints]).toEqual([]);
}

describe.skipIf(chromium === undefined)('signing up on the site (skipped without Chromium)', () => {
  let smtp: SmtpServer;
  let system: WholeSystem;
  let windows: Windows;
  let boss: string;
  const { url, mutate, outcome, query, sql, signUp, createUser } = clientOf(() => system);

  beforeAll(async () => {
    [smtp, windows] = await Promise.all([startSmtpServer(), openWindows()]);
    system = await startWholeSystem({ secondGateway: true, ...smtp.settings, operators: 'boss' });
    boss = await createUser('boss');
  });
  afterEach(() => windows.vacate());
  afterAll(async () => {
    await windows?.close();
    await system?.stop();
    await smtp?.stop();
  });

  async function open(path: string, token?: string): Promise<Window> {
    const window = await windows.open();
    if (token) await window.logInWithToken(system.urls[0], token);
    await window.goto(`${system.urls[0]}${path}`);
    return window;
  }

  test('a new member is reminded of an email address until it is confirmed, and can then log in with it', async () => {
    const email = 'ada@example.org';
    const ada = await open('/join');
    await submit(ada, { username: 'ada', password, email });
    await ada.getByRole('heading', { name: 'Your recovery code' }).waitFor();
    await expectPage(ada, `Confirm ${email}`);
    await smtp.next(email);
    await ada.reload();
    await press(ada, 'Resend email');
    await outcome(`confirmEmail(${input({ token: (await smtp.next(email)).token })})`);
    await ada.evaluate(`dispatchEvent(new Event('focus'))`);
    await ada.locator('.address-prompt').waitFor({ state: 'detached' });

    const other = await open('/login');
    await submit(other, { username: email, password: 'not the password' });
    await expectPage(other, 'Incorrect email address');
    await submit(other, { password });
    await other.getByRole('navigation', { name: 'Main' }).waitFor();
  });

  test('the settings list an undo link', async () => {
    const token = await signUp('mover');
    await smtp.addConfirmedAddress(url(), token, 'mover@example.org');
    await sql(establishAddressesSql);
    const window = await open('/settings/account', token);
    await window.locator('.addresses').getByRole('button', { name: 'Remove' }).click();
    await expectPage(window, 'These addresses received a link');
  });

  test('creating an invitation saves the selected "Invitation only"', async () => {
    const window = await open('/settings/joining', boss);
    await window.getByLabel('Invitation only').check();
    await expectPage(window, 'Not saved yet');
    await press(window, 'Create invitation link');
    await expectPage(window, 'By @boss');
    expect((await query('{ about { joining } }')).about.joining).toBe('INVITED');
  });

  test('an invitation survives a reload on another page', async () => {
    await outcome('setJoining(way: INVITED)', boss);
    const { invitation } = await mutate('createInvitation(input: {})', boss, 'invitation { code }');
    const guest = await open(`/join#${invitation.code}`);
    await guest.getByText('has invited you.').waitFor();
    await guest.goto(`${system.urls[0]}/about`);
    await guest.getByRole('link', { name: 'Sign up', exact: true }).first().click();
    await submit(guest, { username: 'guest', password });
    await guest.getByRole('heading', { name: 'Your recovery code' }).waitFor();
    expect(await guest.evaluate('JSON.stringify(localStorage)')).not.toContain(invitation.code);
  });

  test('an approved member gets a recovery code at the first login', async () => {
    await outcome('setJoining(way: APPROVAL)', boss);
    await outcome(`register(${input({ handle: 'wren', password, reason: 'I watch birds.' })})`);
    await outcome(`approveApplication(id: "${(await query('{ applications { id } }', boss)).applications[0].id}")`, boss);
    const wren = await open('/login');
    await submit(wren, { username: 'wren', password });
    await wren.getByRole('heading', { name: 'Your recovery code' }).waitFor();
  });

  test('a moderator finds a request behind a page of spam, and declines that page at once', async () => {
    await outcome(`register(${input({ handle: 'robin', password, reason: 'I watch birds.' })})`);
    await sql(`insert into starling.applications select 'spam' || n, gen_random_uuid(), 'Spam', 'Buy now', null, command, state, null,
      created_at - n, expires_at from starling.applications, generate_series(1, 50) n`);
    const window = await open('/settings/joining', boss);
    await press(window, 'Next page');
    await window.getByText('I watch birds.').waitFor();
    await press(window, 'Approve');
    await window.getByText('Buy now').first().waitFor();
    await window.getByLabel('Select all on this page').check();
    await expectPage(window, 'Decline selected');
    await press(window, 'Decline selected');
    await window.getByText('No pending requests').waitFor();
    await window.follow(`${system.urls[0]}/moderation/record`);
    await expectPage(window, 'Request to join approved');
  });
});

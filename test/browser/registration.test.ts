import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { findBrowser } from '../support/browser.ts';
import { createFreshData } from '../support/fresh-data.ts';
import { password } from '../support/lived-in/people.ts';
import { startPathProxy } from '../support/path-proxy.ts';
import { runScripted, runStarling, startStarling, type StarlingProcess } from '../support/starling-process.ts';
import { createTempDir, type TempDir } from '../support/temp-dir.ts';
import { axeViolations, openWindows, type Window, type Windows } from '../support/windows.ts';

const chromium = await findBrowser();
const phone = { viewport: { width: 390, height: 844 } };
const name = 'Reed Lane School </title> $&';
const description = 'Class 7b watches birds. "><img src=x onerror=alert(1)>';

async function expectUsable(window: Window, part: string): Promise<void> {
  expect([...(await axeViolations(window, part)), ...window.complaints]).toEqual([]);
  expect(await window.evaluate('document.documentElement.scrollWidth <= innerWidth')).toBe(true);
}

const press = (window: Window, button: string) =>
  window.getByRole('main').getByRole('button', { name: button, exact: true }).press('Enter');

describe.skipIf(chromium === undefined)('setting up a site for a school class (skipped without Chromium)', () => {
  let directory: TempDir;
  let proxy: Awaited<ReturnType<typeof startPathProxy>>;
  let starling: StarlingProcess;
  let windows: Windows;
  let teacher: Window;
  const runCommand = (...args: string[]) => runStarling([...args, '--data', join(directory.path, 'data')]);

  beforeAll(async () => {
    [directory, proxy, windows] = await Promise.all([createTempDir('joining'), startPathProxy('/sky'), openWindows()]);
    const dataDirectory = await createFreshData(join(directory.path, 'data'));
    starling = await startStarling({ dataDirectory, args: ['--public-url', proxy.url, '--operators', 'ada'] });
    proxy.forwardTo(starling.url);
    await runScripted(['user', 'create', 'ada', '--data', dataDirectory], `${password}\n`);
    teacher = await windows.open();
    await teacher.goto(`${proxy.url}/settings`);
    await teacher.locator('[name=username]').fill('ada');
    await teacher.locator('[name=password]').fill(password);
    await teacher.keyboard.press('Enter');
  });
  afterAll(async () => {
    await windows?.close();
    await starling?.stop();
    await proxy?.close();
    await directory?.remove();
  });

  test('shows a new name and rules immediately, including without JavaScript and in link previews', async () => {
    await teacher.getByRole('link', { name: 'Site settings' }).press('Enter');
    const typed = {
      Description: description,
      Name: name,
      Rules: '1. Be kind.\n2. Ask before you show a picture of somebody.',
      Contact: 'ada@example.org',
      'Privacy policy': 'The server stands in room 4.',
    };
    for (const [label, text] of Object.entries(typed)) await teacher.getByLabel(label, { exact: true }).fill(text);
    await press(teacher, 'Save');
    await teacher.getByText('Be kind.', { exact: true }).waitFor();
    await expect.poll(() => teacher.title()).toContain(` · ${name}`);

    const reader = await windows.open({ javaScriptEnabled: false });
    await reader.goto(`${proxy.url}/about`);
    expect(await reader.locator('li').first().textContent()).toBe('Be kind.');
    expect(await reader.locator('[property="og:site_name"]').getAttribute('content')).toBe(name);
    expect(await reader.locator('[property="og:description"]').getAttribute('content')).toBe(description);
    await reader.locator('a[href$=privacy]').click();
    expect(await reader.locator('main').textContent()).toContain(typed['Privacy policy']);
  });

  test('lets an invited user sign up by keyboard and export their data', async () => {
    await teacher.follow(`${proxy.url}/settings/joining`);
    await teacher.getByLabel('Invitation only').press('Space');
    await press(teacher, 'Save');
    await teacher.getByLabel('Number of uses').fill('30');
    await press(teacher, 'Create invitation link');
    const link = (await teacher.locator('main code').textContent())!;

    const pupil = await windows.open(phone);
    await pupil.goto(`${proxy.url}/`);
    await pupil.getByRole('heading', { name }).waitFor();
    await pupil.getByRole('link', { name: 'Sign up', exact: true }).click();
    await pupil.getByText('Signing up requires an invitation.').waitFor();
    expect(await pupil.locator('main form').count()).toBe(0);
    await pupil.goto(link);
    await pupil.getByText('Be kind.').waitFor();
    for (const text of ['pia', 'Pia', password]) {
      await pupil.keyboard.insertText(text);
      await pupil.keyboard.press(text === password ? 'Enter' : 'Tab');
    }
    await pupil.getByRole('navigation', { name: 'Main' }).waitFor();
    expect((await runCommand('invitation', 'list')).output).toContain('1 of 30 used');

    await pupil.follow(`${proxy.url}/settings/data`);
    const [saved] = await Promise.all([pupil.waitForEvent('download'), press(pupil, 'Export my data')]);
    expect(pupil.complaints).toEqual([]);
    expect(saved.suggestedFilename()).toBe('pia.zip');
    expect(await readFile(await saved.path(), 'latin1')).toMatch(/^PK[^]*index\.html/);
    expect(await runCommand('user', 'export', 'pia', join(directory.path, 'pia.zip'))).toMatchObject({ exitCode: 0 });
  });

  test('lets a user request to join in Arabic, and the operator approve on a phone', async () => {
    await runCommand('registration', 'approval');
    const parent = await windows.open({ ...phone, locale: 'ar' });
    await parent.goto(`${proxy.url}/join`);
    for (const [field, text] of Object.entries({ reason: 'ابنتي في هذا الصف.', username: 'umm_pia', password }))
      await parent.locator(`[name=${field}]`).fill(text);
    await expectUsable(parent, '[name=reason]');
    await parent.keyboard.press('Enter');
    await parent.getByText('طلبك بانتظار الموافقة').waitFor();

    await teacher.setViewportSize(phone.viewport);
    await teacher.reload();
    await teacher.getByText('ابنتي في هذا الصف.').waitFor();
    await expectUsable(teacher, 'main');
    await press(teacher, 'Approve');
    await teacher.getByText('@umm_pia can now log in.').waitFor();
    expect(await runCommand('verify')).toMatchObject({ exitCode: 0 });
  });
});

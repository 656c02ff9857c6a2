import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { findBrowser } from '../support/browser.ts';
import { password } from '../support/lived-in/people.ts';
import { useModeratedSite } from '../support/moderated-site.ts';
import { axeViolations, openWindows, type Window, type Windows } from '../support/windows.ts';

const click = (window: Window, name: string) => window.getByRole('button', { name, exact: true }).click();
const imageLoaded = `document.querySelector('.gallery img')?.naturalWidth > 0`;

describe.skipIf((await findBrowser()) === undefined)('a members-only site (skipped without Chromium)', () => {
  const { site } = useModeratedSite();
  let windows: Windows;
  let postUrl: string;
  beforeAll(async () => void (windows = await openWindows()));
  afterAll(() => windows?.close());

  async function open(path: string, token?: string): Promise<Window> {
    const window = await windows.open({ viewport: { width: 390, height: 800 } });
    if (token) await window.logInWithToken(site.system.urls[0], token);
    await window.goto(new URL(path, site.system.urls[0]).href);
    return window;
  }

  test("an operator closes the site while a visitor's and a member's tabs are open", async () => {
    postUrl = (await site.root.post('Club news', { sensitive: true, media: [{ id: (await site.root.upload()).id }] })).url;
    const [visitor, member] = [await open('/'), await open('/everyone', site.mod.token)];
    for (const window of [visitor, member]) await window.getByText('Club news').waitFor();
    const operator = await open('/settings/joining', site.root.token);
    await operator.getByRole('radio', { name: 'Members only' }).check();
    await operator.getByText('anyone can create an account and read along').waitFor();
    await click(operator, 'Make the site members-only');
    await visitor.getByText('Only members who are logged in').waitFor();
    expect(await visitor.getByText('Club news').count()).toBe(0);

    await member.locator('.gallery-cover').click();
    await member.getByText('Reload the page to see images').waitFor();
    await Promise.all([member.waitForEvent('load'), member.follow(postUrl)]);
    await member.locator('.gallery-cover').click();
    await expect.poll(() => member.evaluate(imageLoaded)).toBe(true);
  });

  test('a link to a post leads through the login page to the post', async () => {
    const window = await open(postUrl);
    await window.getByText('Log in to see this page').waitFor();
    await window.getByLabel(/^Username/).fill('mod2');
    await window.getByLabel(/^Password/).fill(password);
    await window.keyboard.press('Enter');
    await window.getByText('Club news').waitFor();
    expect([window.url(), window.complaints]).toEqual([postUrl, []]);
  });

  test('a visitor learns that an invitation is needed, joins with one, and fills in a profile', async () => {
    await site.system.setRegistration('INVITED');
    const window = await open('/');
    await window.getByText('Signing up requires an invitation').waitFor();
    expect(await axeViolations(window, 'main')).toEqual([]);
    const { createInvitation } = await site.root.ask('mutation { createInvitation(input: { uses: 1, days: 1 }) { invitation { url } } }');
    await window.goto(createInvitation.invitation.url);
    await window.getByLabel(/^Username/).fill('guest');
    await window.getByLabel(/^Password/).fill(password);
    await window.keyboard.press('Enter');
    await click(window, 'I have saved my code');

    await window.follow(`${site.system.urls[0]}/@guest`);
    await click(window, 'Edit profile');
    await click(window, 'Add field');
    await window.getByLabel('Content', { exact: true }).fill('<b>Moths</b>');
    await window.getByLabel('This is an automated account').check();
    await click(window, 'Save');
    await window.getByText('Each profile field needs a label').waitFor();
    expect(await axeViolations(window, '.fields-editor')).toEqual([]);
    await window.getByLabel('Label', { exact: true }).fill('Topic');
    await click(window, 'Save');
    expect(await window.locator('.profile-fields').textContent()).toBe('Topic<b>Moths</b>');
    await window.getByText('Automated', { exact: true }).waitFor();
    expect(window.complaints).toEqual([]);
  });
});

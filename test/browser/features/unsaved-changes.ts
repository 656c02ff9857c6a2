import { beforeAll, expect, test } from 'vitest';
import { gql } from '../../support/graphql-client.ts';
import { tokenOf } from '../../support/lived-in/log-in.ts';
import { password } from '../../support/lived-in/people.ts';
import { signUp, type UserClient } from '../../support/user-client.ts';
import { axeViolations, type Window } from '../../support/windows.ts';
import type { Stage } from './stage.ts';

const button = (window: Window, name: string) => window.getByRole('button', { name, exact: true });
const question = (window: Window) => window.getByRole('dialog', { name: 'Discard your changes?' });
const asksOnUnload = (window: Window) => window.evaluate(`!dispatchEvent(new Event('beforeunload', { cancelable: true }))`);

export function unsavedChanges(stage: () => Stage): void {
  let url: string;
  let writer: UserClient;
  let window: Window;

  async function open(token: string | undefined, path: string): Promise<Window> {
    const opened = await stage().windows.open();
    await opened.logInWithToken(url, token);
    await opened.goto(url + path);
    return opened;
  }

  beforeAll(async () => {
    [url] = stage().system.urls;
    [writer] = await signUp(url, 'wryneck');
    window = await open(writer.token, '/');
    await window.getByRole('link', { name: 'Profile' }).click();
  });

  test('a changed dialog asks however it is closed, and an unchanged one does not', async () => {
    const dialog = window.getByRole('dialog', { name: 'Edit profile' });
    await button(window, 'Edit profile').click();
    await dialog.getByLabel('Bio').fill('Typed and deleted');
    await dialog.getByLabel('Bio').fill('');
    expect(await asksOnUnload(window)).toBe(false);
    await window.keyboard.press('Escape');
    await dialog.waitFor({ state: 'detached' });

    await button(window, 'Edit profile').click();
    await dialog.getByLabel('Bio').fill('I eat ants.');
    expect(await asksOnUnload(window)).toBe(true);
    const escape = () => window.keyboard.press('Escape');
    const back = () => window.evaluate('history.back()');
    const keep = () => button(window, 'Keep editing').click();
    for (const [close, stay] of [
      [escape, escape],
      [escape, escape],
      [() => window.mouse.click(5, 5), () => window.keyboard.press('Enter')],
      [() => dialog.getByRole('button', { name: 'Close' }).click(), keep],
      [back, keep],
    ] as const) {
      await close();
      await question(window).waitFor();
      await stay();
      await question(window).waitFor({ state: 'detached' });
      expect(await dialog.getByLabel('Bio').inputValue()).toBe('I eat ants.');
    }
    await escape();
    expect(await axeViolations(window, 'body > div > dialog')).toEqual([]);
    await button(window, 'Discard').click();
    await expect.poll(() => window.locator('dialog').count()).toBe(0);
    expect([window.url(), await asksOnUnload(window)]).toEqual([`${url}/@wryneck`, false]);
  });

  test('a changed page asks before a link or Back leaves it, but not after it was saved, and not for a password', async () => {
    await window.follow(`${url}/settings/privacy`);
    const word = window.getByLabel('Word or phrase');
    await word.fill('spoiler');
    await window.getByRole('link', { name: 'Notifications' }).first().click();
    await button(window, 'Keep editing').click();
    await word.press('Enter');
    await button(window, 'Unmute spoiler').waitFor();
    await expect.poll(() => asksOnUnload(window)).toBe(false);

    await word.fill('ending');
    await window.evaluate('history.back()');
    await question(window).waitFor();
    await window.waitForURL('**/settings/privacy');
    await button(window, 'Discard').click();
    await button(window, 'Edit profile').waitFor();

    await window.follow(`${url}/settings/account`);
    await window.getByLabel('New password', { exact: true }).fill('a secret of mine');
    await button(window, 'Show new password').click();
    expect(await asksOnUnload(window)).toBe(false);
    expect(window.complaints).toEqual([]);
  });

  test('an empty reply form keeps its audience when the parent disappears', async () => {
    const { id, url: postUrl } = await writer.post('For my followers', { visibility: 'FOLLOWERS' });
    await stage().system.caughtUp();
    await window.follow(url + new URL(postUrl).pathname);
    await window.locator(`[data-post="${id}"]`).getByRole('button', { name: 'Reply' }).click();
    const dialog = window.getByRole('dialog');
    await dialog.getByText('For my followers').waitFor();
    await writer.act('deletePost', `id: "${id}"`);
    await dialog.getByText('For my followers').waitFor({ state: 'detached' });
    await dialog.getByRole('textbox').fill('Me too');
    expect(await dialog.getByRole('button', { name: /^Audience/ }).textContent()).toBe('Audience: Followers only');
  });

  test('text in a form that an ended session removes is returned after the next login', async () => {
    const token = await tokenOf(url, 'asha');
    const operator = await open(token, '/settings/site');
    await operator.getByLabel('Privacy policy').fill('We keep nothing.');
    await gql(url, 'mutation { logout { userErrors { code } } }', {}, token);
    await operator.evaluate(`document.dispatchEvent(new Event('visibilitychange'))`);
    const ended = operator.getByRole('dialog');
    await ended.getByLabel('Password', { exact: true }).fill(password);
    expect(await operator.locator('textarea').count()).toBe(0);
    await ended.getByRole('button', { name: 'Log in', exact: true }).click();
    const rescued = operator.getByRole('dialog', { name: 'Your text was not saved' });
    await rescued.waitFor();
    await operator.keyboard.press('Escape');
    expect(await rescued.getByRole('textbox').inputValue()).toBe('We keep nothing.');
    await rescued.getByRole('button', { name: 'Close' }).click();
    expect(await asksOnUnload(operator)).toBe(false);
  });
}

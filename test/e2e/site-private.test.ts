import { expect, onTestFinished, test } from 'vitest';
import { findBrowser } from '../support/browser.ts';
import { signUp } from '../support/people-online.ts';
import type { Online } from '../support/people-online.ts';
import { startWholeSystem } from '../support/whole-system.ts';
import { objectionsOfAxe, openWindows } from '../support/windows.ts';
import type { Window } from '../support/windows.ts';

const press = (window: Window, name: string) => window.getByRole('button', { name, exact: true }).last().press('Enter');
async function expectUsable(window: Window): Promise<void> {
  expect([...(await objectionsOfAxe(window)), ...window.complaints]).toEqual([]);
}

test.skipIf((await findBrowser()) === undefined)('two friends talk in private, and part (skipped without Chromium)', async () => {
  const [system, windows] = await Promise.all([startWholeSystem({ livedIn: true }), openWindows()]);
  onTestFinished(() => windows.close().then(() => system.stop()));
  const [url] = system.urls;
  async function open({ token }: Online, width: number, path: string): Promise<Window> {
    const window = await windows.open({ viewport: { width, height: 800 } });
    await window.addInitScript(`localStorage['starling:/:token'] ??= '"${token}"'`);
    await window.goto(`${url}${path}`);
    return window;
  }
  const people = await signUp(url, 'wren', 'robin');
  const wren = await open(people[0], 1280, '/settings');
  await press(wren, 'Make account private');
  await wren.getByText('Your followers stay.').waitFor();
  await expectUsable(wren);
  await press(wren, 'Make account private');
  await wren.getByText('You decide who follows you.').waitFor();
  await wren.goto(url);
  await wren.getByPlaceholder('What is going on?').fill('The nest is in the hedge');
  expect(await wren.getByLabel('Who may read').inputValue()).toBe('FOLLOWERS');
  await expectUsable(wren);
  await wren.keyboard.press('Control+Enter');
  await wren.getByRole('article').getByText('Followers only').waitFor();

  const robin = await open(people[1], 390, '/@wren');
  await robin.getByText('None that you can see here.').waitFor();
  await press(robin, 'Ask to follow wren');
  await robin.getByText('Requested').waitFor();
  await expectUsable(robin);
  await wren.getByRole('link', { name: 'Notifications 1 unread' }).click();
  await robin.goto(url);
  await wren.getByRole('link', { name: 'robin asked to follow you' }).click();
  await press(wren, 'Accept robin');
  await wren.getByText('Follows you').waitFor();
  await expectUsable(wren);

  const post = robin.getByRole('article', { name: 'The nest is in the hedge' });
  expect(await post.getByRole('button', { name: 'Repost' }).isDisabled()).toBe(true);
  await post.getByRole('button', { name: 'Reply' }).click();
  await robin.getByPlaceholder('Reply to wren').fill('I will not tell');
  await expectUsable(robin);
  await wren.goto(`${url}/@wren`);
  // The server renders its page for nobody, and finds nothing.
  await wren.goto(new URL((await wren.locator('.post-time').getAttribute('href'))!, url).href);
  await wren.getByRole('article', { name: 'Post by wren' }).waitFor();
  await robin.keyboard.press('Control+Enter');
  await wren.getByRole('article', { name: 'I will not tell' }).getByText('Followers only').waitFor();

  await wren.goto(`${url}/@wren/followers`);
  await press(wren, 'More about robin');
  await wren.getByText('Remove follower').click();
  await wren.getByText('Does not follow you').waitFor();
  await post.waitFor({ state: 'detached' });
});

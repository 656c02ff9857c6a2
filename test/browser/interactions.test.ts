import { join } from 'node:path';
import type { Locator, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { userIdOf } from '../../src/events/ids.ts';
import type { AccountKey } from '../../src/platform/handle.ts';
import type { PostId } from '../../src/network/model/values/post-id.ts';
import { findBrowser } from '../support/browser.ts';
import { signUp, type UserClient } from '../support/user-client.ts';
import { eventually } from '../support/wait-for.ts';
import { startWholeSystem, type WholeSystem } from '../support/whole-system.ts';
import { axeViolations, openWindows, type Window, type Windows } from '../support/windows.ts';

const phone = { width: 390, height: 700 };
const poll = { options: ['Yse', 'No'], seconds: 3_600 };
const button = (within: Page | Locator, name: string) => within.getByRole('button', { name, exact: true });
const menuItem = (window: Page, name: string) => window.getByRole('menuitem', { name, exact: true });

async function chooseFromMenu(window: Window, item: string): Promise<Locator> {
  await button(window.getByRole('article').first(), 'More').click();
  await menuItem(window, item).click();
  await window.getByRole('dialog').waitFor();
  return window.getByRole('dialog');
}

async function keepScreenshots(window: Window, name: string): Promise<void> {
  const folder = process.env['STARLING_SCREENSHOTS'];
  if (!folder) return;
  for (const width of [1280, phone.width]) {
    await window.setViewportSize({ ...phone, width });
    await window.screenshot({ path: join(folder, `${name}-${width}.png`) });
  }
}

describe.skipIf((await findBrowser()) === undefined)('replies, edits, messages and menus on a phone (skipped without Chromium)', () => {
  let system: WholeSystem;
  let windows: Windows;
  let ann: UserClient, ben: UserClient;
  let number = 0;
  beforeAll(async () => void ([system, windows] = await Promise.all([startWholeSystem(), openWindows()])));
  beforeEach(async () => void ([ann, ben] = await signUp(system.urls[0], `ann${++number}`, `ben${number}`)));
  afterEach(() => windows.vacate());
  afterAll(async () => {
    await windows?.close();
    await system?.stop();
  });

  const idOf = ({ handle }: UserClient) => userIdOf(handle as AccountKey, system.node.log.namespace);

  async function open(user: UserClient | null, path: string): Promise<Window> {
    await system.caughtUp();
    const window = await windows.open({ viewport: phone });
    if (user) await window.logInWithToken(system.urls[0], user.token);
    await window.goto(new URL(path, system.urls[0]).href);
    return window;
  }

  async function lastPostOf(user: UserClient): Promise<object> {
    const { viewer } = await user.ask(
      '{ viewer { posts(first: 1, replies: true) { edges { node { text visibility contentWarning } } } } }',
    );
    return viewer.posts.edges[0]?.node;
  }

  test.for(['thread', 'dialog'])('a reply in the %s starts with the visibility and warning of its parent', async (composer) => {
    const inherited = { visibility: 'UNLISTED', contentWarning: 'film' };
    const { url } = await ann.post('The butler did it', inherited);
    const window = await open(ben, composer === 'thread' ? url : `/@${ann.handle}`);
    if (composer === 'dialog') await button(window, 'Reply').click();
    await window
      .locator('.composer')
      .getByLabel(/^Reply to/)
      .fill('Really?');
    await keepScreenshots(window, `reply-${composer}`);
    await window.keyboard.press('Control+Enter');
    await window.getByText('Posted.').waitFor();
    expect(await lastPostOf(ben)).toEqual({ text: 'Really?', ...inherited });
  });

  test('a group shows a placeholder as soon as a silent member is suspended', async () => {
    const [cem] = await signUp(system.urls[0], 'cem');
    await ann.act('sendMessage', `to: ["${ben.handle}", "cem"] text: "Hello"`);
    const window = await open(ann, '/messages');
    await window.getByText('Hello').waitFor();
    await system.node.commands.send(idOf(cem), { type: 'SuspendAccount', byOperator: true });
    await window.getByText('Unavailable account').waitFor();
    await keepScreenshots(window, 'inbox');
    await window.getByText('Hello').click();
    await window.getByRole('heading', { name: /Unavailable account/ }).waitFor();
    await keepScreenshots(window, 'group');
  });

  test('a message stays behind its warning, and its sender sees a like at once', async () => {
    await ann.act(
      'sendMessage',
      `to: ["${ben.handle}"] text: "The butler did it, in the library, with a candlestick" contentWarning: "film"`,
    );
    const [sender, reader] = [
      await open(ann, `/messages/with?people=${ben.handle}`),
      await open(ben, `/messages/with?people=${ann.handle}`),
    ];
    await Promise.all([sender, reader].map((window) => window.getByText('film').waitFor()));
    expect(await reader.getByText('butler').count()).toBe(0);
    await button(reader, 'Show').click();
    await reader.getByText('butler').waitFor();
    await button(reader, 'Like').click();
    await button(sender, 'Like, 1').waitFor();
    await keepScreenshots(reader, 'message');
  });

  test('a message written offline is sent from any page', async () => {
    const window = await open(ann, `/messages/with?people=${ben.handle}`);
    await window.getByRole('textbox', { name: 'Message' }).fill('Later');
    await window.context().setOffline(true);
    await button(window, 'Send').click();
    await window.goto('about:blank');
    await window.context().setOffline(false);
    await window.goto(system.urls[0]);
    await eventually(async () => (await ben.ask('{ unreadConversations(requests: true) }')).unreadConversations === 1, 'the message');
  });

  test.for(['Posts and replies', 'Requests'])('Back and a reload keep the tab "%s"', async (name) => {
    const window = await open(ann, name === 'Requests' ? '/messages' : `/@${ben.handle}`);
    await button(window, name).click();
    await window.follow(`${system.urls[0]}/bookmarks`);
    await button(window, name).waitFor({ state: 'detached' });
    await window.goBack();
    expect(await button(window, name).getAttribute('aria-pressed')).toBe('true');
    await window.reload();
    expect(await button(window, name).getAttribute('aria-pressed')).toBe('true');
  });

  test('"Try again" keeps the site running while it is offline', async () => {
    const window = await open(ann, '/');
    await window.getByLabel('What’s happening?').waitFor();
    await window.route('**', (route) => route.abort('internetdisconnected'));
    await window.follow(`${system.urls[0]}/settings`);
    await button(window, 'Try again').click();
    await window.getByText('Check your connection').waitFor();
    await keepScreenshots(window, 'offline');
    await window.unrouteAll();
    await button(window, 'Try again').click();
    await window.getByRole('heading', { name: 'Settings' }).waitFor();
  });

  test('an edit keeps changes made elsewhere, and asks before overwriting them', async () => {
    const { id, url } = await ann.post('first');
    const window = await open(ann, url);
    const dialog = await chooseFromMenu(window, 'Edit');
    await ann.act('editPost', `id: "${id}" text: "second"`);
    await dialog.getByLabel('Content warning').fill('careful');
    await button(dialog, 'Save').click();
    await dialog.waitFor({ state: 'detached' });
    expect(await lastPostOf(ann)).toMatchObject({ text: 'second', contentWarning: 'careful' });

    await chooseFromMenu(window, 'Edit');
    await ann.act('editPost', `id: "${id}" text: "third"`);
    await system.caughtUp();
    await dialog.getByLabel('Text', { exact: true }).fill('fourth');
    await button(dialog, 'Save').click();
    await dialog.getByText('edited somewhere else').waitFor();
    await button(dialog, 'Save').click();
    await dialog.waitFor({ state: 'detached' });
    expect(await lastPostOf(ann)).toMatchObject({ text: 'fourth' });
  });

  test('the edit dialog shows the quote and corrects a poll, and voters are notified', async () => {
    const { id, url } = await ann.post('Agreed?', { poll, quote: (await ben.post('Tea is best')).id });
    await ben.act('vote', `id: "${id}" choices: [0]`);
    const window = await open(ann, url);
    const dialog = await chooseFromMenu(window, 'Edit');
    await dialog.getByText('Tea is best').waitFor();
    await dialog.getByLabel('Option 1').fill('Yes');
    expect(await axeViolations(window, 'dialog[open]')).toEqual([]);
    await keepScreenshots(window, 'edit');
    await button(dialog, 'Save').click();
    await window.getByText('changed after voting began').waitFor();
    await window.getByRole('radio', { name: 'Yes' }).waitFor();
    const voter = await open(ben, '/notifications');
    await voter.getByText('edited a poll that you voted in').waitFor();
    await keepScreenshots(voter, 'voter');
  });

  test('the notification of an ended poll is not styled as a poll', async () => {
    const { id } = await ann.post('Tea?', { poll });
    await system.node.commands.send(idOf(ann), { type: 'EndPoll', postId: id as PostId });
    const window = await open(ann, '/notifications');
    await window.getByText('has ended').waitFor();
    expect(await window.locator('.poll').count()).toBe(0);
  });

  test('a menu near the bottom stays on the screen', async () => {
    for (let at = 0; at < 6; at++) await ann.post(`Post ${at}`);
    const window = await open(ben, `/@${ann.handle}`);
    const more = button(window.getByRole('article', { name: 'Post 1' }), 'More');
    await window.evaluate(`scrollBy(0, ${(await more.boundingBox())!.y - phone.height + 200})`);
    await more.press('Enter');
    const { y, height } = (await window.getByRole('menu').boundingBox())!;
    expect([y >= 0, y + height <= phone.height]).toEqual([true, true]);
    await keepScreenshots(window, 'menu');
  });

  test('Quote is offered with Repost, quotes are counted, and a quoted poll is marked', async () => {
    const { id, url } = await ann.post('Tea?', { poll, visibility: 'UNLISTED' });
    await ann.post('Not counted for Ben', { quote: id, visibility: 'FOLLOWERS' });
    const window = await open(ben, url);
    await button(window, 'Repost').click();
    await menuItem(window, 'Repost').click();
    await button(window, 'Undo repost, 1').click();
    await keepScreenshots(window, 'repost');
    await menuItem(window, 'Quote').click();
    await window.getByLabel('What’s happening?').fill('Vote!');
    await window.keyboard.press('Control+Enter');
    await window.getByText('Posted.').waitFor();
    expect(await lastPostOf(ben)).toMatchObject({ text: 'Vote!', visibility: 'UNLISTED' });
    await window.reload();
    await button(window, '1 quote').click();
    await window.getByRole('link', { name: /Tea\? Poll/ }).waitFor();
    await keepScreenshots(window, 'quotes');
  });

  test('"Mute thread" is offered only to participants', async () => {
    const { id, url } = await ann.post('Hello', { whoMayAnswer: 'FOLLOWED' });
    await ann.post('Anyone?', { inReplyTo: id });
    await ann.act('follow', `handle: "${ben.handle}"`);
    const window = await open(ben, `/@${ann.handle}`);
    await button(window.getByRole('article').first(), 'More').click();
    expect(await window.getByRole('menu').textContent()).not.toContain('Mute thread');
    await window.follow(url);
    await window.locator('.thread-bar').getByText('Only people').waitFor();
    expect(await window.locator('.thread-bar').textContent()).not.toContain('Mute thread');
    await window.getByLabel(/^Reply to/).fill('Me');
    await window.keyboard.press('Control+Enter');
    await button(window, 'Mute thread').waitFor();
  });

  test('a missing post suggests logging in, which leads back to it', async () => {
    await ben.act('follow', `handle: "${ann.handle}"`);
    const window = await open(null, (await ann.post('For friends', { visibility: 'FOLLOWERS' })).url);
    await window.locator('#app').getByText('you may need to log in').waitFor();
    await keepScreenshots(window, 'missing');
    await window.locator('.empty').getByRole('link', { name: 'Log in' }).click();
    await window.locator('input[autocomplete^=username]').fill(ben.handle);
    await window.locator('input[type=password]').fill('correct horse battery');
    await window.keyboard.press('Enter');
    await window.getByText('For friends').waitFor();
  });

  test("deleting a post asks in the site's own dialog", async () => {
    const window = await open(ann, (await ann.post('Oops')).url);
    const dialog = await chooseFromMenu(window, 'Delete');
    await keepScreenshots(window, 'delete');
    await button(dialog, 'Delete').click();
    await window.getByText('Deleted.').waitFor();
    expect(window.complaints).toEqual([]);
  });
});

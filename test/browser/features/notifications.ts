import { beforeAll, expect, test } from 'vitest';
import { readEntries } from '../../network/feeds/notifications/check-groups.ts';
import { signUp, type UserClient } from '../../support/user-client.ts';
import { axeViolations, type Window } from '../../support/windows.ts';
import type { Stage } from './stage.ts';

const link = (window: Window, name: string) => window.getByRole('link', { name, exact: true });
const rowsOf = (window: Window) => window.locator('.notification-row');

export function notifications(stage: () => Stage): void {
  let fans: readonly UserClient[];
  beforeAll(async () => {
    fans = await signUp(stage().system.urls[0], ...Array.from({ length: 16 }, (_, index) => `news_fan${index}`));
  });

  async function open({ token }: UserClient, path: string, width = 390, height = 800): Promise<Window> {
    const { system, windows } = stage();
    await system.caughtUp();
    const window = await windows.open({ viewport: { width, height } });
    await window.logInWithToken(system.urls[0], token);
    await window.goto(system.urls[0] + path);
    return window;
  }

  test('200 mixed notifications are the server’s entries, and reading them on one device clears the badge of another', async () => {
    const [ada] = await signUp(stage().system.urls[0], 'news_ada');
    const thread = await ada.post('Followed thread');
    await ada.act('followThread', `id: "${thread.id}"`);
    for (let round = 0; round < 5; round += 1) {
      const { id } = await ada.post(`Post ${round}`);
      for (const user of [ada, ...fans]) await user.act('like', `id: "${id}"`);
      for (const fan of fans) await fan.act('repost', `id: "${id}"`);
      for (const fan of fans.slice(3 * round, 3 * round + 3)) {
        await fan.act('follow', 'handle: "news_ada"');
        await fan.post('Mention of @news_ada');
        await fan.post('Reply', { inReplyTo: thread.id });
      }
    }
    const [phone, desktop] = [await open(ada, '/'), await open(ada, '/', 1280, 6_000)];
    const { length } = await readEntries(ada);
    expect(length).toBeLessThan(40);
    await link(phone, `Notifications ${length} unread`).waitFor();
    await link(desktop, `Notifications ${length} unread`).click();
    await desktop.getByText('You have reached the end.').waitFor();
    expect([await rowsOf(desktop).count(), await desktop.locator('.notification-row.new').count()]).toEqual([length, length]);
    await rowsOf(desktop).filter({ hasText: 'Post 0' }).getByText('news_fan15 and 15 others liked your post').waitFor();
    await desktop.getByText('15 new replies').waitFor();
    await link(phone, 'Notifications').waitFor();
    expect(await axeViolations(desktop, 'main')).toEqual([]);

    const [late] = await signUp(stage().system.urls[0], 'news_late');
    const { user } = await ada.ask('{ user(handle: "news_ada") { posts(first: 5) { edges { node { id } } } } }');
    await late.act('like', `id: "${user.posts.edges.at(-1).node.id}"`);
    await rowsOf(desktop).first().getByText('news_late and 16 others liked your post').waitFor();
    expect(await rowsOf(desktop).count()).toBe(length);
  });

  test('a thread’s entry stays beside a reply to the viewer, and drops a reply that is deleted', async () => {
    const [[ada], [dan, ben]] = [await signUp(stage().system.urls[0], 'news_bea'), fans as [UserClient, UserClient]];
    const thread = await dan.post('Who has a ladder?');
    const own = await ada.post('Not me', { inReplyTo: thread.id });
    await ada.act('followThread', `id: "${thread.id}"`);
    for (const text of ['One', 'Two']) await ben.post(text, { inReplyTo: thread.id });
    await ben.post('A pity', { inReplyTo: own.id });
    const window = await open(ada, '/notifications');
    const entry = rowsOf(window).filter({ hasText: 'replied in a thread' });
    await entry.getByText('2 new replies').waitFor();
    expect(await rowsOf(window).count()).toBe(2);

    const regretted = await ben.post('Regretted', { inReplyTo: thread.id });
    await entry.getByText('Regretted').waitFor();
    await ben.act('deletePost', `id: "${regretted.id}"`);
    await entry.getByText('Two', { exact: true }).waitFor();
    expect([await rowsOf(window).count(), await window.getByText('Regretted').count()]).toEqual([2, 0]);
  });

  test('a hidden tab reads nothing until it is shown', async () => {
    const [ada] = await signUp(stage().system.urls[0], 'news_cyd');
    const window = await open(ada, '/notifications');
    await window.getByText('Nothing here yet').waitFor();
    const setHidden = (isHidden: boolean) =>
      window.evaluate(`Object.defineProperty(document, 'hidden', { value: ${isHidden}, configurable: true });
        document.dispatchEvent(new Event('visibilitychange'))`);
    await setHidden(true);
    for (const text of ['First', 'Second']) {
      await fans[0]!.post(`${text} @news_cyd`);
      await rowsOf(window).filter({ hasText: text }).waitFor();
    }
    await link(window, 'Notifications 2 unread').waitFor();
    await setHidden(false);
    await expect.poll(() => ada.ask('{ unreadNotificationGroups }')).toEqual({ unreadNotificationGroups: 0 });
  });

  test('what arrives while the reader is further down stays unread until they scroll up', async () => {
    const [ada] = await signUp(stage().system.urls[0], 'news_dot');
    for (const fan of fans) await fan.post('Earlier, @news_dot');
    const window = await open(ada, '/notifications');
    await expect.poll(() => ada.ask('{ unreadNotificationGroups }')).toEqual({ unreadNotificationGroups: 0 });
    await window.evaluate('scrollTo(0, 900)');
    for (const text of ['First', 'Second']) {
      await fans[0]!.post(`${text} @news_dot`);
      await rowsOf(window).filter({ hasText: text }).waitFor({ state: 'attached' });
    }
    await link(window, 'Notifications 2 unread').waitFor();
    await window.evaluate('scrollTo(0, 0)');
    await expect.poll(() => ada.ask('{ unreadNotificationGroups }')).toEqual({ unreadNotificationGroups: 0 });
  });

  test('the tab of mentions reads a mention, and leaves a like unread', async () => {
    const [ada] = await signUp(stage().system.urls[0], 'news_eve');
    const { id } = await ada.post('Liked');
    const window = await open(ada, '/notifications');
    await window.getByRole('button', { name: 'Mentions' }).click();
    await fans[0]!.act('like', `id: "${id}"`);
    await link(window, 'Notifications 1 unread').waitFor();
    await fans[0]!.post('Hello @news_eve');
    await window.locator('.notification-row.new').waitFor();
    await expect
      .poll(async () => (await readEntries(ada)).map(({ latest, isNew }) => [latest.kind, isNew]))
      .toEqual([
        ['MENTION', false],
        ['LIKE', true],
      ]);
    await link(window, 'Notifications 1 unread').waitFor();
    expect(await window.locator('.notification-row.new').count()).toBe(1);
  });

  test('an approved follower is told, and the open profile follows', async () => {
    const [ada, ben] = await signUp(stage().system.urls[0], 'news_private', 'news_asker');
    await ada.act('lockAccount');
    await ben.act('follow', 'handle: "news_private"');
    const window = await open(ben, '/@news_private');
    await window.getByText('Requested').waitFor();
    await fans[0]!.post('Hello @news_asker');
    await link(window, 'Notifications 1 unread').waitFor();
    await ada.act('acceptFollower', 'handle: "news_asker"');
    await window.getByRole('button', { name: 'Following news_private' }).waitFor();
    await link(window, 'Notifications 2 unread').click();
    await window.getByText('news_private approved your follow request').waitFor();
  });
}

import type { Request, Route } from 'playwright-core';
import { beforeAll, expect, test } from 'vitest';
import { tokenOf } from '../../support/lived-in/log-in.ts';
import { addLatency } from '../../support/slow-network.ts';
import { signUp, userClient, type CreatedPost, type UserClient } from '../../support/user-client.ts';
import { axeViolations, type Window } from '../../support/windows.ts';
import type { Stage } from './stage.ts';

const pollOptions = { timeout: 20_000 };
const button = (window: Window, name: string) => window.getByRole('button', { name, exact: true });
const link = (window: Window, name: string) => window.getByRole('link', { name, exact: true });
const post = (window: Window, text: string) => window.locator('article[data-post]', { has: window.getByText(text, { exact: true }) });
const marked = (window: Window) => window.locator('.new-mark + article .post-text').allInnerTexts();
const pathOf = ({ url }: CreatedPost) => new URL(url).pathname;

async function isOnScreen(window: Window, text: string): Promise<boolean> {
  const box = (await post(window, text).count()) > 0 ? await post(window, text).boundingBox() : null;
  return box !== null && box.y > 50 && box.y + box.height < 740;
}

export function threadActivity(stage: () => Stage): void {
  let [marta, jonas] = [] as unknown as [UserClient, UserClient];
  let memberCount = 0;

  async function open({ token }: UserClient, path: string, width = 390): Promise<Window> {
    const { system, windows } = stage();
    await system.caughtUp();
    const window = await windows.open({ viewport: { width, height: 800 } });
    await window.logInWithToken(system.urls[0], token);
    await window.goto(system.urls[0] + path);
    return window;
  }

  /** Creates a channel with Marta, Jonas and a new member, who has no other channel. */
  async function createCommittee() {
    const [nina] = await signUp(stage().system.urls[0], `vote_nina${(memberCount += 1)}`);
    const created = await marta.ask('mutation { createChannel(input: { name: "Committee", access: OPEN }) { channel { id } } }');
    const channel: string = created.createChannel.channel.id;
    for (const user of [jonas, nina]) await user.act('joinChannel', `id: "${channel}"`);
    const activity = `{ channel(id: "${channel}") { viewerActivity { unreadThreads { threadId isUnread unreadReplyIds } } } }`;
    return {
      nina,
      channel,
      path: `/channels/${channel}`,
      async postMany(count: number, prefix: string, inReplyTo?: string): Promise<CreatedPost[]> {
        const posts: CreatedPost[] = [];
        for (let at = 0; at < count; at++) posts.push(await jonas.post(`${prefix} ${at}`, inReplyTo ? { inReplyTo } : { channel }));
        return posts;
      },
      async readAll(): Promise<void> {
        await stage().system.caughtUp();
        await nina.act('markChannelRead', `id: "${channel}"`);
      },
      async unreadIds(): Promise<string[]> {
        const threads: { threadId: string; isUnread: boolean; unreadReplyIds: string[] }[] = (await nina.ask(activity)).channel
          .viewerActivity.unreadThreads;
        return threads.flatMap(({ threadId, isUnread, unreadReplyIds }) => (isUnread ? [threadId, ...unreadReplyIds] : unreadReplyIds));
      },
    };
  }

  beforeAll(async () => {
    const [url] = stage().system.urls;
    [marta, jonas] = await signUp(url, 'vote_marta', 'vote_jonas');
    await userClient(url, 'asha', await tokenOf(url, 'asha')).ask('mutation { setChannelCreators(creators: EVERYONE) { __typename } }');
  });

  test('a reply in an old thread shows live in the list and on the page, and leads to the first new reply', async () => {
    const { nina, channel, path, postMany, readAll, unreadIds } = await createCommittee();
    const budget = await marta.post('The budget', { channel });
    const opinions = await postMany(55, 'Opinion', budget.id);
    await postMany(22, 'Notice');
    await readAll();
    const [phone, desktop] = [await open(nina, path), await open(nina, '/channels', 1280)];
    await Promise.all([post(phone, 'Notice 21').waitFor(), desktop.getByRole('heading', { name: 'Your channels' }).waitFor()]);

    const vote = await marta.post('We vote tonight', { inReplyTo: opinions[53]!.id });
    await jonas.post('Yes', { inReplyTo: vote.id });
    await desktop.locator('.channel-list').getByText('2 new replies The budget').waitFor();
    await link(desktop, 'Committee 1 unread').waitFor();
    await link(phone, 'Channels 1 unread').waitFor();
    await link(phone, '2 new replies The budget').waitFor();
    for (const window of [phone, desktop]) expect(await axeViolations(window, 'main')).toEqual([]);

    await link(phone, '2 new replies The budget').click();
    await expect.poll(() => isOnScreen(phone, 'We vote tonight'), pollOptions).toBe(true);
    await expect.poll(unreadIds, pollOptions).toEqual([]);
    await link(desktop, 'Channels').waitFor();
    expect(await marked(phone)).toEqual(['We vote tonight', 'Yes']);
    expect(await phone.locator('.thread-size').textContent()).toBe('57 replies in this thread 2 new replies');
    expect(await axeViolations(phone, '[data-line]:has(.new-mark)')).toEqual([]);
    await phone.goBack();
    await post(phone, 'Notice 21').waitFor();
    expect([await phone.locator('.older-news').count(), phone.complaints, desktop.complaints]).toEqual([0, [], []]);
  });

  test('Home and the channel count replies at every depth, also as they arrive', async () => {
    const { nina, channel, path } = await createCommittee();
    const first = await marta.post('The trip', { channel });
    const second = await jonas.post('By train', { inReplyTo: first.id });
    const third = await marta.post('Which one?', { inReplyTo: second.id });
    const windows = [await open(nina, '/'), await open(nina, path)];
    for (const window of windows) await post(window, 'The trip').getByRole('button', { name: 'Reply, 2' }).waitFor();
    await jonas.post('The early one', { inReplyTo: third.id });
    for (const window of windows) await post(window, 'The trip').getByRole('button', { name: 'Reply, 3' }).waitFor();
  });

  test('a post has the same reply count in lists and on the pages of its thread, which also name the size of the thread', async () => {
    const { nina, channel } = await createCommittee();
    for (const [text, audience, count] of [
      ['The regatta', {}, 1],
      ['The budget', { channel }, 2],
    ] as const) {
      const first = await marta.post(text, audience);
      const second = await jonas.post('When?', { inReplyTo: first.id });
      await marta.post('In May', { inReplyTo: second.id });
      const window = await open(nina, `/@${marta.handle}`);
      const counted = window.locator(`[data-post="${first.id}"]`).getByRole('button', { name: `Reply, ${count}`, exact: true });
      await counted.waitFor();
      for (const { id, url } of [first, second]) {
        await window.follow(url);
        await window.locator(`.focal[data-post="${id}"]`).waitFor();
        await window.getByText('2 replies in this thread').waitFor();
        await counted.waitFor();
      }
    }
  });

  test('a thread opens at its first new reply, although the server does not know yet that its first post was read', async () => {
    const { nina, channel, path, postMany, unreadIds } = await createCommittee();
    const first = await marta.post('The trip', { channel });
    const [route] = await postMany(12, 'Route', first.id);
    const window = await open(nina, '/channels');
    const isMark = (request: Request) => request.postData()?.includes('markPostsRead') ?? false;
    const held: Route[] = [];
    await window.route('**/graphql', (each) => (isMark(each.request()) ? void held.push(each) : each.fallback()));
    await window.goto(stage().system.urls[0] + path);
    await expect.poll(() => held.length, pollOptions).toBe(1);
    await link(window, '12 new replies').click();
    await expect.poll(() => isOnScreen(window, 'Route 3'), pollOptions).toBe(true);
    await expect.poll(() => held.length, pollOptions).toBeGreaterThan(1);
    for (const each of held) await each.fallback();
    await expect.poll(unreadIds, pollOptions).not.toContain(route!.id);
    expect(await unreadIds()).not.toContain(first.id);
  });

  test('a channel marks only the posts on screen, in one call, and then lists those that were not reached', async () => {
    const { nina, path, postMany, unreadIds } = await createCommittee();
    const notices = await postMany(12, 'Notice');
    const window = await open(nina, '/channels');
    const calls: string[] = [];
    window.on('request', (request) => void (request.postData()?.includes('markPostsRead') && calls.push(request.url())));
    await window.getByRole('link', { name: /^Committee.*unread/ }).click();
    await expect.poll(unreadIds, pollOptions).not.toContain(notices[11]!.id);
    expect(await unreadIds()).toEqual(expect.arrayContaining(notices.slice(0, 6).map(({ id }) => id)));
    expect([calls.length, (await marked(window)).length]).toEqual([1, 12]);

    const later = await open(nina, path);
    await later
      .getByRole('link', { name: /^New post Notice/ })
      .first()
      .waitFor();
    expect(await later.locator('.older-news li').count()).toBe(3);
    await later.getByRole('button', { name: /more unread threads/ }).click();
    await link(later, 'New post Notice 0').waitFor();
    await post(window, 'Notice 0').scrollIntoViewIfNeeded();
    await expect.poll(unreadIds, pollOptions).not.toContain(notices[0]!.id);
  });

  test('a thread marks only the replies on screen, and the page of one reply leads to the others', async () => {
    const { nina, channel, postMany, unreadIds } = await createCommittee();
    const first = await marta.post('The menu', { channel });
    const dishes = await postMany(12, 'Dish', first.id);
    const window = await open(nina, pathOf(dishes[11]!));
    await expect.poll(unreadIds, pollOptions).not.toContain(dishes[11]!.id);
    await window.getByText('12 replies in this thread 11 new replies').waitFor();
    await link(window, 'Show the whole thread').click();
    await expect.poll(unreadIds, pollOptions).not.toContain(dishes[0]!.id);
    expect(await unreadIds()).toContain(dishes[10]!.id);
  });

  test('Home marks only the post that is opened, even if the connection is lost, and one button clears the rest', async () => {
    const { nina, postMany, unreadIds } = await createCommittee();
    const [older, newer] = await postMany(2, 'Notice');
    const window = await open(nina, '/');
    await post(window, 'Notice 0').scrollIntoViewIfNeeded();
    await window.route('**/graphql', (route) => (route.request().postData()?.includes('markPostsRead') ? route.abort() : route.fallback()));
    const failure = window.waitForEvent('requestfailed', (request) => request.postData()?.includes('markPostsRead') ?? false);
    await window.getByText('Notice 1').click();
    await failure;
    expect(await unreadIds()).toEqual([newer!.id, older!.id]);
    await window.unrouteAll();
    await window.evaluate(`dispatchEvent(new Event('online'))`);
    await expect.poll(unreadIds, pollOptions).toEqual([older!.id]);

    await link(window, 'Channels 1 unread').click();
    await button(window, 'Mark all as read').click();
    await link(window, 'Channels').waitFor();
    expect([await unreadIds(), await button(window, 'Mark all as read').count()]).toEqual([[], 0]);
  });

  test('nothing on a channel’s page jumps when its unread threads arrive after its posts', async () => {
    const { nina, channel, path, postMany, readAll } = await createCommittee();
    const threads = await postMany(6, 'Topic');
    await readAll();
    for (const { id } of threads) await marta.post('Agreed', { inReplyTo: id });
    await marta.post('The newest', { channel });
    const window = await open(nina, '/channels');
    await window.addInitScript(`globalThis.shift = 0;
      new PerformanceObserver((list) => list.getEntries().forEach(({ value }) => (shift += value))).observe({ type: 'layout-shift' })`);
    await addLatency(window, /\/graphql/, (body) => (body.includes('unreadThreads') ? 600 : 50));
    await window.goto(stage().system.urls[0] + path);
    await window.locator('.older-news').waitFor();
    expect(await isOnScreen(window, 'The newest')).toBe(true);
    expect(
      await window.evaluate('new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(() => resolve(shift))))'),
    ).toBeLessThan(0.05);
  });

  test('fifty replies make one notification, also as they arrive, and reading them on another device clears the badge', async () => {
    const { nina, channel, postMany } = await createCommittee();
    const first = await nina.post('Shall we move?', { channel });
    const [phone, desktop] = [await open(nina, '/notifications'), await open(nina, '/channels', 1280)];
    await phone.getByText('Nothing here yet').waitFor();
    const entries = phone.locator('.notification-row');
    await postMany(50, 'Vote', first.id);
    await entries.filter({ hasText: 'Vote 49' }).getByText('50 new replies').waitFor();
    expect([await entries.count(), await axeViolations(phone, 'main')]).toEqual([1, []]);
    await link(desktop, 'Notifications').waitFor();
    await phone.getByRole('link', { name: 'replied in a thread that you follow' }).click();
    await post(phone, 'Vote 0').waitFor();

    await link(phone, 'Home').click();
    const [, , last] = await postMany(3, 'Late vote', first.id);
    await stage().system.caughtUp();
    await desktop.getByText('Late vote 2').waitFor();
    for (const window of [phone, desktop]) await link(window, 'Notifications 1 unread').waitFor();
    await phone.follow(last!.url);
    // The badge is also polled, but only every 30 seconds.
    await link(desktop, 'Notifications').waitFor({ timeout: 10_000 });
  });

  test('a notification unfollows its thread in one step, and Mentions still gets each reply to the viewer', async () => {
    const { nina, channel } = await createCommittee();
    const first = await nina.post('Shall we stay?', { channel });
    await jonas.post('Perhaps', { inReplyTo: first.id });
    const window = await open(nina, '/notifications');
    await button(window, 'Mentions').click();
    await post(window, 'Perhaps').waitFor();
    await marta.post('Certainly', { inReplyTo: first.id });
    await post(window, 'Certainly').waitFor();
    await button(window, 'All').click();
    await window.getByText('Shall we stay?').waitFor();
    await button(window, 'Unfollow thread').click();
    await button(window, 'Follow thread').waitFor();
    expect(await nina.ask(`{ post(id: "${first.id}") { viewerFollowsThread } }`)).toEqual({ post: { viewerFollowsThread: false } });
  });

  test('a series of posts is one notification, which leads to the channel, where a reply says whom it notifies', async () => {
    const { nina, channel, postMany } = await createCommittee();
    await nina.act('setChannelOptions', `id: "${channel}" notify: true`);
    await postMany(5, 'Point');
    const window = await open(nina, '/notifications');
    await link(window, '5 new posts').waitFor();
    expect(await window.locator('.notification-post').allInnerTexts()).toEqual(['Point 4']);
    await link(window, '5 new posts').click();
    await post(window, 'Point 4').waitFor();
    await post(window, 'Point 4').getByRole('button', { name: 'Reply' }).click();
    await window.getByText('Notifies those who follow this thread.').waitFor();
  });

  test('a thread outside channels can be followed, which marks its new replies, and muting is offered after unfollowing', async () => {
    const { nina } = await createCommittee();
    const first = await marta.post('Who has a ladder?');
    await nina.post('Not me', { inReplyTo: first.id });
    const window = await open(nina, pathOf(first));
    await button(window, 'Mute thread').click();
    await button(window, 'Unmute thread').waitFor();
    await button(window, 'Follow thread').click();
    await button(window, 'Unfollow thread').waitFor();
    expect(await window.locator('.thread-bar button').allInnerTexts()).toEqual(['Unfollow thread']);
    await jonas.post('I have one', { inReplyTo: first.id });
    await window.getByText('2 replies in this thread 1 new reply').waitFor();
    expect(await marked(window)).toEqual(['I have one']);
    await button(window, 'Unfollow thread').click();
    await button(window, 'Mute thread').waitFor();
    expect(await nina.ask(`{ post(id: "${first.id}") { viewerFollowsThread } }`)).toEqual({ post: { viewerFollowsThread: false } });
  });
}

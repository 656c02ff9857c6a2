import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { findBrowser } from '../support/browser.ts';
import { useModeratedSite, type Member } from '../support/moderated-site.ts';
import { axeViolations, openWindows, type Window, type Windows } from '../support/windows.ts';

const posts = (window: Window) => window.locator('[role=feed] article');
const post = (window: Window, text: string) => posts(window).filter({ hasText: text });
const texts = (window: Window) => posts(window).locator('.post-text').allInnerTexts();
const button = (window: Window, name: string) => window.getByRole('button', { name, exact: true });

/** Counts the requests that rank a feed, as opposed to those for a later page. */
function countRankings(window: Window): () => number {
  let count = 0;
  window.on('request', (request) => void (count += Number(/feed\(name.*"after":null/.test(request.postData() ?? ''))));
  return () => count;
}

describe.skipIf((await findBrowser()) === undefined)('ranked feeds on the website (skipped without Chromium)', () => {
  const { site, join } = useModeratedSite({ rates: 'off' });
  let windows: Windows, ada: Member, ben: Member, cleo: Member, dan: Member;

  beforeAll(async () => {
    [windows, ada, ben, cleo, dan] = await Promise.all([openWindows(), join('ada'), join('ben'), join('cleo'), join('dan')]);
    for (let number = 0; number < 12; number += 1) {
      const author = await join();
      for (const text of ['Morning', 'Evening']) await author.post(`${text} walk ${number}`);
    }
    const [liked, reposted, popular] = [await ben.post('A heron'), await cleo.post('An otter'), await dan.post('A kingfisher')];
    await ada.act('like', `id: "${liked.id}"`);
    await ada.act('repost', `id: "${reposted.id}"`);
    for (const fan of [site.root, site.mod, site.mod2]) await fan.act('like', `id: "${popular.id}"`);
  });
  afterEach(() => windows.vacate());
  afterAll(() => windows?.close());

  async function open(user: Member | undefined, path: string, options = {}): Promise<Window> {
    await site.system.caughtUp();
    const window = await windows.open({ viewport: { width: 390, height: 800 }, ...options });
    if (user) await window.logInWithToken(site.system.urls[0], user.token);
    await window.goto(site.system.urls[0] + path);
    return window;
  }

  describe('For you', () => {
    test('a newcomer gets there from an empty Home, and follows an author by keyboard', async () => {
      const newcomer = await join();
      const window = await open(newcomer, '/');
      await window.getByRole('link', { name: 'Discover posts and people' }).click();
      await post(window, 'A kingfisher').getByText('Popular').waitFor();
      await post(window, 'walk').first().getByText('Recent').waitFor();
      expect(await axeViolations(window, 'main')).toEqual([]);
      const follow = post(window, 'A kingfisher').locator('.follow');
      await follow.press('Enter');
      await expect.poll(async () => (await newcomer.ask('{ user(handle: "dan") { viewerFollows } }')).user.viewerFollows).toBe(true);
      expect([await follow.innerText(), new URL(window.url()).pathname, window.complaints]).toEqual(['Following', '/explore', []]);
    });

    test('a visitor gets there from the front page, and is asked to sign up before following', async () => {
      const window = await open(undefined, '/');
      await window.getByRole('link', { name: 'Explore' }).click();
      await post(window, 'A kingfisher').locator('.follow').click();
      await window.waitForURL('**/join');
    });

    test('has Follow buttons for a finger, and the New post button covers none here, in Members or on an empty Home', async () => {
      const window = await open(await join(), '/explore');
      const follow = post(window, 'A kingfisher').locator('.follow');
      const { x, y, width, height } = (await follow.boundingBox())!;
      for (const offset of [-21, 21])
        expect(await window.evaluate(`document.elementFromPoint(${x + width / 2}, ${y + height / 2 + offset}).innerText`)).toBe('Follow');
      for (const [path, content] of Object.entries({ explore: '.post', members: '.user-row', '': '.empty' })) {
        await window.follow(`${site.system.urls[0]}/${path}`);
        await window.locator(`main ${content} .follow`).first().waitFor();
        expect(await button(window, 'New post').isVisible(), path).toBe(false);
      }
      await window.follow(`${site.system.urls[0]}/everyone`);
      await button(window, 'New post').waitFor();
    });

    test('Community reopens on the tab that the reader left', async () => {
      const window = await open(await join(), '/everyone');
      const chosen = () => window.locator('main :is(.tabs, .feed-bar) [aria-pressed=true]').allInnerTexts();
      for (const [name, tabs] of Object.entries({
        Explore: ['Explore', 'For you'],
        Trending: ['Explore', 'Trending'],
        Members: ['Members'],
      })) {
        await button(window, name).click();
        await window.getByRole('link', { name: 'Messages' }).click();
        await window.locator('.inbox-tabs').waitFor();
        await window.getByRole('link', { name: 'Community' }).click();
        await expect.poll(chosen).toEqual(tabs);
      }
      await button(window, 'Explore').click();
      await expect.poll(chosen).toEqual(['Explore', 'Trending']);
    });

    test('names who liked or reposted a post, and applies mutes, blocks, likes and deletions at once', async () => {
      const reader = await join();
      await reader.act('follow', 'handle: "ada"');
      const own = await ada.post('My first swift');
      const window = await open(reader, '/explore');
      await post(window, 'A heron').getByRole('link', { name: 'Liked by ada' }).waitFor();
      await post(window, 'An otter').getByRole('link', { name: 'Reposted by ada' }).waitFor();
      expect(await post(window, 'swift').locator('.follow, .post-reason').count()).toBe(0);

      for (const [text, action] of [
        ['A heron', 'Mute'],
        ['An otter', 'Block'],
      ] as const) {
        await post(window, text).getByRole('button', { name: /^More/ }).click();
        await window.getByRole('menuitem', { name: new RegExp(`^${action} @`) }).click();
        if (action === 'Block') await window.getByRole('dialog').getByRole('button', { name: action, exact: true }).click();
        await post(window, text).waitFor({ state: 'detached' });
      }
      await dan.act('like', `id: "${own.id}"`);
      await expect.poll(() => post(window, 'swift').locator('.heart').innerText(), { timeout: 10_000 }).toBe('1');
      await ada.act('deletePost', `id: "${own.id}"`);
      await post(window, 'swift').waitFor({ state: 'detached' });
      expect(window.complaints).toEqual([]);
    });

    test('keeps its order and scroll position until the reader refreshes it', async () => {
      const window = await open(await join(), '/everyone', { viewport: { width: 1280, height: 800 } });
      const rankings = countRankings(window);
      await button(window, 'Explore').click();
      await window.locator('.ranked-reason').first().waitFor();
      const opened = post(window, (await texts(window))[9]!).first();
      await opened.scrollIntoViewIfNeeded();
      const top = async () => Math.round((await opened.boundingBox())!.y);
      const before = await top();
      const { id } = await ben.post('A late bittern');
      for (const fan of [ada, cleo, dan, site.root]) await fan.act('like', `id: "${id}"`);

      await opened.locator('.post-text').click();
      await window.locator('.focal').waitFor();
      await window.goBack();
      await expect.poll(top).toBe(before);
      for (const name of ['Trending', 'For you', 'Members', 'Explore']) await button(window, name).click();
      await window.locator('.ranked-reason').first().waitFor();
      expect([rankings(), await post(window, 'bittern').count()]).toEqual([1, 0]);

      await button(window, 'Refresh').click();
      await window.getByText('The list is up to date.').waitFor();
      await post(window, 'bittern').waitFor();
      await button(window, 'For you').click();
      await expect.poll(rankings).toBe(3);
    });

    test('keeps the loaded posts when the ranking expires, and offers a new one', async () => {
      const window = await open(await join(), '/search');
      await window.route('**/graphql', (route) =>
        /feed\(name.*"after":"/.test(route.request().postData() ?? '')
          ? route.fulfill({ json: { errors: [{ message: 'Too old', extensions: { code: 'CURSOR_TOO_OLD' } }] } })
          : route.continue(),
      );
      await window.getByRole('link', { name: 'Discover posts and people' }).click();
      await posts(window).last().scrollIntoViewIfNeeded();
      await window.getByText('This list has been open for a while.').waitFor();
      expect([await posts(window).count(), await window.getByText('Too old').count()]).toEqual([20, 0]);

      await window.unrouteAll();
      await window.locator('.list-end').getByRole('button', { name: 'Refresh' }).press('Enter');
      await posts(window).first().and(window.locator(':focus')).waitFor();
      expect(await window.evaluate('scrollY')).toBe(0);
      await posts(window).last().scrollIntoViewIfNeeded();
      await window.getByText('A kingfisher').waitFor({ state: 'attached' });
      await expect.poll(() => posts(window).count()).toBeGreaterThan(20);
    });
  });

  describe('Top in a channel', () => {
    let channel: string;
    beforeAll(async () => {
      const created = await site.root.ask('mutation { createChannel(input: { name: "Pond", access: OPEN }) { channel { id } } }');
      channel = created.createChannel.channel.id;
      for (const member of [ada, ben, cleo]) await member.act('joinChannel', `id: "${channel}"`);
    });

    test('explains an empty list, ranks the threads, and has its period in the URL', async () => {
      const [newts, frogs] = [await ada.post('Newts', { channel }), await ada.post('Frogs', { channel })];
      await ada.post('Weeds', { channel });
      const window = await open(ben, `/channels/${channel}`);
      const query = () => new URL(window.url()).search;
      await button(window, 'Top').press('Enter');
      await window.getByText('No top posts in the past 7 days').waitFor();
      expect([query(), await window.locator(':focus').innerText()]).toEqual(['?top=week', 'Top']);
      await button(window, 'Show the past month').click();
      await window.getByText('No top posts in the past 30 days').waitFor();

      for (const fan of [ben, cleo]) await fan.act('like', `id: "${newts.id}"`);
      await cleo.act('like', `id: "${frogs.id}"`);
      await button(window, 'Top').click();
      await expect.poll(() => texts(window)).toEqual(['Newts', 'Frogs']);
      expect(await axeViolations(window, 'main')).toEqual([]);

      await button(window, 'Day').click();
      await window.reload();
      await post(window, 'Frogs').locator('.post-text').click();
      await window.locator('.focal').waitFor();
      await window.goBack();
      await expect.poll(() => texts(window)).toEqual(['Newts', 'Frogs']);
      expect([query(), await window.locator('main :is(.tabs, .feed-bar) [aria-pressed=true]').allInnerTexts()]).toEqual([
        '?top=day',
        ['Top', 'Day'],
      ]);
      await button(window, 'Posts').click();
      await expect.poll(() => texts(window)).toEqual(['Weeds', 'Frogs', 'Newts']);
      expect([query(), window.complaints]).toEqual(['', []]);
    });

    test.each(['de', 'es', 'fr', 'ja', 'ar'])('in %s, the tabs fit a small phone, and an unknown period is ignored', async (locale) => {
      const window = await open(undefined, `/channels/${channel}?top=century`, { viewport: { width: 360, height: 800 }, locale });
      await window.locator('.feed-bar button:nth-child(2)[aria-pressed=true]').waitFor();
      const overflowing = await window.evaluate(`[...document.querySelectorAll('html, .tabs, .tabs button, .feed-bar')]
        .filter((each) => each.scrollWidth > each.clientWidth).map((each) => each.innerText)`);
      expect(overflowing).toEqual([]);
    });
  });
});

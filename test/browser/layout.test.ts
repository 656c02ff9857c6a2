import type { Request } from 'playwright-core';
import sharp from 'sharp';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { findBrowser } from '../support/browser.ts';
import { ffmpeg, ffmpegMissing, generateClip, pattern, tone } from '../support/clips.ts';
import { formOf, upload } from '../support/images.ts';
import { startLinkedSite } from '../support/linked-site.ts';
import { useModeratedSite, type Member } from '../support/moderated-site.ts';
import { startPathProxy } from '../support/path-proxy.ts';
import { addLatency } from '../support/slow-network.ts';
import { startSmtpServer } from '../support/smtp-server.ts';
import { eventually } from '../support/wait-for.ts';
import { axeViolations, openWindows, type Window, type Windows } from '../support/windows.ts';

const [news, smtp, proxy] = await Promise.all([startLinkedSite(), startSmtpServer(), startPathProxy('/club')]);
const { url } = proxy;
afterAll(() => Promise.all([news.close(), smtp.stop(), proxy.close()]));

const siteName = 'Hill Road Allotment Society';
const [phone, desktop] = [390, 1280];

const navigation = (window: Window) => window.getByRole('navigation', { name: 'Main' });
const isCutOff = (window: Window, selector: string) =>
  window.evaluate(`[...document.querySelectorAll('${selector}')].some((each) =>
    each.scrollWidth > each.clientWidth || each.scrollHeight > each.clientHeight + 2 || each.clientWidth < 10)`);

describe.skipIf(ffmpegMissing || (await findBrowser()) === undefined)('the layout (skipped without Chromium and ffmpeg)', () => {
  const { site, join } = useModeratedSite({ ...smtp.settings, publicUrl: url, ffmpeg, previewOrigins: news.origin });
  let windows: Windows, ada: Member, ben: Member, questionUrl: string;

  beforeAll(async () => {
    proxy.forwardTo(site.system.urls[0]);
    [windows, ada, ben] = await Promise.all([openWindows(), join('ada'), join('ben')]);
    await site.root.ask('mutation { setLinkPreviews(enabled: true) { userErrors { code } } }');
    await site.root.act('describeSite', `name: "${siteName}" description: "" rules: [] contact: "" privacy: "" language: "en" version: 0`);
    const wide = await sharp({ create: { width: 900, height: 300, channels: 3, background: 'green' } })
      .png()
      .toBuffer();
    for (const [purpose, mutation] of Object.entries({ logo: 'setSiteLogo', cover: 'setSiteCover' })) {
      const { id } = await upload(url, site.root.token, formOf(wide, { purpose }));
      await site.root.ask(`mutation { ${mutation}(mediaId: "${id}") { userErrors { code } } }`);
    }
    await site.root.act('publishAnnouncement', 'text: "The water is off until March. Please bring your own cans."');
    for (const handle of ['ben', 'root', 'mod', 'mod2']) await ada.act('follow', `handle: "${handle}"`);
    const question = await ada.post('Who has a spare #wheelbarrow?');
    questionUrl = question.url;
    await ben.act('like', `id: "${question.id}"`);
    await ben.post('Take my #wheelbarrow', { inReplyTo: question.id });
    const hidden = await ada.post('The butler did it', { contentWarning: 'Spoiler' });
    await ben.post('I knew it', { inReplyTo: hidden.id });
    const clip = async (extension: string, options: string) => [
      { id: (await upload(url, ben.token, formOf(await generateClip(extension, options)))).id },
    ];
    const video = await ben.post('The fox again', { media: await clip('mp4', pattern('320x180')) });
    await ben.act('repost', `id: "${(await site.mod.post('Kale', { media: [{ id: (await site.mod.upload()).id }] })).id}"`);
    const linked = await ben.post(`${news.origin}/pruning`);
    await ben.post('A blackbird', { media: await clip('ogg', tone(20)) });
    await ben.post('Look at this', { quote: video.id });
    await ben.post('When shall we dig?', { poll: { options: ['Saturday', 'Sunday'], seconds: 86_400 } });
    await eventually(
      async () => (await ben.ask(`{ post(id: "${linked.id}") { linkPreview { url } } }`)).post.linkPreview !== null,
      'the link has a preview',
    );
    await site.system.caughtUp();
  });
  afterEach(() => windows.vacate());
  afterAll(() => windows?.close());

  async function open(user: Member, path: string, width: number, locale = 'en') {
    const window = await windows.open({ viewport: { width, height: 844 }, locale });
    await window.logInWithToken(url, user.token);
    await window.goto(url + path);
    return window;
  }

  // The first screen has the notices, and a tall one has every kind of post as well.
  test.each([844, 2_400])('nothing on Home jumps when scripts and responses are late, at a height of %i', async (height) => {
    const window = await windows.open({ viewport: { width: phone, height } });
    await window.logInWithToken(url, ada.token);
    await window.addInitScript(`globalThis.shift = 0;
      new PerformanceObserver((list) => list.getEntries().forEach(({ value }) => (shift += value))).observe({ type: 'layout-shift' })`);
    // The posts arrive first, which is the worst order.
    await addLatency(window, /\/(assets\/|graphql|media\/)/, (body) => (body.includes('homeTimeline') ? 100 : 600));
    await window.goto(`${url}/`);
    const parts = ['.announcement', 'main textarea', '.poll', '.quote', '.link-card', 'video', 'audio', '.address-prompt'];
    for (const part of parts) await window.locator(part).first().waitFor({ state: 'attached' });
    const shift = await window.evaluate<number>(
      'new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(() => resolve(shift))))',
    );
    expect(shift).toBeLessThan(0.05);
  });

  test('Home shows its posts even if the announcements never arrive', async () => {
    const window = await windows.open();
    await window.logInWithToken(url, ada.token);
    // The subscription would deliver them too.
    await window.addInitScript('globalThis.WebSocket = class extends EventTarget { close() {} }');
    const asksForThem = (request: Request) => request.postData()?.includes('{announcements(') ?? false;
    await window.route('**/graphql', (route) => (asksForThem(route.request()) ? undefined : route.continue()));
    await window.clock.install();
    await Promise.all([window.waitForRequest(asksForThem), window.goto(`${url}/`)]);
    await window.locator('main textarea').waitFor();
    const post = window.getByText('When shall we dig?');
    expect(await post.isVisible()).toBe(false);
    await window.clock.runFor(10_000);
    await post.waitFor();
  });

  test('a phone has five labeled items, and More leads to the other pages', async () => {
    const window = await open(site.root, '/', phone);
    await navigation(window).waitFor();
    expect(await window.locator('.rail-link > span').allInnerTexts()).toEqual(['Home', 'Community', 'Notifications', 'Messages', 'More']);
    await window.getByRole('link', { name: 'Search' }).click();
    await navigation(window).getByRole('button', { name: 'More' }).click();
    const more = window.getByRole('dialog', { name: 'More' });
    expect(await more.getByRole('link').allInnerTexts()).toEqual(
      expect.arrayContaining(['Profile', 'Channels', 'Bookmarks', 'Likes', 'Lists', 'Scheduled posts', 'Moderation', 'Settings']),
    );
    expect(await axeViolations(window, 'dialog[open]')).toEqual([]);
    await more.getByRole('link', { name: 'Settings' }).click();
    await window.getByRole('heading', { name: 'Settings' }).waitFor();
    expect([await more.count(), window.complaints]).toEqual([0, []]);
  });

  test.each(['de', 'es', 'fr', 'ja', 'ar'])('in %s, the labels fit a small phone', async (locale) => {
    const window = await open(ada, '/messages', 360, locale);
    await window.locator('.inbox-tabs').waitFor();
    expect(await isCutOff(window, '.rail, .rail-link > span, .head, .brand span')).toBe(false);
  });

  test('no page is both in the navigation and a tab', async () => {
    const window = await open(site.root, '/members', desktop);
    const tabs = window.getByRole('group', { name: 'Community' });
    await tabs.waitFor();
    const items = await window.locator('.rail-link > span').allInnerTexts();
    expect(items).toHaveLength(8);
    expect((await tabs.getByRole('button').allInnerTexts()).filter((tab) => items.includes(tab))).toEqual([]);
    expect(await navigation(window).locator('[aria-current=page]').innerText()).toBe('Community');
    expect(await window.locator('h1').innerText()).toBe('Community');
    await expect.poll(() => window.title()).toContain('Members');
  });

  test.each([phone, desktop])("the main screens show the site's whole name and a wide logo at %i px", async (width) => {
    const window = await open(ada, '/', width);
    for (const [path, heading] of Object.entries({
      '': 'Home',
      everyone: 'Community',
      notifications: 'Notifications',
      messages: 'Messages',
    })) {
      await window.follow(`${url}/${path}`);
      await window.getByRole('heading', { name: heading, exact: true }).waitFor();
      expect(await window.locator('.brand').innerText()).toBe(siteName);
      await expect.poll(async () => (await window.locator('.brand img').boundingBox())?.width).toBeGreaterThan(80);
      expect(await isCutOff(window, '.head, .brand span')).toBe(false);
    }
  });

  test('the right column shows the cover, trends and new members to someone who follows everyone', async () => {
    const column = (await open(ada, '/', desktop)).getByRole('complementary');
    await column.locator('img[src*="/cover/"]').waitFor();
    await column.getByRole('link', { name: '#wheelbarrow' }).waitFor();
    expect((await column.locator('.new-members a').allInnerTexts()).toSorted()).toEqual(['ben', 'mod', 'mod2', 'root']);
  });

  test("the media tab of a profile has only the user's own attachments", async () => {
    const window = await open(ada, '/@ben', phone);
    await window.getByText('Kale').waitFor();
    await window.getByRole('button', { name: 'Media' }).click();
    await expect.poll(() => window.locator('.post-text').allInnerTexts()).toEqual(['A blackbird', 'The fox again']);
  });

  test('audio has a slim player that seeks, plays and pauses without opening the post', async () => {
    const window = await open(ada, '/@ben', phone);
    const player = window.locator('.audio');
    await player.getByRole('slider').click();
    expect((await player.boundingBox())!.height).toBeLessThan(60);
    await player.getByRole('button', { name: 'Play audio 0:20' }).click();
    await player.getByText(/0:1[1-9]/).waitFor();
    await player.getByRole('button', { name: 'Pause' }).click();
    expect([await window.evaluate(`document.querySelector('audio').paused`), window.url()]).toEqual([true, `${url}/@ben`]);
    expect(await axeViolations(window, '.audio')).toEqual([]);
  });

  test('a quoted video has a play mark, and likes have their number', async () => {
    const window = await open(ada, '/@ben', phone);
    await window.locator('.quote').getByRole('img', { name: 'Video' }).waitFor();
    await window.follow(questionUrl);
    await window.getByRole('button', { name: '1 like', exact: true }).waitFor();
  });

  test('a reply in Notifications names the post that it answers, and respects its content warning', async () => {
    const window = await open(ada, '/notifications', phone);
    await window.getByRole('link', { name: 'Replying to ada · Who has a spare #wheelbarrow?' }).waitFor();
    await window.getByRole('link', { name: 'Replying to ada · Spoiler' }).waitFor();
  });

  test('messages in a group have avatars', async () => {
    await ben.act('sendMessage', 'to: ["ada", "root"] text: "Shall we meet?"');
    const window = await open(ada, '/messages', phone);
    await window.getByText('Shall we meet?').click();
    await window.locator('.bubble-sender .avatar').waitFor();
  });
});

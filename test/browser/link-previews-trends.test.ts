import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { findBrowser } from '../support/browser.ts';
import { html, startLinkedSite } from '../support/linked-site.ts';
import { useModeratedSite, type Member } from '../support/moderated-site.ts';
import { axeViolations, openWindows } from '../support/windows.ts';

const news = await startLinkedSite();
afterAll(() => news.close());

describe.skipIf((await findBrowser()) === undefined)('link previews and trends on a phone (skipped without Chromium)', () => {
  const { site, join, decide } = useModeratedSite({ previewOrigins: news.origin });
  let windows: Awaited<ReturnType<typeof openWindows>>;
  beforeAll(async () => {
    windows = await openWindows();
    await site.root.ask('mutation { setLinkPreviews(enabled: true) { userErrors { code } } }');
  });
  afterAll(() => windows?.close());

  async function open(user: Member, path: string) {
    const window = await windows.open({ viewport: { width: 390, height: 800 } });
    await window.logInWithToken(site.system.urls[0], user.token);
    await window.goto(site.system.urls[0] + path);
    return window;
  }

  test('a card appears on a new post without a reload, and shows markup as text', async () => {
    const window = await open(await join(), '/');
    const title = `<img src=x> ${'long'.repeat(30)}`;
    const url = news.serve('/story', (request, response) => {
      void window
        .locator('article[data-post]')
        .waitFor()
        .then(() => html(`<title>${title}</title>`)(request, response));
    });
    await window.locator('main textarea').fill(url);
    await window.keyboard.press('Control+Enter');
    expect(await window.locator('.link-card b').textContent()).toBe(title);
    expect(await window.locator('.link-card').getAttribute('href')).toBe(url);
    expect(await window.evaluate('document.documentElement.scrollWidth')).toBeLessThanOrEqual(390);

    await window.locator('article[data-post]').getByRole('button', { name: /^More/ }).click();
    await window.getByRole('menuitem', { name: 'Remove link preview' }).click();
    await window.getByRole('dialog').getByRole('button', { name: 'Remove link preview' }).click();
    await window.locator('.link-card').waitFor({ state: 'detached' });
    expect(window.complaints).toEqual([]);
  });

  test.each([
    [{ contentWarning: 'Spoiler' }, '.link-card'],
    [{ sensitive: true }, '.link-card img'],
  ])('%j hides %s', async (options, hidden) => {
    const ann = await join();
    const { id } = await ann.post(`${news.origin}/ending`, options);
    await expect.poll(async () => (await ann.ask(`{ post(id: "${id}") { linkPreview { url } } }`)).post.linkPreview).not.toBeNull();
    const window = await open(ann, '/');
    await window.getByRole('button', { name: 'Show', exact: true }).click();
    await window.locator('.link-card img').waitFor();
    await window.getByRole('button', { name: 'Hide', exact: true }).click();
    await window.locator(hidden).waitFor({ state: 'detached' });
  });

  test('the reporter hears that their report was reviewed', async () => {
    const [ann, ben] = [await join(), await join()];
    const about = `postId: "${(await ben.post('Spam')).id}"`;
    await ann.act('report', `${about} reason: "Spam"`);
    const window = await open(ann, '/');
    expect(await decide(site.mod, ben, 'DELETE', about)).toBe('ok');
    await window.getByRole('link', { name: 'Your report was reviewed' }).waitFor();
  });

  test('a moderator finds Explore, removes a hashtag and restores it', async () => {
    const { id } = await site.root.post('#Picnic on Sunday');
    await site.mod2.post('#picnic, yes');
    for (const fan of [site.mod, site.mod2]) await fan.act('like', `id: "${id}"`);
    const window = await open(site.mod, '/everyone');
    const click = (name: string) => window.getByRole('button', { name, exact: true }).click();
    await click('Explore');
    await click('Trending');
    await window.getByText('2 people recently').waitFor();
    await window.getByText('on Sunday').waitFor();
    expect(await axeViolations(window, 'main')).toEqual([]);
    await click('Actions for #Picnic');
    await window.getByRole('menuitem', { name: 'Remove from trends' }).click();
    await window.getByText('Trending hashtags').waitFor({ state: 'detached' });
    await click('Show removed trends');
    await click('Restore');
    await window.getByText('Nothing has been removed.').waitFor();
    expect(window.complaints).toEqual([]);
  });
});

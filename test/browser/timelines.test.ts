import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { findBrowser } from '../support/browser.ts';
import { importerFor } from '../support/imported-history.ts';
import { signUp, type UserClient } from '../support/user-client.ts';
import { startWholeSystem, type WholeSystem } from '../support/whole-system.ts';
import { axeViolations, openWindows, type Window, type Windows } from '../support/windows.ts';

describe.skipIf((await findBrowser()) === undefined)('timelines on the site (skipped without Chromium)', () => {
  let system: WholeSystem;
  let windows: Windows;
  let window: Window;
  let url: string;
  let ada: UserClient, ben: UserClient, cyd: UserClient;

  async function expectPosts(page: Window, texts: readonly string[]): Promise<void> {
    await expect.poll(() => page.locator('article .post-text').allTextContents(), { timeout: 10_000 }).toEqual(texts);
  }
  const button = (name: string) => window.getByRole('button', { name, exact: true });

  beforeAll(async () => {
    [system, windows] = await Promise.all([startWholeSystem(), openWindows()]);
    [url] = system.urls;
    [ada, ben, cyd] = await signUp(url, 'ada', 'ben', 'cyd');
    const question = await ben.post('Question');
    const reply = await cyd.post('Reply', { inReplyTo: question.id });
    const unlisted = await cyd.post('Unlisted', { visibility: 'UNLISTED' });
    await cyd.post('Unrelated', { inReplyTo: unlisted.id, visibility: 'PUBLIC' });
    await ben.post('Thanks', { inReplyTo: reply.id });
    window = await windows.open({ viewport: { width: 1280, height: 800 } });
    await window.logInWithToken(url, ada.token);
  });
  afterAll(async () => {
    await windows?.close();
    await system?.stop();
  });

  test('"Everyone" and the front page group replies below their posts, but show no unlisted one', async () => {
    const visitor = await windows.open({});
    await Promise.all([window.follow(`${url}/everyone`), visitor.goto(url)]);
    for (const page of [window, visitor]) await expectPosts(page, ['Question', 'Reply', 'Thanks', 'Unrelated']);
  });

  test('the reply policy of a list is chosen in its menu', async () => {
    const { list } = (await ada.ask('mutation { createList(input: { title: "Quay" }) { list { id } } }')).createList;
    for (const handle of ['ben', 'cyd']) await ada.act('follow', `handle: "${handle}"`);
    await ada.act('addToList', `id: "${list.id}", handle: "ben"`);
    await system.caughtUp();
    await window.follow(`${url}/lists/${list.id}`);
    await expectPosts(window, ['Question']);
    await button('More options for Quay').click();
    await window.getByRole('menuitem', { name: 'Replies in this list' }).click({ timeout: 10_000 });
    expect(await window.getByLabel('Show replies to').inputValue()).toBe('LIST');
    await window.getByLabel('Show replies to').selectOption('Anyone you follow');
    expect(await axeViolations(window, 'dialog')).toEqual([]);
    await button('Save').click();
    await expectPosts(window, ['Question', 'Reply', 'Thanks']);
  });

  test('the counter counts a link as 23 characters', async () => {
    const text = `${'word '.repeat(94)}https://example.org/${'a'.repeat(120)}`;
    await window.follow(`${url}/`);
    const composer = window.locator('.home-composer');
    await composer.locator('textarea').fill(text);
    await expect.poll(() => composer.locator('.counter bdi').textContent()).toBe('7');
    await composer.getByRole('button', { name: 'Post', exact: true }).click();
    await window.getByRole('feed').getByText('word word').waitFor();
  });

  test('a profile shows imported history below newer posts, with and without JavaScript', async () => {
    const [dan] = await signUp(url, 'dan');
    await dan.post('Written today');
    const years = Array.from({ length: 22 }, (_, at) => String(2021 - at));
    await importerFor(system, 'dan').post('Written 2022', '2022', { history: { parentUnavailable: true } });
    for (const year of years) await importerFor(system, 'dan').post(`Written ${year}`, `${year}-06-01`);

    const first = await (await fetch(`${url}/@dan`)).text();
    const second = await (await fetch(`${url}/${/@dan\?after=[\w-]+/.exec(first)![0]}`)).text();
    expect((first + second).match(/(?<=Written )\w+/g)).toEqual(['today', '2022', ...years]);

    await window.follow(`${url}/@dan`);
    await window.getByText('Written 2021').waitFor();
    expect((await window.locator('article .post-text').allTextContents()).slice(0, 2)).toEqual(['Written today', 'Written 2021']);
    await window.locator('.tabs > *').nth(1).click();
    await window.getByText('Reply to an unavailable post').waitFor({ timeout: 10_000 });
    await window.getByText('Written 2022').click();
    await window.locator('.focal').getByText('Reply to an unavailable post').waitFor();
    expect(window.complaints).toEqual([]);
  });
});

import { beforeAll, expect, test } from 'vitest';
import { gql, register } from '../../support/graphql-client.ts';
import type { WholeSystem } from '../../support/whole-system.ts';
import { axeViolations, type Window, type Windows } from '../../support/windows.ts';
import type { Stage } from './stage.ts';

const pollOptions = { timeout: 20_000 };

export function composing(stage: () => Stage): void {
  let system: WholeSystem;
  let windows: Windows;
  let page: Window;
  let root: { id: string; url: string };
  const tokens: Record<string, string> = {};

  const act = async (handle: string, field: string, input: string, fields = 'position') =>
    (await gql(system.urls[0], `mutation { ${field}(input: { ${input} }) { ${fields} } }`, {}, tokens[handle]))[field];
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const expectCompletions = async (...texts: string[]) =>
    await expect.poll(() => page.locator('.completions bdi:first-of-type').allTextContents(), pollOptions).toEqual(texts);
  async function press(...keys: string[]) {
    for (const key of keys) await page.keyboard.press(key);
  }

  beforeAll(async () => {
    ({ system, windows } = stage());
    for (const handle of ['wren', 'wr_any', 'wr_friend', 'wr_talker']) tokens[handle] = (await register(system.urls[0], handle)).token;
    await act('wren', 'follow', 'handle: "wr_friend"');
    root = (await act('wr_talker', 'createPost', 'text: "Who comes to the #regatta?"', 'post { id url }')).post;
    page = await windows.open({ viewport: { width: 390, height: 800 } });
    await page.logInWithToken(system.urls[0], tokens['wren']);
  });

  test('completes mentions, hashtags and emoji only when a suggestion is selected', async () => {
    await page.goto(root.url);
    await page.getByRole('article').getByRole('button', { name: 'Reply' }).click();
    const field = page.getByRole('dialog').getByRole('textbox');
    await field.fill('@wr');
    await expectCompletions('@wr_talker', '@wr_friend', '@wr_any');
    await press('ArrowDown', 'ArrowDown');
    expect(await axeViolations(page, 'dialog[open]')).toEqual([]);
    await field.dispatchEvent('keydown', { key: 'Enter', isComposing: true });
    expect(await field.inputValue()).toBe('@wr');
    await press('Enter');
    expect(await field.inputValue()).toBe('@wr_friend ');
    await press('Control+z');
    expect(await field.inputValue()).toBe('@wr');

    await field.fill('#rega');
    await expectCompletions('#regatta');
    await press('Escape');
    await expectCompletions();
    await press('t');
    await expectCompletions('#regatta');
    await press('Enter');
    const hasEmoji = () => page.evaluate(`performance.getEntriesByType('resource').some(({ name }) => name.includes('emoji'))`);
    expect(await hasEmoji()).toBe(false);
    await page.keyboard.type(':heart');
    await page.getByRole('option', { name: ':heart:' }).click();
    expect([await field.inputValue(), await hasEmoji()]).toEqual(['#regat\n❤️ ', true]);
    await field.fill('');
  });

  test('splits long text into a thread, and posts it once and in order despite a lost response and a reload', async () => {
    const [one, two] = ['Low tide. '.repeat(30).trim(), 'High tide. '.repeat(25).trim()];
    const long = `${one}\n\n${two}`;
    await page.goto(system.urls[0]);
    await page.getByRole('textbox', { name: 'What’s happening?' }).fill(long);
    expect(await page.locator('.composer mark').textContent()).toBe(long.slice(500));
    await button('Split into a thread').press('Enter');
    await button('Add to thread').click();
    await page.keyboard.type('Ebb.');
    await button('Merge with previous post').last().click();
    await button('Add to thread').click();
    await page.reload();
    await page.getByRole('button', { name: 'Audience' }).click();
    await page.getByRole('radio', { name: 'Followers only' }).check();
    expect(await axeViolations(page, '.composer')).toEqual([]);

    await page.route('**/graphql', async (route) => {
      if (!route.request().postData()?.includes('High tide')) return route.continue();
      await route.fetch();
      return route.abort();
    });
    await Promise.all([
      page.waitForEvent('requestfailed', (request) => /High tide/.test(request.postData() ?? '')),
      button('Post all').click(),
    ]);
    await page.unrouteAll({ behavior: 'wait' });
    await page.reload();
    await page.getByText('Posted.').waitFor();
    const query = '{ viewer { posts(replies: true) { edges { node { text visibility inReplyTo { text } } } } } }';
    expect((await gql(system.urls[0], query, {}, tokens['wren'])).viewer.posts.edges).toEqual([
      { node: { text: 'Ebb.', visibility: 'FOLLOWERS', inReplyTo: { text: two } } },
      { node: { text: two, visibility: 'FOLLOWERS', inReplyTo: { text: one } } },
      { node: { text: one, visibility: 'FOLLOWERS', inReplyTo: null } },
    ]);
  });

  test('lets the author edit the rest of a thread after one of its posts is rejected', async () => {
    await page.getByRole('textbox', { name: 'What’s happening?' }).fill('First');
    // The composer sends nothing that is too long, so the text grows on its way to the server.
    await page.route('**/graphql', (route) =>
      route.continue({ postData: route.request().postData()?.replace('Refused', 'x'.repeat(501)) }),
    );
    for (const text of ['Refused', 'Third']) {
      await button('Add to thread').click();
      await page.keyboard.insertText(text);
    }
    await press('Control+Enter');
    await button('Edit').click();
    await page.unroute('**/graphql');
    await page.getByRole('dialog').getByRole('textbox').first().fill('Second');
    await press('Control+Enter');
    const query = '{ viewer { posts(replies: true, first: 1) { edges { node { text linesAbove { post { text } } } } } } }';
    await expect
      .poll(async () => (await gql(system.urls[0], query, {}, tokens['wren'])).viewer.posts.edges[0].node, pollOptions)
      .toEqual({ text: 'Third', linesAbove: [{ post: { text: 'First' } }, { post: { text: 'Second' } }] });
  });

  test('lists the users who liked and reposted a post', async () => {
    await act('wr_any', 'like', `id: "${root.id}"`);
    await act('wr_friend', 'repost', `id: "${root.id}"`, 'post { id }');
    await page.goto(root.url);
    await button('1 like').press('Enter');
    await page.getByRole('dialog').getByText('@wr_any').waitFor();
    expect(await axeViolations(page, 'dialog[open]')).toEqual([]);
    await press('Escape');
    await button('1 repost').click();
    await page.getByRole('dialog').getByText('@wr_friend').click();
    await page.waitForURL('**/@wr_friend');
  });
}

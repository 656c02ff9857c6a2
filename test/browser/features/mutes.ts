import { beforeAll, expect, test } from 'vitest';
import { gql, register } from '../../support/graphql-client.ts';
import type { WholeSystem } from '../../support/whole-system.ts';
import { axeViolations, openFromMore, type Window, type Windows } from '../../support/windows.ts';
import type { Stage } from './stage.ts';

export function mutes(stage: () => Stage): void {
  let system: WholeSystem;
  let windows: Windows;
  let url: string;
  let crowd: string[];

  const join = async (handle: string) => (await register(url, handle)).token;
  const act = (token: string, name: string, input: string) => gql(url, `mutation { ${name}(input: { ${input} }) { position } }`, {}, token);
  const post = async (token: string, text: string, more = ''): Promise<{ id: string; url: string }> =>
    (await gql(url, `mutation { createPost(input: { text: "${text}" ${more} }) { post { id url } } }`, {}, token)).createPost.post;
  const press = (window: Window, name: string) => window.getByRole('button', { name, exact: true }).press('Enter');

  async function open(token: string, width: number): Promise<Window> {
    await system.caughtUp();
    const window = await windows.open({ viewport: { width, height: 800 } });
    await window.logInWithToken(system.urls[0], token);
    await window.goto(url);
    return window;
  }

  beforeAll(async () => {
    ({ system, windows } = stage());
    [url] = system.urls;
    crowd = await Promise.all(Array.from({ length: 22 }, (_, number) => join(`crow${number}`)));
  });

  test('filters abusive mentions from ten accounts in two clicks', async () => {
    const [pipit, serin] = await Promise.all([join('pipit'), join('serin')]);
    await act(pipit, 'follow', 'handle: "serin"');
    const song = await post(pipit, 'My first song');
    const insult = () =>
      Promise.all(crowd.slice(0, 10).map((token, at) => post(token, '@pipit you dodo', at % 2 ? `inReplyTo: "${song.id}"` : '')));
    await insult();
    const window = await open(pipit, 390);
    await window.getByRole('link', { name: 'Notifications 10 unread' }).click();
    await window.getByText('you dodo').nth(9).waitFor();
    await press(window, 'Filter notifications from people you do not follow');
    await window.getByText('Nothing here yet').waitFor();

    await insult();
    await post(serin, '@pipit I love it');
    await window.getByText('I love it').waitFor();
    expect(await window.getByText('dodo').count()).toBe(0);
    await press(window, 'Filtered');
    await window.getByText('you dodo').nth(19).waitFor();

    await press(window, 'Filters');
    await window.getByLabel('Word or phrase').fill('/do+do/');
    await press(window, 'Mute');
    await window.getByText('Regular expressions and wildcards are not supported.').waitFor();
    await window.getByLabel('Word or phrase').fill('DODO');
    await window.getByLabel('Duration').selectOption({ label: '1 week' });
    await press(window, 'Mute');
    await window.getByText('Muted until').waitFor();
    expect(await axeViolations(window, 'dialog[open]')).toEqual([]);
    await window.keyboard.press('Escape');
    await window.getByText('Nothing here yet').waitFor();

    await window.goto(song.url);
    await window.getByText('Contains a muted word').nth(9).waitFor();
    expect(await window.locator('#app').innerHTML()).not.toContain('you dodo');
    await window.getByRole('button', { name: 'Show', exact: true }).first().click();
    await window.getByText('you dodo').waitFor();
    expect(window.complaints).toEqual([]);
  });

  test('groups likes, highlights new notifications, filters mentions, suggests users and mutes temporarily', async () => {
    const [lark, finch] = await Promise.all([join('lark'), join('finch'), join('swift')]);
    await act(lark, 'follow', 'handle: "finch"');
    await act(finch, 'follow', 'handle: "swift"');
    await act(finch, 'follow', 'handle: "lark"');
    const { id } = await post(lark, 'Dawn');
    for (const [at, token] of crowd.entries()) {
      await act(token, 'like', `id: "${id}"`);
      if (at === 15) await post(finch, '@lark good morning');
    }
    const window = await open(lark, 1280);
    const [lines, marked] = [window.getByRole('feed').getByRole('article'), window.locator('.notification-row.new')];
    await window.getByRole('complementary').getByRole('article').filter({ hasText: '@swift' }).getByText('Followed by finch').waitFor();
    const markedRead = window.waitForResponse((response) => response.request().postData()?.includes('markNotificationsRead') === true);
    await window.getByRole('link', { name: 'Notifications 3 unread' }).click();
    await markedRead;
    await window.getByText('finch followed you').waitFor();
    await window.getByText('crow21 and 21 others liked your post').waitFor();
    expect([await lines.count(), await marked.count()]).toEqual([3, 3]);
    await press(window, 'Mentions');
    await marked.getByText('good morning').waitFor();
    expect(await lines.count()).toBe(1);

    await window.reload();
    await press(window, 'All');
    await window.getByText('finch followed you').waitFor();
    await post(finch, '@lark and good night');
    await marked.getByText('good night').waitFor();
    expect(await marked.count()).toBe(1);

    await marked.getByRole('button', { name: 'More' }).click();
    await window.getByRole('menuitem', { name: 'Mute temporarily' }).click();
    await press(window, 'Mute');
    await window.getByText('good night').waitFor({ state: 'detached' });
    await openFromMore(window, 'Settings');
    await window.getByRole('link', { name: 'Privacy and safety' }).click();
    await window.getByText('Muted', { exact: true }).click();
    await window.getByText('Muted until').waitFor();
    expect(window.complaints).toEqual([]);
  });
}

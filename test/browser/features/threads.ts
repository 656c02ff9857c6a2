import { beforeAll, expect, test } from 'vitest';
import { gql, register } from '../../support/graphql-client.ts';
import type { WholeSystem } from '../../support/whole-system.ts';
import { axeViolations } from '../../support/windows.ts';
import type { Window, Windows } from '../../support/windows.ts';
import type { Stage } from './stage.ts';

const patience = { timeout: 20_000 };

export function threads(stage: () => Stage): void {
  let system: WholeSystem;
  let windows: Windows;
  type Person = Window & { readonly token: string };
  let maria: Person, ama: Person, hiro: Person;

  beforeAll(async () => {
    ({ system, windows } = stage());
    [maria, ama, hiro] = await Promise.all([arrive('maria_t', 1280), arrive('ama_t', 390), arrive('hiro_t', 390)]);
  });

  async function arrive(handle: string, width: number): Promise<Person> {
    const { token } = await register(system.urls[0], handle);
    const window = await windows.open({ viewport: { width, height: 800 } });
    await window.logInWithToken(system.urls[0], token);
    return Object.assign(window, { token });
  }
  const act = async ({ token }: Person, field: string, input: string, fields = 'position') =>
    (await gql(system.urls[0], `mutation { ${field}(input: { ${input} }) { ${fields} } }`, {}, token))[field];
  const publish = async (who: Person, text: string, to?: { id: string }): Promise<{ id: string; url: string }> =>
    (await act(who, 'createPost', `text: "${text}" ${to ? `inReplyTo: "${to.id}"` : ''}`, 'post { id url }')).post;
  const button = (who: Person, name: string) => who.getByRole('button', { name, exact: true });
  const row = (who: Person, text: string) => who.getByRole('main').getByRole('article').filter({ hasText: text });
  const shows = async (who: Person, ...texts: string[]) =>
    await expect.poll(() => who.locator('main [data-post] .post-text, .thread-gap > span').allTextContents(), patience).toEqual(texts);

  async function answer(who: Person, to: string, text: string, before?: () => Promise<void>) {
    await row(who, to).getByRole('button', { name: 'Reply' }).click();
    await who.getByRole('dialog').getByRole('textbox').fill(text);
    await before?.();
    await who.keyboard.press('Control+Enter');
  }

  test('one joins late, and none misses anything', async () => {
    for (const handle of ['ama_t', 'hiro_t']) await act(maria, 'follow', `handle: "${handle}"`);
    const { url } = await publish(maria, 'Picnic?');
    await Promise.all([maria.follow(url), ama.follow(url)]);
    await answer(ama, 'Picnic?', 'At the pier');
    await answer(maria, 'At the pier', 'At noon');
    await hiro.follow(url);
    await answer(hiro, 'At noon', 'I bring tea', () => button(hiro, '@ama_t').waitFor());
    await answer(ama, 'I bring tea', 'And a surprise', async () => {
      await button(ama, '@maria_t').press('Space');
      expect(await axeViolations(ama, 'dialog[open]')).toEqual([]);
    });
    const talk = ['Picnic?', 'At the pier', 'At noon', 'I bring tea', 'And a surprise'];
    for (const who of [maria, ama, hiro]) await shows(who, ...talk);
    await button(hiro, 'Leave thread').click();
    await button(hiro, 'Rejoin thread').waitFor();

    await maria.getByRole('link', { name: 'Home', exact: true }).click();
    await maria.getByRole('feed').waitFor();
    await shows(maria, ...talk);
    await answer(ama, 'I bring tea', 'Green, please');
    await button(maria, '1 new post').click();
    await shows(maria, ...talk, 'Green, please');
    await maria.getByRole('link', { name: 'Notifications' }).click();
    await shows(maria, 'Green, please', 'I bring tea', 'At the pier');
    await hiro.follow(`${system.urls[0]}/notifications`);
    await shows(hiro, 'And a surprise');
  });

  test('lines stand for what is deleted or hidden, and nothing moves above the reader', async () => {
    const root = await publish(maria, 'My boat');
    const gone = await publish(hiro, 'Oops', root);
    await publish(ama, 'Never mind', gone);
    await publish(hiro, 'It leaks', root);
    await Promise.all([maria.follow(root.url), ama.follow(root.url)]);
    await row(maria, 'It leaks').getByRole('button', { name: 'More' }).click();
    await maria.getByRole('menuitem', { name: 'Hide reply' }).click();
    await act(hiro, 'deletePost', `id: "${gone.id}"`);
    const start = ['My boat', 'Deleted post', 'Never mind'];
    await shows(ama, ...start, 'Hidden reply');
    await button(ama, 'Show').press('Enter');
    await shows(ama, ...start, 'Hidden reply', 'It leaks');
    await act(hiro, 'block', 'handle: "maria_t"');
    await button(maria, 'Show').waitFor({ state: 'detached' });
    expect(await axeViolations(maria, '.thread-gap')).toEqual([]);
    await button(maria, 'Unhide').click();
    await shows(ama, ...start, 'It leaks');

    const first = await publish(maria, 'Plank', root);
    const planks = Array.from({ length: 7 }, (_, at) => `Plank ${at}`);
    for (const text of planks) await publish(maria, text, root);
    await row(ama, 'Plank 6').waitFor();
    await ama.evaluate('scrollTo(0, document.body.scrollHeight)');
    await publish(maria, 'Nail', first);
    await button(ama, '1 new post').click();
    await shows(ama, ...start, 'It leaks', 'Plank', 'Nail', ...planks);
    await ama.reload();
    await shows(ama, ...start, 'It leaks', 'Plank', 'Nail', ...planks);
  });

  test('a thread closes while one writes: the page says why, and nothing is lost', async () => {
    await maria.getByRole('link', { name: 'Home', exact: true }).click();
    await maria.getByLabel('What’s happening?').fill('Ask me');
    await maria.getByLabel('Who can reply').selectOption('FOLLOWED');
    await button(maria, 'Post').click();
    await maria.getByRole('link', { name: 'View' }).click();
    await ama.follow(maria.url());
    await ama.getByText('the thread’s author follows').waitFor();
    await ama.getByLabel('Reply to maria_t').fill('A long thought');
    await maria.getByLabel('Who can reply').selectOption('NOBODY');
    await ama.getByRole('alert').getByText('Replies to this thread are turned off').waitFor();
    await button(ama, 'Turn into a new post').click();
    expect(await ama.getByRole('dialog').getByRole('textbox').inputValue()).toBe('A long thought');

    // Elsewhere one learns it by sending.
    const { id } = await publish(maria, 'Ask again');
    await ama.follow(`${system.urls[0]}/everyone`);
    const asked = ama.waitForResponse((response) => response.request().postData()?.includes('viewerMayAnswer') ?? false);
    await answer(ama, 'Ask again', 'Too late', () => asked.then(() => act(maria, 'setWhoMayAnswer', `id: "${id}" whoMayAnswer: NOBODY`)));
    await ama.getByRole('link', { name: 'Show', exact: true }).click();
    await row(ama, 'Too late').getByText('has limited who may answer').waitFor();
    await button(ama, 'Edit').click();
    await button(ama, 'Turn into a new post').click();
    await ama.getByRole('dialog').getByRole('button', { name: 'Post', exact: true }).click();
    await ama.getByRole('feed').getByText('Too late').waitFor();
    expect([maria, ama, hiro].flatMap(({ complaints }) => complaints)).toEqual([]);
  });
}

import { beforeAll, expect, test } from 'vitest';
import { gql, register } from '../../support/graphql-client.ts';
import type { WholeSystem } from '../../support/whole-system.ts';
import { axeViolations, type Window, type Windows } from '../../support/windows.ts';
import type { Stage } from './stage.ts';

const pollOptions = { timeout: 20_000 };

export function threads(stage: () => Stage): void {
  let system: WholeSystem;
  let windows: Windows;
  type UserWindow = Window & { readonly token: string };
  let maria: UserWindow, ama: UserWindow, hiro: UserWindow;

  beforeAll(async () => {
    ({ system, windows } = stage());
    [maria, ama, hiro] = await Promise.all([openAsNewUser('maria_t', 1280), openAsNewUser('ama_t', 390), openAsNewUser('hiro_t', 390)]);
  });

  async function openAsNewUser(handle: string, width: number): Promise<UserWindow> {
    const { token } = await register(system.urls[0], handle);
    const window = await windows.open({ viewport: { width, height: 800 } });
    await window.logInWithToken(system.urls[0], token);
    return Object.assign(window, { token });
  }
  const act = async ({ token }: UserWindow, field: string, input: string, fields = 'position') =>
    (await gql(system.urls[0], `mutation { ${field}(input: { ${input} }) { ${fields} } }`, {}, token))[field];
  const publish = async (user: UserWindow, text: string, to?: { id: string }): Promise<{ id: string; url: string }> =>
    (await act(user, 'createPost', `text: "${text}" ${to ? `inReplyTo: "${to.id}"` : ''}`, 'post { id url }')).post;
  const button = (user: UserWindow, name: string) => user.getByRole('button', { name, exact: true });
  const row = (user: UserWindow, text: string) => user.getByRole('main').getByRole('article').filter({ hasText: text });
  const shows = async (user: UserWindow, ...texts: string[]) =>
    await expect.poll(() => user.locator('main [data-post] .post-text, .thread-gap > span').allTextContents(), pollOptions).toEqual(texts);

  async function reply(user: UserWindow, to: string, text: string, before?: () => Promise<void>) {
    await row(user, to).getByRole('button', { name: 'Reply' }).click();
    await user.getByRole('dialog').getByRole('textbox').fill(text);
    await before?.();
    await user.keyboard.press('Control+Enter');
  }

  test('shows replies live and notifies participants, including one who joins late', async () => {
    for (const handle of ['ama_t', 'hiro_t']) await act(maria, 'follow', `handle: "${handle}"`);
    const { url } = await publish(maria, 'Picnic?');
    await Promise.all([maria.follow(url), ama.follow(url)]);
    await reply(ama, 'Picnic?', 'At the pier');
    await reply(maria, 'At the pier', 'At noon');
    await hiro.follow(url);
    await reply(hiro, 'At noon', 'I bring tea', () => button(hiro, '@ama_t').waitFor());
    await reply(ama, 'I bring tea', 'And a surprise', async () => {
      await button(ama, '@maria_t').press('Space');
      expect(await axeViolations(ama, 'dialog[open]')).toEqual([]);
    });
    const thread = ['Picnic?', 'At the pier', 'At noon', 'I bring tea', 'And a surprise'];
    for (const user of [maria, ama, hiro]) await shows(user, ...thread);
    await button(hiro, 'Mute thread').click();
    await button(hiro, 'Unmute thread').waitFor();

    await maria.getByRole('link', { name: 'Home', exact: true }).click();
    await maria.getByRole('feed').waitFor();
    await shows(maria, ...thread);
    await reply(ama, 'I bring tea', 'Green, please');
    await button(maria, '1 new post').click();
    await shows(maria, ...thread, 'Green, please');
    await maria.getByRole('link', { name: 'Notifications' }).click();
    await shows(maria, 'Green, please', 'I bring tea', 'At the pier');
    await hiro.follow(`${system.urls[0]}/notifications`);
    await shows(hiro, 'And a surprise');
  });

  test('shows placeholders for deleted and hidden replies, and holds back replies that would shift the page', async () => {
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
    await button(maria, 'Unhide for all').click();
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

  test('explains that replies were turned off while the user was typing, and keeps the draft', async () => {
    await maria.getByRole('link', { name: 'Home', exact: true }).click();
    await maria.getByLabel('What’s happening?').fill('Ask me');
    await button(maria, 'Audience: Public').click();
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

    // Outside the thread page, the user finds out only on sending.
    const { id } = await publish(maria, 'Ask again');
    await ama.follow(`${system.urls[0]}/everyone`);
    const participationLoaded = ama.waitForResponse((response) => response.request().postData()?.includes('viewerMayAnswer') ?? false);
    await reply(ama, 'Ask again', 'Too late', () =>
      participationLoaded.then(() => act(maria, 'setWhoMayAnswer', `id: "${id}" whoMayAnswer: NOBODY`)),
    );
    await ama.getByRole('link', { name: 'Show', exact: true }).click();
    await row(ama, 'Too late').getByText('has limited who can reply').waitFor();
    await button(ama, 'Edit').click();
    await button(ama, 'Turn into a new post').click();
    await ama.getByRole('dialog').getByRole('button', { name: 'Post', exact: true }).click();
    await ama.getByRole('feed').getByText('Too late').waitFor();
    expect([maria, ama, hiro].flatMap(({ complaints }) => complaints)).toEqual([]);
  });
}

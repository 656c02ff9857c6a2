import { expect, test } from 'vitest';
import { signUp, type UserClient } from '../../support/user-client.ts';
import { axeViolations, type Window } from '../../support/windows.ts';
import type { Stage } from './stage.ts';

const press = (window: Window, name: string) => window.getByRole('button', { name, exact: true }).last().press('Enter');
async function expectUsable(window: Window, part: string): Promise<void> {
  expect([...(await axeViolations(window, part)), ...window.complaints]).toEqual([]);
}

export function privateAccounts(stage: () => Stage): void {
  test('shows followers-only posts after a follow request is accepted, until the follower is removed', async () => {
    const { system, windows } = stage();
    const [url] = system.urls;
    async function open({ token }: UserClient, width: number, path: string): Promise<Window> {
      const window = await windows.open({ viewport: { width, height: 800 } });
      await window.logInWithToken(system.urls[0], token);
      await window.goto(`${url}${path}`);
      return window;
    }
    const users = await signUp(url, 'dunnock', 'thrush');
    const dunnock = await open(users[0], 1280, '/settings/privacy');
    await press(dunnock, 'Make account private');
    await dunnock.getByText('You keep your current followers.').waitFor();
    await expectUsable(dunnock, 'dialog[open]');
    await press(dunnock, 'Make account private');
    await dunnock.getByText('New followers need your approval.').waitFor();
    await dunnock.follow(url);
    await dunnock.getByPlaceholder('What’s happening?').fill('The nest is in the hedge');
    await dunnock.getByRole('button', { name: 'Audience: Followers only' }).waitFor();
    await expectUsable(dunnock, '.composer');
    await dunnock.keyboard.press('Control+Enter');
    await dunnock.getByRole('article').getByText('Followers only').waitFor();

    const thrush = await open(users[1], 390, '/@dunnock');
    await thrush.getByText('There are no posts to show here.').waitFor();
    await press(thrush, 'Request to follow dunnock');
    await thrush.getByText('Requested').waitFor();
    await expectUsable(thrush, '.profile');
    await dunnock.getByRole('link', { name: 'Notifications 1 unread' }).click();
    await thrush.goto(url);
    await dunnock.getByRole('link', { name: 'thrush requested to follow you' }).click();
    await press(dunnock, 'Accept thrush');
    await dunnock.getByText('Follows you').waitFor();

    const post = thrush.getByRole('article', { name: 'The nest is in the hedge' });
    expect(await post.getByRole('button', { name: 'Repost' }).isDisabled()).toBe(true);
    await post.getByRole('button', { name: 'Reply' }).click();
    await thrush.getByPlaceholder('Reply to dunnock').fill('I will not tell');
    await expectUsable(thrush, 'dialog[open]');
    await dunnock.follow(`${url}/@dunnock`);
    // Server rendering is anonymous, so it does not find the post. The client must load it.
    await dunnock.goto(new URL((await dunnock.locator('.post-time').getAttribute('href'))!, url).href);
    await dunnock.getByRole('article', { name: 'Post by dunnock' }).waitFor();
    await thrush.keyboard.press('Control+Enter');
    await dunnock.getByRole('article', { name: 'I will not tell' }).getByText('Followers only').waitFor();

    await dunnock.follow(`${url}/@dunnock/followers`);
    await press(dunnock, 'More options for thrush');
    await dunnock.getByText('Remove follower').click();
    await dunnock.getByText('Does not follow you').waitFor();
    await post.waitFor({ state: 'detached' });
    expect([...dunnock.complaints, ...thrush.complaints]).toEqual([]);
  });

  test('a post that is opened from a timeline has no follow button until the page knows that its author is private', async () => {
    const { system, windows } = stage();
    const [url] = system.urls;
    const [author, friend, reader] = await signUp(url, 'brambling', 'crossbill', 'twite');
    await friend.act('repost', `id: "${(await author.post('Seeds by the gate')).id}"`);
    await author.act('lockAccount');
    for (const handle of ['crossbill', 'brambling']) await reader.act('follow', `handle: "${handle}"`);
    await system.caughtUp();
    // A wide window lists the newest members, which would tell the page about the author.
    const window = await windows.open({ viewport: { width: 390, height: 844 } });
    await window.logInWithToken(url, reader.token);
    await window.goto(url);
    const time = window.getByRole('article', { name: 'Seeds by the gate' }).locator('.post-time');
    await time.waitFor();
    const thread = Promise.withResolvers<void>();
    await window.route('**/graphql', (route) => thread.promise.then(() => route.continue()));
    await time.click();
    const post = window.getByRole('article', { name: 'Post by brambling' });
    await post.waitFor();
    expect(await post.locator('.follow').allTextContents()).toEqual([]);
    thread.resolve();
    await post.getByText('Requested').waitFor();
  });
}

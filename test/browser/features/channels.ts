import { beforeAll, expect, test } from 'vitest';
import { tokenOf } from '../../support/lived-in/log-in.ts';
import { signUp, type UserClient } from '../../support/user-client.ts';
import { axeViolations, openFromMore, type Window } from '../../support/windows.ts';
import type { Stage } from './stage.ts';

const button = (window: Window, name: string) => window.getByRole('button', { name, exact: true });
const link = (window: Window, name: string | RegExp) => window.getByRole('link', { name }).first();
const post = (window: Window, text: string) => window.locator('article[data-post]', { hasText: text }).first();
const confirm = (window: Window, name: string) => window.getByRole('dialog').getByRole('button', { name, exact: true }).click();

async function choose(window: Window, menu: ReturnType<typeof button>, name: string): Promise<void> {
  await menu.click();
  await window.getByRole('menuitem', { name, exact: true }).click();
}

export function channels(stage: () => Stage): void {
  let [chair, treasurer, guest] = [] as unknown as [Window, Window, Window];
  let channelUrl: string;
  let users: readonly [UserClient, UserClient, UserClient];

  async function open({ token }: Pick<UserClient, 'token'>, path: string): Promise<Window> {
    const { system, windows } = stage();
    const window = await windows.open({ viewport: { width: 390, height: 800 } });
    await window.logInWithToken(system.urls[0], token);
    await window.goto(system.urls[0] + path);
    return window;
  }

  beforeAll(async () => {
    const [url] = stage().system.urls;
    users = await signUp(url, 'bittern', 'crake', 'garganey');
    const operator = await open({ token: await tokenOf(url, 'asha') }, '/settings/site');
    await operator.getByLabel('Who can create channels').selectOption('Everyone');
    await operator.getByText('Saved.').waitFor();
    [chair, treasurer, guest] = [await open(users[0], '/'), await open(users[1], '/'), await open(users[2], '/')];
  });

  test('a chair creates a channel, invites one member and approves another', async () => {
    await openFromMore(chair, 'Channels');
    await button(chair, 'Create a channel').click();
    await chair.getByLabel('Name', { exact: true }).fill('Hide committee');
    await chair.getByLabel('Private, by approval').check();
    expect(await axeViolations(chair, 'dialog')).toEqual([]);
    await confirm(chair, 'Create');
    await link(chair, 'Invite people').waitFor();
    channelUrl = chair.url();
    await button(chair, 'New post').click();
    await chair.getByLabel('What’s happening?').fill('The roof will cost 900.');
    await confirm(chair, 'Post');
    await choose(chair, post(chair, 'The roof').getByRole('button', { name: 'More' }), 'Pin in channel');
    await chair.getByRole('button', { name: '1 pinned The roof will' }).waitFor();
    await link(treasurer, 'Notifications').click();
    await treasurer.getByText('Nothing here yet').waitFor();
    await link(chair, 'Invite people').click();
    await button(chair, 'Choose people').click();
    await chair.getByLabel('Name or username').fill('crake');
    await chair.getByRole('dialog').getByRole('button', { name: '@crake' }).click();
    await button(chair, 'Invite').click();
    await button(chair, 'Withdraw crake').waitFor();

    await link(treasurer, 'Channel invitations and requests').waitFor();
    await link(treasurer, 'bittern invited you to Hide committee').click();
    await treasurer.getByText('invited you to this channel').getByText('@bittern').waitFor();
    await treasurer.getByText('New members can read all earlier posts').waitFor();
    await button(treasurer, 'Accept invitation').click();
    await post(treasurer, 'The roof').waitFor();
    await button(treasurer, 'More options for Hide committee').click();
    await treasurer.getByRole('menuitemcheckbox', { name: 'Notify me', checked: true }).press('Escape');

    await guest.follow(channelUrl);
    await button(guest, 'Ask to join').press('Enter');
    await guest.getByText('Your request is waiting').waitFor();
    await guest.locator('.channel-joining :focus').waitFor();
    expect(await guest.getByText('The roof').count()).toBe(0);
    await button(chair, 'Requests').click();
    await button(chair, 'Approve garganey').click();
    await chair.getByText('Member', { exact: true }).waitFor();
  });

  test('a new post from the list of members goes to the channel', async () => {
    const window = await open(users[1], `${new URL(channelUrl).pathname}?people=member`);
    await window.getByText('@bittern').waitFor();
    await button(window, 'New post').click();
    await window.getByRole('dialog').getByText('Hide committee').waitFor();
    await window.close();
  });

  test('the list of channels starts with its title and the channels, and reports a lost connection once', async () => {
    const window = await open(users[1], '/channels');
    await link(window, /Hide committee/).waitFor();
    expect(await window.locator('main').innerText()).toMatch(/^Channels\s+Your channels/);
    expect((await window.locator('h1').boundingBox())!.width).toBeGreaterThan(50);
    await link(window, /^Home/).click();
    await post(window, 'The roof').waitFor();
    await window.route('**/graphql*', (route) => route.abort());
    await link(window, /^Channels/).click();
    await window.getByRole('heading', { name: 'Your channels' }).waitFor();
    expect(await window.getByText('Cannot connect').count()).toBe(1);
    await window.unrouteAll();
    await button(window, 'Try again').click();
    await button(window, 'Create a channel').waitFor();
    await window.getByText('Cannot connect').waitFor({ state: 'detached' });
    await window.close();
  });

  test('a draft keeps its channel through a reload, the outbox and a thread, and replies stay in it', async () => {
    await link(treasurer, /^Home/).click();
    await button(treasurer, 'Audience: Public').click();
    await treasurer.getByRole('radio', { name: 'Hide committee' }).check();
    await treasurer.getByLabel('What’s happening?').fill('We have 700.');
    await button(treasurer, 'Add to thread').click();
    await treasurer.getByLabel('Post 2 of 2').fill('The rest is pledged.');
    await treasurer.reload();
    await button(treasurer, 'Audience: Hide committee').waitFor();
    await treasurer.route('**/graphql', (route) => route.abort());
    await button(treasurer, 'Post all').click();
    await treasurer.locator('.waiting').getByText('In Hide committee').waitFor();
    await treasurer.unrouteAll();
    await post(treasurer, 'The rest is pledged.').getByText('In Hide committee').waitFor();

    await guest.goto(channelUrl);
    expect(await post(guest, 'We have 700.').getByRole('button', { name: 'Repost' }).isDisabled()).toBe(true);
    await post(guest, 'We have 700.').getByRole('button', { name: 'Reply' }).click();
    await guest.getByRole('dialog').getByText('Audience: Hide committee').waitFor();
    await guest.getByRole('dialog').getByRole('textbox').fill('I will tell the newspaper.');
    await confirm(guest, 'Reply');
    await guest.getByText('Posted.').waitFor();
    await link(guest, /^Home/).click();
    await post(guest, 'I will tell').getByText('In Hide committee').waitFor();
  });

  test('the author of a removed post reads the reason among their notifications', async () => {
    await users[2].post('Buy my binoculars', { channel: channelUrl.split('/').at(-1) });
    const manager = await open(users[0], new URL(channelUrl).pathname);
    await choose(manager, post(manager, 'binoculars').getByRole('button', { name: 'More' }), 'Remove from channel');
    await manager.getByLabel('Reason (optional)').fill('No <b>ads</b>, please.');
    await confirm(manager, 'Remove from channel');
    await manager.getByText('Post removed').waitFor();
    const author = await open(users[2], '/notifications');
    await author.locator('article', { hasText: 'Your post was removed from Hide committee' }).getByText('No <b>ads</b>, please.').waitFor();
    await link(author, 'Your request to join Hide committee was approved').waitFor();
    expect(await axeViolations(author, 'main')).toEqual([]);
  });

  test('after a restore, Home asks a manager to check the members, until they dismiss that', async () => {
    const [manager] = await signUp(stage().system.urls[0], 'sanderling');
    const window = await open(manager, '/');
    // A real rewind would disturb the other features on this stage.
    const restoredChannels = { restoredAt: new Date().toISOString(), channels: [{ id: 'abc', name: 'Hide committee' }] };
    await window.route('**/graphql*', async (route) => {
      if (!route.request().postData()?.includes('restoredChannels')) return route.fallback();
      const { data } = await (await route.fetch()).json();
      await route.fulfill({ json: { data: { ...data, restoredChannels } } });
    });
    await window.reload();
    const notice = window.locator('.channel-home-notice');
    expect(await notice.getByRole('link', { name: 'Hide committee' }).getAttribute('href')).toContain('/channels/abc?people');
    expect(await axeViolations(window, '.channel-home-notice')).toEqual([]);
    await notice.getByRole('button', { name: 'Dismiss' }).click();
    await notice.waitFor({ state: 'detached' });
  });

  test('an expelled member sees no cached posts, keeps their draft private, and can delete their own post', async () => {
    await button(guest, 'Audience: Public').click();
    await guest.getByRole('radio', { name: 'Hide committee' }).check();
    await guest.getByLabel('What’s happening?').fill('One more thing');
    await button(chair, 'Members').click();
    await choose(chair, button(chair, 'More options for garganey'), 'Remove member');
    await confirm(chair, 'Remove member');
    await chair.getByText('Not a member').waitFor();

    await button(guest, 'Post').click();
    await guest.locator('.rejected').getByRole('button', { name: 'Edit' }).click();
    await guest.getByRole('dialog').getByText('Audience: Hide committee').waitFor();
    await confirm(guest, 'Close');
    await guest.follow(channelUrl);
    await guest.getByText('This channel is private').waitFor();
    await guest.goBack();
    await guest.getByRole('heading', { name: 'Home' }).waitFor();
    expect(await guest.getByText(/The roof|We have 700/).count()).toBe(0);
    await link(guest, /^Channels/).click();
    await link(guest, 'Your posts in channels').click();
    await choose(guest, post(guest, 'I will tell').getByRole('button', { name: 'More' }), 'Delete');
    await confirm(guest, 'Delete');
    await guest.getByText('Deleted.').waitFor();
    expect([chair, treasurer, guest].flatMap(({ complaints }) => complaints)).toEqual([]);
  });

  test('a member who is removed while writing keeps the text and its audience, on the page and on Home', async () => {
    await treasurer.setViewportSize({ width: 1280, height: 800 });
    await treasurer.follow(channelUrl);
    await treasurer.locator('.channel-about').waitFor();
    await post(treasurer, 'The roof').getByRole('button', { name: 'Reply' }).click();
    await treasurer.getByRole('dialog').getByRole('textbox').fill('Too dear.');
    await confirm(treasurer, 'Close');
    await treasurer.getByLabel('What’s happening?').fill('I resign');
    await choose(chair, button(chair, 'More options for crake'), 'Remove member');
    await confirm(chair, 'Remove member');
    await chair.getByRole('dialog').waitFor({ state: 'detached' });
    await stage().system.caughtUp();
    await treasurer.evaluate(`document.dispatchEvent(new Event('visibilitychange'))`);
    await treasurer.getByText('You can no longer post in this channel.').waitFor();
    await treasurer.keyboard.type(' now.');

    await treasurer.goto(stage().system.urls[0]);
    for (const text of ['I resign now.', 'Too dear.']) {
      await treasurer.locator('.rejected', { hasText: text }).getByRole('button', { name: 'Edit' }).click();
      await treasurer.getByRole('dialog').getByRole('button', { name: 'Audience: Hide committee' }).waitFor();
      expect(await treasurer.getByRole('dialog').getByRole('textbox').inputValue()).toBe(text);
      await confirm(treasurer, 'Close');
    }
    await treasurer.locator('.rejected', { hasText: 'Too dear.' }).getByRole('button', { name: 'Delete' }).click();
    await expect.poll(() => treasurer.locator('.rejected').count()).toBe(1);
  });

  test('the audience menu tells apart channels with the same name', async () => {
    for (const description of ['Juniors', 'Seniors'])
      await users[0].act('createChannel', `name: "Outings" description: "${description}" access: OPEN`);
    await stage().system.caughtUp();
    await link(chair, /^Home/).click();
    await button(chair, 'Audience: Public').click();
    await chair.getByRole('radio', { name: /Outings.*1 member.*Seniors/ }).check();
    expect(await chair.getByRole('link', { name: 'View channel' }).count()).toBe(2);
  });
}

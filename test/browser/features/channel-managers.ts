import { beforeAll, expect, test } from 'vitest';
import { createLink, useLink } from '../../network/content/channel-links/links.ts';
import { inspect, viewport } from '../../support/inspect-screen.ts';
import { tokenOf } from '../../support/lived-in/log-in.ts';
import { signUp, userClient, type UserClient } from '../../support/user-client.ts';
import type { Window } from '../../support/windows.ts';
import type { Stage } from './stage.ts';

const name = 'W'.repeat(50);
const button = (within: Pick<Window, 'getByRole'>, label: string) => within.getByRole('button', { name: label, exact: true }).last();
const post = (window: Window, hasText: string) => window.locator('[data-post]', { hasText });

export function channelManagers(stage: () => Stage): void {
  let [owner, manager, member, guest] = [] as unknown as [UserClient, UserClient, UserClient, UserClient];
  let id: string;

  async function open({ token }: UserClient, path = `/channels/${id}`): Promise<Window> {
    const { system, windows } = stage();
    await system.caughtUp();
    const window = await windows.open({ viewport });
    await window.logInWithToken(system.urls[0], token);
    await window.goto(new URL(path, system.urls[0]).href);
    return window;
  }

  beforeAll(async () => {
    const [url] = stage().system.urls;
    owner = userClient(url, 'asha', await tokenOf(url, 'asha'));
    [manager, member, guest] = await signUp(url, 'magpiegoose', 'turnstone', 'redshank');
    id = (await owner.ask(`mutation { it: createChannel(input: { name: "${name}", access: OPEN }) { channel { id } } }`)).it.channel.id;
    for (const user of [manager, member]) await user.act('joinChannel', `id: "${id}"`);
    await owner.act('setChannelRole', `id: "${id}" user: "${manager.handle}" role: MANAGER`);
  });

  test('a feed marks a locked thread, in which only a manager can reply', async () => {
    const first = await member.post('Dogs on the beach', { channel: id });
    await manager.act('lockThread', `id: "${first.id}"`);
    const [reader, writer] = [await open(member), await open(manager, first.url)];
    await inspect(reader, 'locked-feed', '[data-post]:has-text("Thread locked")');
    await button(post(reader, 'Dogs'), 'Reply').click();
    await reader.locator('.thread-bar').getByText('you cannot reply').waitFor();
    await inspect(writer, 'locked-thread', 'text=You can still reply');
    await writer.locator('.home-composer').getByRole('textbox').fill('We will vote on it.');
    await button(writer.locator('.home-composer'), 'Reply').click();
    await post(reader, 'We will vote').waitFor();
  });

  test('the composer reports a lock that is newer than the feed', async () => {
    const first = await member.post('Kites', { channel: id });
    const window = await open(member);
    await post(window, 'Kites').waitFor();
    await manager.act('lockThread', `id: "${first.id}"`);
    await button(post(window, 'Kites'), 'Reply').click();
    await window.getByText('you cannot reply').first().waitFor();
  });

  test('a manager restores a removed reply in its thread', async () => {
    const first = await manager.post('Parking', { channel: id });
    const reply = await member.post('Use the dunes', { inReplyTo: first.id });
    await manager.post('Please do not', { inReplyTo: reply.id });
    await manager.act('removePost', `id: "${reply.id}"`);
    const window = await open(manager, first.url);
    await button(window.locator('.thread-gap', { hasText: 'Post removed' }), 'Show').click();
    await inspect(window, 'removed-reply', '.removal');
    await button(window, 'Restore post').click();
    await post(window, 'Use the dunes').waitFor();
  });

  test('the list of links stays current, and the log keeps who used a revoked one', async () => {
    const { code } = await createLink(manager, id);
    const window = await open(manager, `/channels/${id}?people=invited`);
    await button(window, 'Invitation links').click();
    await window.getByText('Used: 0').waitFor();
    await useLink(guest, code);
    await stage().system.caughtUp();
    await window.evaluate(`document.dispatchEvent(new Event('visibilitychange'))`);
    await inspect(window, 'links-used', 'dialog .invited-members');
    await button(window, 'Revoke').click();
    await inspect(window, 'revoke-link', 'text=It stops working for good');
    await button(window, 'Revoke').click();
    await window.locator('.channel-links code').waitFor({ state: 'detached' });

    const log = await open(owner, `/channels/${id}?log`);
    await inspect(log, 'log-links', 'article:has-text("Link revoked") .invited-members:has-text("@redshank")');
    const offers = (text: string) => log.locator('article', { hasText: text }).getByRole('button', { name: 'Undo' }).count();
    expect([await offers('Link '), await offers('Thread locked')]).toEqual([0, 2]);
  });

  test('a ban from the removal dialog updates the number of members', async () => {
    await guest.post('Cheap boats', { channel: id });
    const window = await open(manager);
    // Without timers that repeat, no poll can update the page.
    await window.addInitScript('setInterval = () => 0');
    await window.reload();
    await window.getByText('4 members').waitFor();
    await button(post(window, 'Cheap boats'), 'More').click();
    await window.getByRole('menuitem', { name: 'Remove from channel' }).click();
    await window.locator('[name=ban]').check();
    await button(window, 'Remove from channel').click();
    await window.getByText('3 members').waitFor();
  });

  test('an owner who leaves learns who takes over, and that their links end', async () => {
    await createLink(owner, id, 'allowSignUp: true');
    const window = await open(owner);
    await button(window, `More options for ${name}`).click();
    await window.getByRole('menuitem', { name: 'Leave channel' }).click();
    for (const text of ['longest-serving', 'links that will stop working: 1', 'may invite people to the site'])
      await window.getByRole('dialog').getByText(text).waitFor();
    await inspect(window, 'owner-leaves', 'dialog');
  });
}

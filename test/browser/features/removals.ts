import { expect, test } from 'vitest';
import { tokenOf } from '../../support/lived-in/log-in.ts';
import { signUp, userClient } from '../../support/user-client.ts';
import { axeViolations, type Window } from '../../support/windows.ts';
import type { Stage } from './stage.ts';

const button = (within: Pick<Window, 'getByRole'>, name: string) => within.getByRole('button', { name, exact: true });
const row = (window: Window, hasText: string) => window.locator('main article', { hasText });
const post = (window: Window, hasText: string) => window.locator('[data-post]', { hasText });

async function expectAccessible(window: Window, selector = 'main'): Promise<void> {
  expect(await axeViolations(window, selector)).toEqual([]);
}

async function confirm(window: Window, name: string): Promise<void> {
  await button(window.getByRole('dialog'), name).click();
  await window.getByRole('dialog').waitFor({ state: 'hidden' });
}

async function choose(window: Window, text: string, name: string): Promise<void> {
  await button(post(window, text), 'More').click();
  await window.getByRole('menuitem', { name }).click();
}

export function removals(stage: () => Stage): void {
  async function open(token: string | undefined, path: string): Promise<Window> {
    const { system, windows } = stage();
    const window = await windows.open({ viewport: { width: 390, height: 800 } });
    await window.logInWithToken(system.urls[0], token);
    await window.goto(system.urls[0] + path);
    return window;
  }

  test('a new manager stops a spammer, and the owner undoes what another one did and hands the channel over', async () => {
    const [url] = stage().system.urls;
    const [owner, helper, rogue, member, spammer] = await signUp(url, 'dotterel', 'tattler', 'jaeger', 'surfbird', 'cowbird');
    const adminToken = await tokenOf(url, 'asha');
    await userClient(url, 'asha', adminToken).ask('mutation { setChannelCreators(creators: EVERYONE) { __typename } }');
    const { id } = (await owner.ask('mutation { createChannel(input: { name: "Mudflats", access: OPEN }) { channel { id } } }'))
      .createChannel.channel;
    const path = `/channels/${id}`;
    const roleOf = async (user: typeof owner) => (await user.ask(`{ channel(id: "${id}") { viewerRole } }`)).channel.viewerRole;
    for (const user of [helper, rogue, member, spammer]) await user.act('joinChannel', `id: "${id}"`);
    const posts = [await member.post('High tide is at noon', { channel: id }), await owner.post('Bring boots', { channel: id })];
    await spammer.post('Cheap watches', { channel: id });
    for (const { handle } of [helper, rogue]) await owner.act('setChannelRole', `id: "${id}" user: "${handle}" role: MANAGER`);

    const reader = await open(member.token, '/notifications');
    const manager = await open(helper.token, path);
    await choose(manager, 'High tide', 'Remove from channel');
    await confirm(manager, 'Remove from channel');
    await post(manager, 'High tide').waitFor({ state: 'hidden' });
    await row(reader, 'Your post was removed').waitFor();
    await button(manager, 'Undo').click();
    await row(reader, 'Your post was restored').getByText('High tide').waitFor();
    expect(await row(reader, 'Your post was removed').count()).toBe(0);
    await post(manager, 'High tide').waitFor();
    await choose(manager, 'Cheap watches', 'Remove from channel');
    await manager.getByLabel('Reason').fill('No ads');
    await manager.getByLabel('Also ban').check();
    await expectAccessible(manager, 'dialog');
    await confirm(manager, 'Remove from channel');
    await expect.poll(() => roleOf(spammer)).toBe('BANNED');

    const author = await open(spammer.token, '/notifications');
    await author.getByRole('link', { name: 'Your post was removed from Mudflats' }).click();
    await row(author, 'Cheap watches').getByText('Reason: No ads').waitFor();
    await expectAccessible(author);
    await button(author, 'Delete permanently').click();
    await confirm(author, 'Delete permanently');
    await expect.poll(() => spammer.ask('{ removedPosts { edges { cursor } } }')).toEqual({ removedPosts: { edges: [] } });

    for (const { id: postId } of posts) await rogue.act('removePost', `id: "${postId}"`);
    await rogue.act('setChannelRole', `id: "${id}" user: "${member.handle}" role: BANNED`);
    const phone = await open(owner.token, path);
    await button(phone, 'More options for Mudflats').click();
    await phone.getByRole('menuitem', { name: 'Channel log' }).click();
    await button(row(phone, 'High tide').first(), 'Restore post').waitFor();
    await expectAccessible(phone);
    await button(phone, 'Undo this manager’s actions…').first().click();
    await phone.getByLabel('Remove as manager').check();
    await phone
      .getByRole('listitem')
      .filter({ hasText: `Members who will come back (1) @${member.handle}` })
      .waitFor();
    await expectAccessible(phone, 'dialog');
    await confirm(phone, 'Undo actions');
    await phone.getByText('Changes undone: 3').waitFor();
    expect(await phone.getByText('Undone', { exact: true }).count()).toBe(3);
    expect(await Promise.all([member, rogue, spammer].map(roleOf))).toEqual(['MEMBER', 'MEMBER', 'BANNED']);

    await reader.goto(url + new URL(posts[0]!.url).pathname);
    await button(phone, 'Back').click();
    await phone.getByText('High tide').click();
    await button(phone, 'Lock thread').click();
    await reader.getByText('This thread is locked').waitFor();
    expect(await reader.locator('main textarea').or(button(reader, 'Unlock thread')).count()).toBe(0);
    await button(phone, 'Unlock thread').click();
    await reader.locator('main textarea').waitFor();

    await choose(phone, 'High tide', 'Remove from channel');
    await confirm(phone, 'Remove from channel');
    await row(reader, 'Removed by a manager').waitFor();
    await phone.reload();
    await button(phone, 'Restore post').click();
    await post(phone, 'High tide').waitFor();

    await manager.goto(`${url}/notifications`);
    await phone.goto(`${url}${path}?people=member`);
    await phone.getByRole('button', { name: /More options for .?tattler/i }).click();
    await phone.getByRole('menuitem', { name: 'Make owner' }).click();
    await confirm(phone, 'Make owner');
    await row(manager, 'You are now the owner of Mudflats').waitFor();
    const admin = await open(adminToken, `/moderation/case?channel=${id}`);
    await button(admin, 'Make owner').click();
    await confirm(admin, 'Make owner');
    await admin.getByText('New owner: @dotterel').waitFor();
  });

  test('a member appeals a removal and gets the post back', async () => {
    const [url] = stage().system.urls;
    const [member, colleague] = await signUp(url, 'phalarope', 'pratincole');
    const adminToken = await tokenOf(url, 'asha');
    await userClient(url, 'asha', adminToken).act('setModerator', `handle: "${colleague.handle}" moderator: true`);
    const { id, url: postUrl } = await member.post('I shot a heron today');
    const path = new URL(postUrl).pathname;

    const moderator = await open(colleague.token, path);
    await choose(moderator, 'heron', 'Moderate');
    await moderator.getByLabel('Remove post').check();
    await moderator.getByLabel('Message to the user').fill('No hunting');
    await button(moderator, 'Remove post').click();
    await button(moderator, 'Restore post').waitFor();

    const author = await open(member.token, path);
    await row(author, 'Removed by the moderators').getByText('No hunting').waitFor();
    await author.getByRole('link', { name: 'See the decision or appeal' }).click();
    await button(author, 'Appeal this decision').click();
    await author.getByRole('dialog').getByRole('textbox').fill('With a camera.');
    await confirm(author, 'Submit appeal');

    const admin = await open(adminToken, `/moderation/case?handle=${member.handle}&post=${id}`);
    await button(admin, 'Delete permanently').waitFor();
    await button(admin, 'Approve appeal').click();
    await admin.getByText('Approving the appeal restores the post.').waitFor();
    await confirm(admin, 'Approve appeal');
    await author.goto(`${url}/notifications`);
    await author.getByRole('link', { name: 'Your post was restored' }).click();
    await post(author, 'heron').waitFor();
  });
}

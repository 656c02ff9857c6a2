import { expect, test } from 'vitest';
import { tokenOf } from '../../support/lived-in/log-in.ts';
import { signUp, userClient } from '../../support/user-client.ts';
import { axeViolations, type Window } from '../../support/windows.ts';
import type { Stage } from './stage.ts';

const button = (window: Window, name: string) => window.getByRole('button', { name, exact: true });
const confirm = (window: Window, name: string) => window.getByRole('dialog').getByRole('button', { name, exact: true }).click();

export function channelCases(stage: () => Stage): void {
  async function open(token: string | undefined, path: string): Promise<Window> {
    const { system, windows } = stage();
    const window = await windows.open({ viewport: { width: 390, height: 800 } });
    await window.logInWithToken(system.urls[0], token);
    await window.goto(system.urls[0] + path);
    return window;
  }

  test('an invited user declines and reports, an admin replaces the manager and suspends, and an appeal restores the channel', async () => {
    const [url] = stage().system.urls;
    const [owner, member, invited, colleague] = await signUp(url, 'skua', 'fulmar', 'petrel', 'shearwater');
    const adminToken = await tokenOf(url, 'asha');
    await userClient(url, 'asha', adminToken).ask('mutation { setChannelCreators(creators: EVERYONE) { __typename } }');
    const create = 'mutation { createChannel(input: { name: "Petrel stinks", access: INVITATION }) { channel { id } } }';
    const { id } = (await owner.ask(create)).createChannel.channel;
    for (const { handle } of [member, invited]) await owner.act('setChannelRole', `id: "${id}" user: "${handle}" role: INVITED`);
    await member.act('joinChannel', `id: "${id}"`);

    const reporter = await open(invited.token, `/channels/${id}`);
    await button(reporter, 'Decline').click();
    await reporter.getByRole('link', { name: 'Report channel' }).click();
    await button(reporter, 'Report channel').click();
    await reporter.getByRole('dialog').getByRole('textbox').fill('It insults me.');
    await confirm(reporter, 'Report');
    await reporter.getByRole('dialog').waitFor({ state: 'hidden' });
    await owner.act('updateChannel', `id: "${id}" name: "Sea watch"`);

    const admin = await open(adminToken, '/moderation');
    await admin.getByRole('link', { name: 'Sea watch' }).click();
    await admin.getByText('Petrel stinks').waitFor();
    await admin.getByRole('link', { name: 'Invited by @skua' }).waitFor();
    await admin.getByLabel('Replace managers').check();
    await admin.getByLabel('New manager').selectOption('fulmar');
    await admin.getByLabel('Suspend channel').check();
    await admin.getByLabel('Message to the managers').fill('No insults, please.');
    expect(await axeViolations(admin, 'main')).toEqual([]);
    await button(admin, 'Replace managers · Suspend channel').click();
    await admin.getByText('Channel managers replaced · Channel suspended').waitFor();

    const manager = await open(member.token, `/channels/${id}`);
    await manager.getByRole('link', { name: 'See the decision or appeal' }).click();
    await manager.getByText('No insults, please.').waitFor();
    expect(await axeViolations(manager, 'main')).toEqual([]);
    await manager.locator('.mod-card').getByRole('button').click();
    await manager.getByRole('dialog').getByRole('textbox').fill('I have renamed it.');
    await manager.getByRole('dialog').locator('[type=submit]').click();
    await manager.getByRole('dialog').waitFor({ state: 'hidden' });

    // If the site has other staff, an appeal must go to one of them.
    await userClient(url, 'asha', adminToken).act('setModerator', `handle: "${colleague.handle}" moderator: true`);
    const moderator = await open(colleague.token, `/channels/${id}`);
    await moderator.getByRole('button', { name: /Sea watch/ }).click();
    await moderator.getByRole('menuitem', { name: 'Moderate' }).click();
    await button(moderator, 'Approve appeal').click();
    await confirm(moderator, 'Approve appeal');
    await moderator.getByLabel('Suspend channel').waitFor();
    expect(await member.ask(`{ channel(id: "${id}") { status } }`)).toEqual({ channel: { status: 'ACTIVE' } });
  });

  test('a member learns on Home that the staff have deleted their channel, and can dismiss that', async () => {
    const [url] = stage().system.urls;
    const [owner, member] = await signUp(url, 'noddy', 'booby');
    const admin = userClient(url, 'asha', await tokenOf(url, 'asha'));
    await admin.ask('mutation { setChannelCreators(creators: EVERYONE) { __typename } }');
    const create = 'mutation { createChannel(input: { name: "Egg market", access: OPEN }) { channel { id } } }';
    const { id } = (await owner.ask(create)).createChannel.channel;
    await member.act('joinChannel', `id: "${id}"`);
    await stage().system.caughtUp();
    await admin.act('decideChannel', `id: "${id}" measures: [DELETE]`);
    await stage().system.caughtUp();

    const home = await open(member.token, '/');
    const notice = home.locator('section', { hasText: 'have deleted the channel' });
    await notice.getByText('Egg market').waitFor();
    expect(await axeViolations(home, 'main')).toEqual([]);
    await notice.getByRole('button').click();
    await notice.waitFor({ state: 'detached' });
  });

  test('a manager sees the posts of a member whom they have blocked, in the channel and in a thread', async () => {
    const [url] = stage().system.urls;
    const [owner, member] = await signUp(url, 'razorbill', 'guillemot');
    await userClient(url, 'asha', await tokenOf(url, 'asha')).ask('mutation { setChannelCreators(creators: EVERYONE) { __typename } }');
    const create = 'mutation { createChannel(input: { name: "Ledges", access: OPEN }) { channel { id } } }';
    const { id } = (await owner.ask(create)).createChannel.channel;
    await member.act('joinChannel', `id: "${id}"`);
    const thread = await owner.post('Agenda', { channel: id });
    await member.post('A rude reply', { inReplyTo: thread.id });
    await member.post('A rude post', { channel: id });
    await owner.act('block', `handle: "${member.handle}"`);

    const manager = await open(owner.token, `/channels/${id}`);
    await manager.getByRole('article', { name: 'A rude post' }).waitFor();
    await manager.goto(url + new URL(thread.url).pathname);
    await expect.poll(() => manager.getByRole('article', { name: 'A rude reply' }).count()).toBe(1);
  });
}

import { beforeAll, expect, test } from 'vitest';
import { tokenOf } from '../../support/lived-in/log-in.ts';
import { signUp, userClient, type UserClient } from '../../support/user-client.ts';
import { axeViolations, type Window } from '../../support/windows.ts';
import type { Stage } from './stage.ts';

const name = 'Regatta board';
const button = (window: Window, label: string) => window.getByRole('button', { name: label, exact: true });

export function channelPage(stage: () => Stage): void {
  let [chair, member, applicant] = [] as unknown as [UserClient, UserClient, UserClient];
  let id = '';

  async function open({ token }: UserClient): Promise<Window> {
    const { system, windows } = stage();
    const window = await windows.open({ viewport: { width: 390, height: 667 } });
    await window.logInWithToken(system.urls[0], token);
    await window.goto(`${system.urls[0]}/channels/${id}`);
    return window;
  }

  beforeAll(async () => {
    const [url] = stage().system.urls;
    [chair, member, applicant] = await signUp(url, 'board_chair', 'board_clerk', 'board_guest');
    await userClient(url, 'asha', await tokenOf(url, 'asha')).ask('mutation { setChannelCreators(creators: EVERYONE) { __typename } }');
    const input = `name: "${name}" access: APPROVAL description: "${'We plan the races. '.repeat(25)}"`;
    id = (await chair.ask(`mutation { createChannel(input: { ${input} }) { channel { id } } }`)).createChannel.channel.id;
    await chair.act('setChannelRole', `id: "${id}" user: "${member.handle}" role: INVITED`);
    await member.act('joinChannel', `id: "${id}"`);
    for (const text of ['The rules', 'The dates'])
      await chair.act('pinChannelPost', `id: "${(await chair.post(text, { channel: id })).id}"`);
    await member.post('The buoys have arrived', { channel: id });
    await stage().system.caughtUp();
  });

  test('an outsider reads the description and asks to join', async () => {
    const window = await open(applicant);
    await window.getByText('We plan the races.').waitFor();
    expect(await window.getByText(name).count()).toBe(1);
    expect(await button(window, 'New post').isVisible()).toBe(false);
    await button(window, 'Ask to join').click();
    await window.getByText('Your request is waiting').waitFor();
  });

  test('a manager sees the request and the whole new post, the name once, and one way to post', async () => {
    const window = await open(chair);
    await window.getByRole('link', { name: '1 request to join' }).waitFor();
    const { y, height } = (await window.locator('article', { hasText: 'The buoys' }).boundingBox())!;
    expect(y + height).toBeLessThan((await button(window, 'New post').boundingBox())!.y);
    expect([await window.getByText(name).count(), await window.locator('textarea').count()]).toEqual([1, 0]);

    await window.getByRole('button', { name: 'About this channel' }).click();
    await window.getByText('We plan the races.').waitFor();
    await window.getByRole('button', { name: '2 pinned' }).click();
    await expect.poll(() => window.locator('.channel-pins article').count()).toBe(2);
    expect(await axeViolations(window, 'main')).toEqual([]);
    await button(window, `More options for ${name}`).click();
    await window.getByRole('menuitem', { name: 'Invite people' }).click();
    await button(window, 'Choose people').waitFor();
  });

  test('a member changes an option in the menu, and has no button to post where only managers do', async () => {
    await chair.act('updateChannel', `id: "${id}" posting: MANAGERS`);
    await stage().system.caughtUp();
    const window = await open(member);
    await window.getByText('The buoys').waitFor();
    expect(await button(window, 'New post').isVisible()).toBe(false);
    await button(window, `More options for ${name}`).click();
    await window.getByRole('menuitemcheckbox', { name: 'Hide from Home', checked: false }).click();
    await window.getByRole('menuitemcheckbox', { name: 'Hide from Home', checked: true }).waitFor();
    expect(await axeViolations(window, '[role=menu]')).toEqual([]);
    await expect
      .poll(async () => (await member.ask(`{ channel(id: "${id}") { viewerOptions { hideFromHome } } }`)).channel.viewerOptions)
      .toEqual({ hideFromHome: true });
  });
}

import { beforeAll, expect, test } from 'vitest';
import { tokenOf } from '../../support/lived-in/log-in.ts';
import { signUp, userClient, type UserClient } from '../../support/user-client.ts';
import { axeViolations, type Window } from '../../support/windows.ts';
import type { Stage } from './stage.ts';

const navigation = (window: Window) => window.getByRole('navigation', { name: 'Main' });
const setHidden = (window: Window, isHidden: boolean) =>
  window.evaluate(`Object.defineProperty(document, 'hidden', { value: ${isHidden}, configurable: true });
    document.dispatchEvent(new Event('visibilitychange'))`);

export function channelActivity(stage: () => Stage): void {
  let [cox, rower, visitor] = [] as unknown as [UserClient, UserClient, UserClient];
  let [crew, outings] = ['', ''];

  async function open({ token }: UserClient, width: number, path = '/'): Promise<Window> {
    const { system, windows } = stage();
    const window = await windows.open({ viewport: { width, height: 800 } });
    await window.logInWithToken(system.urls[0], token);
    await window.goto(system.urls[0] + path);
    return window;
  }

  async function createChannel(name: string, access: string): Promise<string> {
    const created = await cox.ask(`mutation { createChannel(input: { name: "${name}", access: ${access} }) { channel { id } } }`);
    const { id } = created.createChannel.channel;
    await cox.act('setChannelRole', `id: "${id}" user: "${rower.handle}" role: INVITED`);
    await rower.act('joinChannel', `id: "${id}"`);
    return id;
  }

  beforeAll(async () => {
    const [url] = stage().system.urls;
    [cox, rower, visitor] = await signUp(url, 'oar_cox', 'oar_stroke', 'oar_guest');
    await userClient(url, 'asha', await tokenOf(url, 'asha')).ask('mutation { setChannelCreators(creators: EVERYONE) { __typename } }');
    [crew, outings] = [await createChannel('Crew', 'INVITATION'), await createChannel('Outings', 'OPEN')];
    await stage().system.caughtUp();
  });

  test('a post marks its channel on a phone and a desktop, and reading it on one clears both', async () => {
    const [phone, desktop] = [await open(rower, 390), await open(rower, 1280)];
    const inSidebar = navigation(desktop).getByRole('link', { name: 'Crew' });
    await inSidebar.waitFor();
    await cox.post('Lake trip in May', { channel: outings });
    await cox.post('Training at six', { channel: crew });
    await inSidebar.getByText('1').waitFor();
    expect(await axeViolations(desktop, 'nav')).toEqual([]);

    await navigation(phone).getByRole('link', { name: 'Channels 2 unread' }).click();
    const rows = phone.locator('.channel-list', { hasText: 'Your channels' }).getByRole('link');
    await expect
      .poll(() => rows.allInnerTexts())
      .toEqual([expect.stringMatching(/^Crew.*Training at six/s), expect.stringMatching(/^Outings/)]);
    expect(await axeViolations(phone, 'main')).toEqual([]);
    await setHidden(phone, true);
    await rows.first().click();
    await phone.locator('.new-mark').waitFor();
    expect(await axeViolations(phone, 'main')).toEqual([]);
    expect(await inSidebar.locator('.badge').count()).toBe(1);
    await setHidden(phone, false);
    await inSidebar.locator('.badge').waitFor({ state: 'detached' });

    await cox.post('Bring a towel', { channel: crew });
    await inSidebar.getByText('1').waitFor();
    await phone.getByRole('button', { name: '1 new post' }).click();
    await inSidebar.locator('.badge').waitFor({ state: 'detached' });
    expect([...phone.complaints, ...desktop.complaints]).toEqual([]);
  });

  test('the composer says who is not in the channel and who can reply, and a manager invites them', async () => {
    const window = await open(cox, 390, `/channels/${crew}`);
    await window.locator('.channel-about').waitFor();
    await window.getByRole('button', { name: 'New post' }).click();
    const field = window.getByLabel('What’s happening?');
    await field.pressSequentially('@oar');
    await window.getByRole('option', { name: /@oar_stroke.*In this channel/ }).waitFor();
    await window.getByRole('option', { name: /@oar_guest.*Not in this channel/ }).click();
    await window.getByText('oar_guest is not in this channel, and will not see this post').waitFor();
    await window.getByText('Members of this channel can reply').waitFor();
    expect(await axeViolations(window, '.composer')).toEqual([]);
    await window.getByRole('button', { name: 'Invite oar_guest' }).click();
    await window.getByText('They have been invited.').waitFor();
    expect(await visitor.ask('{ pendingChannelCount }')).toEqual({ pendingChannelCount: 1 });
    await window.getByRole('dialog').getByRole('button', { name: 'Close' }).click();

    const member = await open(rower, 1280, `/channels/${outings}`);
    await member.getByLabel('What’s happening?').fill('Come along, @oar_guest and @oar_cox ');
    await member.getByText('They can read this post, but must join to reply.').waitFor();
    expect(await member.locator('.outsiders').innerText()).not.toMatch(/oar_cox|Invite/);
  });
}

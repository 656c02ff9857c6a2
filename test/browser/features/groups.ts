import { beforeAll, expect, test } from 'vitest';
import { signUp, type UserClient } from '../../support/user-client.ts';
import { axeViolations, type Window } from '../../support/windows.ts';
import type { Stage } from './stage.ts';

const button = (window: Window, name: string) => window.getByRole('button', { name, exact: true });
const shown = (window: Window, text: string | RegExp) => window.getByRole('log').getByText(text);

async function choose(window: Window, name: string): Promise<void> {
  await button(window, 'More').last().click();
  await window.getByRole('menuitem', { name }).click();
}

async function write(window: Window, text: string): Promise<void> {
  await window.getByRole('textbox', { name: 'Message', exact: true }).fill(text);
  await button(window, 'Send').click();
}

export function groups(stage: () => Stage): void {
  let [avocet, dunlin, godwit] = [] as unknown as [UserClient, UserClient, UserClient];
  let [desktop, phone] = [] as unknown as [Window, Window];

  async function open({ token }: UserClient, path: string, width: number): Promise<Window> {
    const { system, windows } = stage();
    const window = await windows.open({ viewport: { width, height: 800 } });
    await window.logInWithToken(system.urls[0], token);
    await window.goto(system.urls[0] + path);
    return window;
  }

  beforeAll(async () => {
    [avocet, dunlin, godwit] = await signUp(stage().system.urls[0], 'avocet', 'dunlin', 'godwit', 'curlew', 'whimbrel');
    desktop = await open(avocet, '/messages/with?people=dunlin,curlew', 1280);
    phone = await open(godwit, '/messages', 390);
  });

  test('names and extends a group, whose new member accepts it and sees nothing earlier', async () => {
    await write(desktop, 'Shall we ask Godwit?');
    await shown(desktop, 'Shall we').waitFor();
    await choose(desktop, 'Rename group');
    await desktop.getByRole('dialog').getByLabel('Group name').fill('Mudflat walks');
    await button(desktop, 'Save').click();
    await shown(desktop, /named the group/).waitFor();
    await choose(desktop, 'Add people');
    await desktop.getByLabel('Recipients').fill('godwit');
    await button(desktop, 'godwit @godwit').click();
    await button(desktop, 'Add').click();
    await desktop.waitForURL(/messages\/[\da-f-]{36}$/);
    await button(phone, 'Requests 1 unread').click();
    await phone.getByText('Mudflat walks').click();
    await shown(phone, /added.*godwit/).waitFor();
    expect(await phone.getByText('Shall we').count()).toBe(0);
    expect(await axeViolations(phone, '.chat')).toEqual([]);
    await button(phone, 'Accept').click();
    await button(phone, 'Decline').waitFor({ state: 'detached' });
  });

  test('holds back a message that was written before someone joined', async () => {
    await desktop.route('**/graphql', (route) => route.abort());
    await write(desktop, 'Between us');
    await dunlin.act('addGroupMembers', `id: "${desktop.url().split('/').at(-1)}" handles: ["whimbrel"]`);
    await desktop.unrouteAll();
    await desktop.getByText('The members of this group have changed.').waitFor();
    await desktop.getByText(/^To: .*whimbrel/).waitFor();
    await button(desktop, 'Try again').click();
    await shown(phone, 'Between us').waitFor();
  });

  test('lets only the owner remove a member', async () => {
    await choose(desktop, 'Remove someone');
    await desktop.getByRole('radio', { name: 'curlew' }).check();
    expect(await axeViolations(desktop, 'dialog')).toEqual([]);
    await button(desktop, 'Remove from group').click();
    await shown(phone, /avocet.*removed.*curlew/).waitFor();
    await button(phone, 'More').last().click();
    await phone.getByRole('menuitem', { name: 'Add people' }).waitFor();
    expect(await phone.getByRole('menuitem', { name: 'Remove someone' }).count()).toBe(0);
    await phone.keyboard.press('Escape');
  });

  test('leaves a group, and finds it in the archive after a member has deleted their account', async () => {
    await choose(phone, 'Leave group');
    await button(phone, 'Leave group').click();
    await shown(desktop, /godwit.*left the group/).waitFor();
    await dunlin.act('deleteAccount', 'password: "correct horse battery"');
    await shown(desktop, 'Messages from a deleted account').waitFor();
    await phone.getByLabel('Let members add me again').check();
    await choose(desktop, 'Archive');
    await button(desktop, 'Archived').click();
    await desktop.getByText('Mudflat walks').click();
    await button(desktop, 'Unarchive').click();
    await button(desktop, 'Unarchive').waitFor({ state: 'detached' });
    expect([...desktop.complaints, ...phone.complaints]).toEqual([]);
  });
}

import { beforeAll, expect, test } from 'vitest';
import { signUp, type UserClient } from '../../support/user-client.ts';
import { sample } from '../../support/images.ts';
import { eventually } from '../../support/wait-for.ts';
import type { WholeSystem } from '../../support/whole-system.ts';
import { axeViolations, type Window, type Windows } from '../../support/windows.ts';
import type { Stage } from './stage.ts';

const button = (window: Window, name: string) => window.getByRole('button', { name, exact: true });
const field = (window: Window) => window.getByRole('textbox', { name: 'Message', exact: true });
const shown = (window: Window, text: string) => window.getByRole('log').getByText(text, { exact: true });

export function messages(stage: () => Stage): void {
  let system: WholeSystem;
  let windows: Windows;
  let [heron, egret, stork] = [] as unknown as [UserClient, UserClient, UserClient];
  let [desktop, phone] = [] as unknown as [Window, Window];

  async function open({ token }: UserClient, url: string, options: Parameters<Windows['open']>[0]): Promise<Window> {
    const window = await windows.open(options);
    await window.logInWithToken(system.urls[0], token);
    await window.goto(url);
    return window;
  }

  beforeAll(async () => {
    ({ system, windows } = stage());
    [heron, egret, stork] = await signUp(system.urls[0], 'heron', 'egret', 'stork');
    desktop = await open(heron, `${system.urls[0]}/@egret`, { viewport: { width: 1280, height: 800 } });
    phone = await open(egret, system.urls[1], { viewport: { width: 390, height: 800 }, isMobile: true, hasTouch: true });
  });

  test('turns a message request into a conversation, with an image, a read receipt, a deletion and a report', async () => {
    await desktop.getByRole('link', { name: 'Message', exact: true }).press('Enter');
    await desktop.getByText('admins could read them').waitFor();
    await desktop.keyboard.type('Reeds at six?\n');
    await phone.getByRole('link', { name: 'Messages 1 unread' }).tap();
    await button(phone, 'Requests 1 unread').tap();
    await phone.getByText('Reeds at six?').waitFor();
    await phone.getByText('Reeds at six?').tap();
    await field(phone).fill('Here?');
    await phone.locator('input[type=file]').setInputFiles({ name: 'a.jpg', mimeType: 'image/jpeg', buffer: sample('location.jpg') });
    await phone.getByLabel('Alt text for image 1').fill('The reed bed');
    await button(phone, 'Send').tap();
    await eventually(
      () => desktop.evaluate(`document.querySelector('[role=log] img[alt="The reed bed"]')?.naturalWidth`),
      'the image has loaded',
      30_000,
    );
    await shown(phone, 'Read').waitFor();
    expect(await axeViolations(phone, '[role=log]')).toEqual([]);

    await desktop.keyboard.type('Oops\n');
    await shown(phone, 'Oops').tap();
    await button(phone, 'Report').last().tap();
    await phone.getByLabel('Why are you reporting this?').fill('Rude');
    await phone.getByRole('dialog').getByRole('button', { name: 'Report' }).tap();
    await phone.getByText('Thank you.').waitFor();
    await button(desktop, 'Delete message').last().press('Enter');
    await button(desktop, 'Delete').press('Enter');
    await shown(phone, 'Oops').waitFor({ state: 'detached' });
  });

  test('a message that could not be sent survives a reload, and arrives once', async () => {
    await phone.route('**/graphql', (route) => route.abort());
    await field(phone).fill('In a tunnel');
    await button(phone, 'Send').tap();
    await phone.getByText('Sending…').waitFor();
    await phone.unrouteAll();
    await phone.reload();
    await Promise.all([phone, desktop].map((window) => shown(window, 'In a tunnel').waitFor()));
    expect(await phone.getByText('In a tunnel').count()).toBe(1);
  });

  test('selects a group by keyboard, and opens a long conversation at its newest message', async () => {
    for (let at = 0; at < 42; at++) await stork.act('sendMessage', `to: ["heron", "egret"] text: "Line ${at}"`);
    await desktop.getByRole('link', { name: /^Messages/ }).press('Enter');
    await button(desktop, 'New message').press('Enter');
    for (const handle of ['egret', 'stork']) {
      await desktop.getByLabel('Recipients').fill(handle);
      await button(desktop, `${handle} @${handle}`).waitFor();
      await desktop.keyboard.press('Enter');
    }
    expect(await axeViolations(desktop, 'dialog[open]')).toEqual([]);
    await desktop.keyboard.press('Enter');
    expect((await shown(desktop, 'Line 41').boundingBox())!.y).toBeLessThan(800);
    await button(desktop, 'Older messages').press('Enter');
    const { y } = (await shown(desktop, 'Line 0').boundingBox())!;
    await egret.act('sendMessage', 'to: ["heron", "stork"] text: "I am in"');
    await shown(desktop, 'I am in').waitFor();
    // While the user is scrolled up, a new message neither shifts the view nor counts as read.
    expect(Math.abs((await shown(desktop, 'Line 0').boundingBox())!.y - y)).toBeLessThan(2);
    expect(await heron.ask('{ unreadConversations(requests: true) }')).toEqual({ unreadConversations: 1 });
    expect([...desktop.complaints, ...phone.complaints]).toEqual([]);
  });
}

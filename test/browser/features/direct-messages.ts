import { beforeAll, expect, test } from 'vitest';
import { signUp } from '../../support/user-client.ts';
import type { UserClient } from '../../support/user-client.ts';
import { sample } from '../../support/images.ts';
import { eventually } from '../../support/wait-for.ts';
import type { WholeSystem } from '../../support/whole-system.ts';
import { axeViolations } from '../../support/windows.ts';
import type { Window, Windows } from '../../support/windows.ts';
import type { Stage } from './stage.ts';

const button = (window: Window, name: string) => window.getByRole('button', { name, exact: true });
const field = (window: Window) => window.getByRole('textbox', { name: 'Message', exact: true });
const shown = (window: Window, text: string) => window.getByRole('log').getByText(text, { exact: true });

export function messages(stage: () => Stage): void {
  let system: WholeSystem;
  let windows: Windows;
  let [heron, egret, stork] = [] as unknown as [UserClient, UserClient, UserClient];
  let [desk, phone] = [] as unknown as [Window, Window];

  async function open({ token }: UserClient, url: string, options: Parameters<Windows['open']>[0]): Promise<Window> {
    const window = await windows.open(options);
    await window.logInWithToken(system.urls[0], token);
    await window.goto(url);
    return window;
  }

  beforeAll(async () => {
    ({ system, windows } = stage());
    [heron, egret, stork] = await signUp(system.urls[0], 'heron', 'egret', 'stork');
    desk = await open(heron, `${system.urls[0]}/@egret`, { viewport: { width: 1280, height: 800 } });
    phone = await open(egret, system.urls[1], { viewport: { width: 390, height: 800 }, isMobile: true, hasTouch: true });
  });

  test('a request from a profile becomes a talk, with a picture, a read mark, a deletion and a report', async () => {
    await desk.getByRole('link', { name: 'Message', exact: true }).press('Enter');
    await desk.getByText('operators could read them').waitFor();
    await desk.keyboard.type('Reeds at six?\n');
    await phone.getByRole('link', { name: 'Messages 1 unread' }).tap();
    await button(phone, 'Requests 1 unread').tap();
    await phone.getByText('Reeds at six?').waitFor();
    await phone.getByText('Reeds at six?').tap();
    await field(phone).fill('Here?');
    await phone.locator('input[type=file]').setInputFiles({ name: 'a.jpg', mimeType: 'image/jpeg', buffer: sample('location.jpg') });
    await phone.getByLabel('Alt text for image 1').fill('The reed bed');
    await button(phone, 'Send').tap();
    await eventually(
      () => desk.evaluate(`document.querySelector('[role=log] img[alt="The reed bed"]')?.naturalWidth`),
      'the picture',
      30_000,
    );
    await shown(phone, 'Read').waitFor();
    expect(await axeViolations(phone, '[role=log]')).toEqual([]);

    await desk.keyboard.type('Oops\n');
    await shown(phone, 'Oops').tap();
    await button(phone, 'Report').last().tap();
    await phone.getByLabel('Why are you reporting this?').fill('Rude');
    await phone.getByRole('dialog').getByRole('button', { name: 'Report' }).tap();
    await phone.getByText('Thank you.').waitFor();
    await button(desk, 'Delete message').last().press('Enter');
    await button(desk, 'Delete').press('Enter');
    await shown(phone, 'Oops').waitFor({ state: 'detached' });
  });

  test('a message that could not be sent survives a reload, and arrives once', async () => {
    await phone.route('**/graphql', (route) => route.abort());
    await field(phone).fill('In a tunnel');
    await button(phone, 'Send').tap();
    await phone.getByText('Sending…').waitFor();
    await phone.unrouteAll();
    await phone.reload();
    await Promise.all([phone, desk].map((window) => shown(window, 'In a tunnel').waitFor()));
    expect(await phone.getByText('In a tunnel').count()).toBe(1);
  });

  test('a group is chosen by keyboard, and a long talk opens at its end', async () => {
    for (let at = 0; at < 42; at++) await stork.act('sendMessage', `to: ["heron", "egret"] text: "Line ${at}"`);
    await desk.getByRole('link', { name: /^Messages/ }).press('Enter');
    await button(desk, 'New message').press('Enter');
    for (const handle of ['egret', 'stork']) {
      await desk.getByLabel('Recipients').fill(handle);
      await button(desk, `${handle} @${handle}`).waitFor();
      await desk.keyboard.press('Enter');
    }
    expect(await axeViolations(desk, 'dialog[open]')).toEqual([]);
    await desk.keyboard.press('Enter');
    expect((await shown(desk, 'Line 41').boundingBox())!.y).toBeLessThan(800);
    await button(desk, 'Older messages').press('Enter');
    const { y } = (await shown(desk, 'Line 0').boundingBox())!;
    await egret.act('sendMessage', 'to: ["heron", "stork"] text: "I am in"');
    await shown(desk, 'I am in').waitFor();
    // Who reads further up is not moved, and has not read it.
    expect(Math.abs((await shown(desk, 'Line 0').boundingBox())!.y - y)).toBeLessThan(2);
    expect(await heron.ask('{ unreadConversations(requests: true) }')).toEqual({ unreadConversations: 1 });
    expect([...desk.complaints, ...phone.complaints]).toEqual([]);
  });
}

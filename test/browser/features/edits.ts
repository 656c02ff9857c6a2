import { beforeAll, expect, test } from 'vitest';
import { signUp, type UserClient } from '../../support/user-client.ts';
import { sample, upload } from '../../support/images.ts';
import type { WholeSystem } from '../../support/whole-system.ts';
import { axeViolations, type Window, type Windows } from '../../support/windows.ts';
import type { Stage } from './stage.ts';

export function edits(stage: () => Stage): void {
  let system: WholeSystem;
  let windows: Windows;
  let linnet: Window, siskin: Window;

  const press = (window: Window, name: string | RegExp) => window.getByRole('button', { name, exact: true }).last().press('Enter');
  async function choose(window: Window, post: RegExp, item: string, menu = 'More'): Promise<void> {
    await window.getByRole('article', { name: post }).last().getByRole('button', { name: menu }).press('Enter');
    await window.getByRole('menuitem', { name: item, exact: true }).press('Enter');
  }

  async function open({ token }: UserClient, width: number): Promise<Window> {
    const window = await windows.open({ viewport: { width, height: 800 } });
    await window.logInWithToken(system.urls[0], token);
    await window.goto(system.urls[0]);
    return window;
  }

  beforeAll(async () => {
    ({ system, windows } = stage());
    const [author, reader] = await signUp(system.urls[0], 'linnet', 'siskin');
    await reader.act('follow', 'handle: "linnet"');
    await author.post('My frist song', { media: [{ id: (await upload(system.urls[0], author.token!)).id }] });
    [linnet, siskin] = await Promise.all([open(author, 390), open(reader, 1280)]);
  });

  test('shows an edit live in the post and its quote, and lets the author revoke the quote', async () => {
    await choose(siskin, /frist/, 'Quote', 'Repost');
    await siskin.getByRole('dialog').getByLabel('What’s happening?').fill('Hear this');
    await siskin.keyboard.press('Control+Enter');
    await siskin.getByRole('link', { name: /My frist song/ }).waitFor();

    await choose(linnet, /frist/, 'Edit');
    await linnet.getByLabel('Text', { exact: true }).fill('My first song');
    await linnet.getByLabel('Alt text for image 1').fill('The stage');
    await linnet
      .locator('dialog input[type=file]')
      .setInputFiles({ name: 'a.png', mimeType: 'image/png', buffer: sample('transparent.png') });
    expect(await axeViolations(linnet, 'dialog[open]')).toEqual([]);
    await press(linnet, 'Save');
    await siskin.getByRole('link', { name: /My first song Edited.*The stage/ }).waitFor();
    await press(siskin, /^Edited/);
    await siskin.getByRole('dialog').getByText('My frist song').waitFor();
    expect(await siskin.getByRole('dialog').getByRole('link').count()).toBe(3);
    expect(await axeViolations(siskin, 'dialog[open]')).toEqual([]);
    await siskin.keyboard.press('Escape');

    await choose(linnet, /first/, 'Quotes');
    await choose(linnet, /Hear this/, 'Detach my post');
    await press(linnet, 'Detach my post');
    await siskin.getByText('The quoted post was removed by its author.').waitFor();
  });

  test('creates a poll and votes by keyboard', async () => {
    await siskin.getByLabel('What’s happening?').fill('@linnet When do we sing?');
    await press(siskin, 'Poll');
    for (const [at, text] of ['At dawn', 'At dusk', 'At dusk'].entries()) await siskin.getByLabel(`Option ${at + 1}`).fill(text);
    await siskin.getByText('2 to 4 different options').waitFor();
    await siskin.getByLabel('Option 3').fill('Never');
    await siskin.getByLabel('Let voters change their vote').check();
    await siskin.keyboard.press('Control+Enter');
    await siskin.getByRole('radio', { name: 'Never' }).waitFor();

    await linnet.getByRole('link', { name: /^Notifications/ }).click();
    await linnet.getByRole('radio', { name: 'At dawn' }).press('ArrowDown');
    await press(linnet, 'Vote');
    await linnet.getByRole('img', { name: 'Your vote' }).waitFor();
    await linnet.getByText('When do we sing?').click();
    await linnet
      .getByRole('article', { name: /^Post by/ })
      .getByText('At dusk100%')
      .waitFor();
  });

  test('changes a vote', async () => {
    await press(linnet, 'Change vote');
    expect(await linnet.getByRole('radio', { name: 'At dusk' }).isChecked()).toBe(true);
    await linnet.getByRole('radio', { name: 'Never' }).check();
    await press(linnet, 'Vote');
    await linnet.getByText('Never100%').waitFor();
    await linnet.getByRole('button', { name: 'Change vote' }).waitFor();
  });

  test('ends a poll early, which a voter sees at once', async () => {
    await choose(siskin, /When do we sing/, 'End poll');
    await press(siskin, 'End poll');
    for (const window of [siskin, linnet]) await window.getByText('This poll has ended.').waitFor();
    expect(await linnet.getByRole('button', { name: 'Change vote' }).count()).toBe(0);
  });
}

import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { findBrowser } from '../support/browser.ts';
import { signUp } from '../support/people-online.ts';
import type { Online } from '../support/people-online.ts';
import { sample, upload } from '../support/pictures.ts';
import { startWholeSystem } from '../support/whole-system.ts';
import type { WholeSystem } from '../support/whole-system.ts';
import { objectionsOfAxe, openWindows } from '../support/windows.ts';
import type { Window, Windows } from '../support/windows.ts';

describe.skipIf((await findBrowser()) === undefined)('edits, quotes and polls, in two browsers (skipped without Chromium)', () => {
  let system: WholeSystem;
  let windows: Windows;
  let wren: Window, robin: Window;

  const press = (window: Window, name: string | RegExp) => window.getByRole('button', { name, exact: true }).last().press('Enter');
  async function choose(window: Window, post: RegExp, item: string): Promise<void> {
    await window.getByRole('article', { name: post }).last().getByRole('button', { name: 'More' }).press('Enter');
    await window.getByRole('menuitem', { name: item, exact: true }).press('Enter');
  }

  async function open({ token }: Online, width: number): Promise<Window> {
    const window = await windows.open({ viewport: { width, height: 800 } });
    await window.addInitScript(`localStorage['starling:/:token'] ??= '"${token}"'`);
    await window.goto(system.urls[0]);
    return window;
  }

  beforeAll(async () => {
    [system, windows] = await Promise.all([startWholeSystem(), openWindows()]);
    const [author, reader] = await signUp(system.urls[0], 'wren', 'robin');
    await reader.act('follow', 'handle: "wren"');
    await author.post('My frist song', { media: [{ id: (await upload(system.urls[0], author.token!)).id }] });
    [wren, robin] = await Promise.all([open(author, 390), open(reader, 1280)]);
  });
  afterAll(async () => {
    await windows?.close();
    await system?.stop();
  });

  test('a correction appears by itself in the post and in its quote, which can be revoked', async () => {
    await choose(robin, /frist/, 'Quote');
    await robin.getByRole('dialog').getByLabel('What is going on?').fill('Hear this');
    await robin.keyboard.press('Control+Enter');
    await robin.getByRole('link', { name: /My frist song/ }).waitFor();

    await choose(wren, /frist/, 'Edit');
    await wren.getByLabel('Text', { exact: true }).fill('My first song');
    await wren.getByLabel('Description of picture 1').fill('The stage');
    await wren
      .locator('dialog input[type=file]')
      .setInputFiles({ name: 'a.png', mimeType: 'image/png', buffer: sample('transparent.png') });
    expect(await objectionsOfAxe(wren)).toEqual([]);
    await press(wren, 'Save');
    await robin.getByRole('link', { name: /My first song Edited.*The stage/ }).waitFor();
    await press(robin, /^Edited/);
    await robin.getByRole('dialog').getByText('My frist song').waitFor();
    expect(await robin.getByRole('dialog').getByRole('link').count()).toBe(3);
    expect(await objectionsOfAxe(robin)).toEqual([]);
    await robin.keyboard.press('Escape');

    await choose(wren, /first/, 'Who quoted');
    await wren.evaluate('window.confirm = () => true');
    await choose(wren, /Hear this/, 'Take my post out');
    await robin.getByText('The quoted post was taken out by its author.').waitFor();
    await wren.getByRole('dialog').getByRole('button', { name: 'Close' }).click();
  });

  test('a poll is asked, and answered by keyboard', async () => {
    await robin.getByLabel('What is going on?').fill('@wren When do we sing?');
    await press(robin, 'Poll');
    for (const [at, text] of ['At dawn', 'At dusk', 'At dusk'].entries()) await robin.getByLabel(`Option ${at + 1}`).fill(text);
    await robin.getByText('2 to 4 different options').waitFor();
    await robin.getByLabel('Option 3').fill('Never');
    await robin.keyboard.press('Control+Enter');
    await robin.getByRole('radio', { name: 'Never' }).waitFor();

    await wren.getByRole('link', { name: /^Notifications/ }).click();
    await wren.getByRole('radio', { name: 'At dawn' }).press('ArrowDown');
    expect(await objectionsOfAxe(wren)).toEqual([]);
    await press(wren, 'Vote');
    await wren.getByRole('img', { name: 'Your vote' }).waitFor();
    await wren.getByText('When do we sing?').click();
    await wren
      .getByRole('article', { name: /^Post by/ })
      .getByText('At dusk100%')
      .waitFor();
  });
});

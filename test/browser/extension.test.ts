import { expect, onTestFinished, test } from 'vitest';
import { probe } from '../network/extension/probe.ts';
import { useProbeSystem } from '../network/extension/probe-system.ts';
import { findBrowser } from '../support/browser.ts';
import { password } from '../support/system-client.ts';
import { openWindows } from '../support/windows.ts';

const chromium = await findBrowser();
const { url } = useProbeSystem();

test.skipIf(chromium === undefined)(
  'the site shows why a rule refused a post, and keeps the draft (skipped without Chromium)',
  async () => {
    const windows = await openWindows();
    onTestFinished(() => windows.close());
    const window = await windows.open();
    await window.goto(url());
    await window.getByRole('link', { name: 'Log in' }).first().click();
    await window.getByLabel('Username').fill('ada');
    await window.getByLabel('Password', { exact: true }).fill(password);
    await window.keyboard.press('Enter');
    const composer = window.getByLabel('What’s happening?');
    await composer.fill('Buy');
    for (const [rule, message] of [
      [() => 'No <b>advertising</b>, please.', 'No <b>advertising</b>, please.'],
      [() => Promise.reject(new Error('broken')), 'The server could not check your post'],
    ] as const) {
      probe.beforePost = rule;
      await window.getByRole('button', { name: 'Post', exact: true }).click();
      await window.getByText(message).waitFor();
      expect(await composer.inputValue()).toBe('Buy');
    }
  },
);

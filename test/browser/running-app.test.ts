// Runs the example as a product would: copied out of the checkout, with the packed packages.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cp } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { findBrowser } from '../support/browser.ts';
import { runShell } from '../support/code-blocks.ts';
import { installPacked, typeErrors } from '../support/install-packed.ts';
import { neutralEnvironment } from '../support/neutral-environment.ts';
import { endOrphans } from '../support/starling-process.ts';
import { endWithRunner } from '../support/end-with-runner.ts';
import { createTempDir, type TempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';
import { axeViolations, openWindows, type Window, type Windows } from '../support/windows.ts';

const chromium = await findBrowser();

async function startApp(cwd: string) {
  const child = spawn(process.execPath, ['main.js'], { cwd, env: { ...neutralEnvironment(), PORT: '0' } });
  endWithRunner(child);
  const exited = once(child, 'exit');
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.setEncoding('utf8').on('data', (text: string) => (output += text));
  await eventually(() => child.exitCode !== null || output.includes('app is at'), 'the app starts', 60_000);
  expect(child.exitCode, output).toBeNull();
  return {
    url: /app is at (\S+)/.exec(output)![1]!,
    output: () => output,
    async stop(signal: NodeJS.Signals): Promise<number | null> {
      child.kill(signal);
      return (await exited)[0];
    },
  };
}

async function addRun(window: Window, kilometers: string, text: string): Promise<void> {
  await window.getByLabel('Kilometers').fill(kilometers);
  await window.getByLabel('How was it?').fill(text);
  await window.getByRole('button', { name: 'Add run' }).click();
}

async function expectTexts(window: Window, selector: string, ...texts: string[]): Promise<void> {
  await expect.poll(() => window.locator(selector).allTextContents(), { timeout: 20_000 }).toEqual(texts);
}

describe.skipIf(chromium === undefined)('the running app (skipped without Chromium)', () => {
  let directory: TempDir;
  let windows: Windows;
  let app: Awaited<ReturnType<typeof startApp>>;
  let ada: Window;
  let ben: Window;
  const starling = (command: string) => runShell(`npx starling ${command}`, { cwd: directory.path });

  beforeAll(async () => {
    [directory, windows] = await Promise.all([createTempDir('running-app'), openWindows()]);
    await cp(new URL('../../examples/running-app', import.meta.url), directory.path, { recursive: true });
    await installPacked(directory.path, 'starling', 'starling-client');
    app = await startApp(directory.path);
    [ada, ben] = await Promise.all([windows.open(), windows.open({ viewport: { width: 390, height: 844 } })]);
    await Promise.all([ada.goto(app.url), ben.goto(`${app.url}?user=Ben`)]);
  }, 600_000);
  afterAll(async () => {
    await windows?.close();
    await app?.stop('SIGTERM');
    await endOrphans(join(directory.path, 'data'));
    await directory.remove();
  });

  test('its extension matches the published types', async () => {
    expect(await typeErrors(directory.path, '--allowJs', '--checkJs', 'extension.js')).toBe('');
  });

  test("runs appear in everyone's feed and on the leaderboard", async () => {
    await addRun(ada, '5.2', 'An easy loop around the lake.');
    await addRun(ben, '8', 'Hills, and then more hills.');
    for (const window of [ada, ben]) {
      await expectTexts(window, 'h3', 'Ben ran 8.0 km', 'Ada ran 5.2 km', 'Cy ran 12.0 km');
      await expectTexts(window, 'li', 'Ben 8.0 km', 'Ada 5.2 km');
    }
  });

  test('kudos raise a run in the ranking, and reach the push provider', async () => {
    await ben.locator('article', { hasText: 'Ada' }).getByRole('button').click();
    await expectTexts(ben, 'article button:disabled', 'Kudos · 1');
    await expect.poll(app.output).toContain('Push to 0b9f6c1e-5d52-4c0a-9f0e-3a1d7c2b8e41: Ben gave you kudos');
    await expectTexts(ben, 'h3', 'Ada ran 5.2 km', 'Ben ran 8.0 km', 'Cy ran 12.0 km');
  });

  test('the webhook congratulates a long run, and refuses an unsigned request', async () => {
    await addRun(ada, '21.1', 'My first half marathon!');
    await expectTexts(ben, 'blockquote', 'Running club: Double digits. Well done!');
    expect((await fetch(`${app.url}/webhook`, { method: 'POST' })).status).toBe(401);
    expect([...(await axeViolations(ben, 'body')), ...ada.complaints, ...ben.complaints]).toEqual([]);
  });

  test("the extension's rules reach the user", async () => {
    await addRun(ben, '3', 'New shoes, buy now');
    await expectTexts(ben, '#error', 'No advertising, please.');
    await ben.locator('article', { hasText: 'Ben' }).getByRole('button').click();
    await expectTexts(ben, '#error', 'You cannot give kudos to your own run.');
  });

  test('visitors to Starling itself can only log in, and staff then see the posts', async () => {
    const { starlingUrl } = (await (await fetch(`${app.url}/api/config`)).json()) as { starlingUrl: string };
    await runShell('echo "correct horse" | npx starling user create staff', { cwd: directory.path });
    const visitor = await windows.open();
    for (const path of ['/', '/join', '/@club', '/everyone']) {
      await visitor.goto(starlingUrl + path);
      await visitor.getByRole('heading', { name: 'Welcome back' }).waitFor();
      expect(await visitor.getByText('Sign up').count()).toBe(0);
    }
    await visitor.locator('[name=username]').fill('staff');
    await visitor.locator('[name=password]').fill('correct horse');
    await visitor.keyboard.press('Enter');
    await visitor.getByText('Hills, and then more hills.').waitFor();
  });

  test('nothing changes after kill -9, a replay and a redelivery of all events', async () => {
    await app.stop('SIGKILL');
    app = await startApp(directory.path);
    expect(await starling('replay')).toContain('extension: the rows are equal, swapped\n  10 rows in 6 tables');
    await starling('webhook seek start');
    await eventually(async () => JSON.parse(await starling('status --json')).webhook.lagSeconds === 0, 'the webhook catches up', 30_000);
    expect((await starling('events --user club --types post.created')).split('\n')).toEqual([expect.stringContaining('Well done')]);
    expect(await starling('events --user 7e2a4d90-1c6b-4f38-8a57-d94b0e6f2c13 --types user.created')).toMatch(/^.*"name":"Ben".*$/);
    await ben.goto(`${app.url}?user=Ben`);
    await expectTexts(ben, 'h3', 'Ada ran 21.1 km', 'Ada ran 5.2 km', 'Ben ran 8.0 km', 'Cy ran 12.0 km');
    await expectTexts(ben, 'li', 'Ada 26.3 km', 'Ben 8.0 km');
  });

  test('the club congratulates more often than the rate limits allow a user', async () => {
    const headers = { 'content-type': 'application/json', 'demo-user': '7e2a4d90-1c6b-4f38-8a57-d94b0e6f2c13' };
    for (let count = 0; count < 11; count += 1)
      expect((await fetch(`${app.url}/api/runs`, { method: 'POST', headers, body: '{"meters":10000}' })).status).toBe(200);
    const countReplies = async () => (await starling('events --user club --types post.created')).split('\n').length;
    await expect.poll(countReplies, { timeout: 20_000, interval: 500 }).toBe(12);
    expect(await app.stop('SIGINT')).toBe(0);
  });
});

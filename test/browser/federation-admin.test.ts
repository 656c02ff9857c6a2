import { readFile } from 'node:fs/promises';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { findBrowser } from '../support/browser.ts';
import { startScriptedPeer, type ScriptedPeer } from '../support/federation/scripted-peer.ts';
import { startFederatedSystem, type FederatedSystem } from '../support/federation/system.ts';
import { quietJob } from '../support/moderated-site.ts';
import { signUp, type UserClient } from '../support/user-client.ts';
import { axeViolations, openWindows, type Window, type Windows } from '../support/windows.ts';

describe.skipIf((await findBrowser()) === undefined)("the operator's federation page (skipped without Chromium)", () => {
  let system: FederatedSystem;
  let peer: ScriptedPeer;
  let root: UserClient;
  let windows: Windows;
  let window: Window;
  const click = (name: string) => window.getByRole('button', { name, exact: true }).click();

  beforeAll(async () => {
    peer = await startScriptedPeer();
    system = await startFederatedSystem([peer.origin]);
    [root] = await signUp(system.origin, 'root');
    await system.runJob({ job: 'set-operator', arguments: { handle: 'root' } }, quietJob);
    await peer.user('bob').send(system, 'Follow', `${system.origin}/users/root`);
    await system.settled();
    windows = await openWindows();
    window = await windows.open({ viewport: { width: 390, height: 800 } });
    await window.logInWithToken(system.origin, root.token);
  });

  afterAll(async () => {
    await windows?.close();
    await system?.stop();
    peer?.stop();
  });

  test("shows a server's error as text, and retries its backlog", async () => {
    peer.intercept = (_, response) => Boolean(response.writeHead(503, { 'retry-after': '3600' }).end('<b>Maintenance</b>'));
    await root.post('Hello');
    await window.goto(`${system.origin}/moderation`);
    await window.getByRole('link', { name: 'Federation' }).click();
    await window.getByText('status 503: <b>Maintenance</b>').waitFor();
    expect(await axeViolations(window, 'main')).toEqual([]);
    peer.intercept = undefined;
    await click('Retry now');
    await window.getByText('Delivery failing').waitFor({ state: 'detached' });
  });

  test('shows the affected follows before it suspends a server', async () => {
    await click('Block or allow');
    await window.getByLabel('Reason').fill('Spam');
    await click('Save');
    await window.getByText('Follows from them to your members1').waitFor();
    expect(await window.getByLabel('Reason').inputValue()).toBe('Spam');
    expect((await root.ask('{ domainPolicy { rules { domain } } }')).domainPolicy.rules).toEqual([]);
    await click('Confirm');
    await window.getByRole('article').getByText('Suspended').waitFor();
  });

  test('imports a list that is larger than a request, and exports it', async () => {
    const rows = Array.from({ length: 2_000 }, (_, index) => `spam${index}.example,silence,true,false,"Spam, ads",false`);
    await click('Domain rules');
    await window
      .locator('input[accept=".csv,.txt"]')
      .setInputFiles({ name: 'list.csv', mimeType: 'text/csv', buffer: Buffer.from([...rows, 'o**.example'].join('\n')) });
    await click('Continue');
    await window.getByText('New rules2,000').waitFor();
    await click('Confirm');
    await window.getByText('spam0.example').waitFor();
    const [download] = await Promise.all([window.waitForEvent('download'), click('Export block list')]);
    expect((await readFile(await download.path(), 'utf8')).trim().split('\n').slice(2)).toEqual(rows.toSorted());
    expect(window.complaints).toEqual([]);
  });
});

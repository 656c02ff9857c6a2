import { readFile } from 'node:fs/promises';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { findBrowser } from '../support/browser.ts';
import { startScriptedPeer, type ScriptedPeer } from '../support/federation/scripted-peer.ts';
import { startFederatedSystem, type FederatedSystem } from '../support/federation/system.ts';
import { quietOperation } from '../support/moderated-site.ts';
import { signUp, type UserClient } from '../support/user-client.ts';
import { axeViolations, openWindows, type Window, type Windows } from '../support/windows.ts';
import { inspect } from '../support/inspect-screen.ts';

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
    await system.runOperation({ job: 'set-operator', arguments: { handle: 'root' } }, quietOperation);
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

  test('links the pages to their ActivityPub documents and to the sites in a profile', async () => {
    await root.act('updateProfile', 'fields: [{ name: "Blog", value: "https://blog.example/" }]');
    const { id, url } = await root.post('Linked');
    await system.caughtUp();
    const profile = await (await fetch(`${system.origin}/@root`)).text();
    expect(profile).toContain('<link rel="me" href="https://blog.example/" />');
    expect(profile).toContain(`<link rel="alternate" type="application/activity+json" href="${system.origin}/users/root" />`);
    expect((await fetch(url, { method: 'HEAD' })).headers.get('link')).toContain(`<${system.origin}/objects/${id}>; rel="alternate"`);
  });

  test('shows a budget that is used up, and what a purge would delete', async () => {
    await system.services.federation.budgets.charge(peer.host, 'REPORTS', 1_000);
    await click('Purge content');
    await window.getByText('Follows in both directions1').waitFor();
    await inspect(window, 'purge-dialog', 'dialog');
    await click('Close');
    await window.reload();
    await window.getByText('Daily budget for reports used up').waitFor();
    await inspect(window, 'budget-used-up', '.federation-facts');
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

  test('lets a member block a domain on a profile, import a list and unblock a domain', async () => {
    await root.act('changeDomainRules', `remove: ["${peer.host}"]`);
    const handle = `bob@${peer.host}`;
    await expect.poll(async () => (await root.ask(`{ user(handle: "${handle}") { handle } }`)).user).not.toBeNull();
    await window.goto(`${system.origin}/@${handle}`);
    // The item is loaded after the profile, and an open menu does not change.
    const item = window.getByRole('menuitem', { name: `Block ${peer.host}` });
    await expect
      .poll(async () => {
        await window.keyboard.press('Escape');
        await window.getByRole('main').getByRole('button', { name: /^More/ }).first().click();
        await window.getByRole('menuitem').first().waitFor();
        return item.count();
      })
      .toBe(1);
    await item.click();
    await window.getByText('Your followers there are removed').waitFor();
    await inspect(window, 'domain-block-dialog', 'dialog');
    await click('Block');
    await window.getByRole('dialog').waitFor({ state: 'detached' });

    await window.goto(`${system.origin}/settings/privacy`);
    const file = { name: 'blocked_domains.csv', mimeType: 'text/csv', buffer: Buffer.from('one.example\ntwo.example\n') };
    await window.locator('input[accept=".csv,.txt"]').setInputFiles(file);
    await window.getByRole('dialog').getByRole('button', { name: 'Block', exact: true }).click();
    await click('Unblock one.example');
    await click('Unblock');
    await expect.poll(() => window.locator('.blocked-domain bdi').allTextContents()).toEqual(['two.example', peer.host]);
    await window.locator('.blocked-domain').last().scrollIntoViewIfNeeded();
    await inspect(window, 'blocked-domains', '.blocked-domain');
  });
});

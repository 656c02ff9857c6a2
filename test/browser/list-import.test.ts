import { afterAll, describe, expect, onTestFinished, test } from 'vitest';
import { findBrowser } from '../support/browser.ts';
import { startScriptedPeer } from '../support/federation/scripted-peer.ts';
import { freeOrigins } from '../support/federation/system.ts';
import { inspect, viewport } from '../support/inspect-screen.ts';
import { useModeratedSite } from '../support/moderated-site.ts';
import { openWindows } from '../support/windows.ts';

const peer = await startScriptedPeer();
afterAll(() => peer.stop());
const origin = (await freeOrigins(1))[0]!;

describe.skipIf((await findBrowser()) === undefined)('importing a follow list (skipped without Chromium)', () => {
  const { join } = useModeratedSite({ federation: 'true', federationOrigins: peer.origin, publicUrl: origin, port: new URL(origin).port });

  test.each(['en', 'ar'])("in %s, a user uploads Mastodon's file, leaves, and later sees what was skipped", async (locale) => {
    const windows = await openWindows();
    onTestFinished(() => windows.close());
    const [user, window] = [await join(), await windows.open({ viewport, locale })];
    const [bob, missing] = [peer.user('bob'), `someone_who_has_deleted_their_account@${peer.host}`];
    await window.logInWithToken(origin, user.token);
    await window.goto(`${origin}/settings/data`);
    const csv = `sep=,\nShow boosts,Account address,Languages\ntrue,${bob.handle},en\ntrue,${missing},\n`;
    await window
      .locator('.import [type=file]')
      .setInputFiles({ name: 'following_accounts.csv', mimeType: 'text/csv', buffer: Buffer.from(csv) });
    await window.getByText('Languages').waitFor();
    await inspect(window, `list-import-form-${locale}`, '[value=FOLLOWS]:checked');
    await window.locator('.import [type=submit]').click();
    await inspect(window, `list-import-running-${locale}`, '.import-card');
    await window.reload();
    await inspect(window, `list-import-done-${locale}`, '.import-failures');
    expect(await window.locator('.import-failures th').allTextContents()).toEqual([missing]);
    expect((await user.ask(`{ user(handle: "${bob.handle}") { viewerRequested } }`)).user.viewerRequested).toBe(true);
    await window.locator('.import-card button').click();
    await window.locator('.import-card').waitFor({ state: 'detached' });
  });
});

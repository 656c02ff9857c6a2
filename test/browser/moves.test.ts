import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { translatorOf } from '../../src/i18n/catalogue.ts';
import { findBrowser } from '../support/browser.ts';
import { startScriptedPeer, type ScriptedPeer } from '../support/federation/scripted-peer.ts';
import { startFederatedSystem, type FederatedSystem } from '../support/federation/system.ts';
import { inspect, viewport } from '../support/inspect-screen.ts';
import { signUp } from '../support/user-client.ts';
import { openWindows, type Windows } from '../support/windows.ts';

describe.skipIf((await findBrowser()) === undefined)('moving an account on a phone (skipped without Chromium)', () => {
  let peer: ScriptedPeer;
  let system: FederatedSystem;
  let windows: Windows;
  beforeAll(async () => {
    peer = await startScriptedPeer();
    [system, windows] = await Promise.all([startFederatedSystem([peer.origin]), openWindows()]);
  });
  afterEach(() => windows.vacate());
  afterAll(async () => {
    await windows?.close();
    await system?.stop();
    peer.stop();
  });

  test.for(['en', 'ar'] as const)('a user adds an alias, moves away and undoes both (%s)', async (locale) => {
    const [{ origin }, t] = [system, translatorOf(locale)];
    const [user] = await signUp(origin, `mover_${locale}`);
    const other = peer.user(`a_rather_long_username_${locale}`);
    const window = await windows.open({ viewport, locale });
    const press = (name: string) => window.getByRole('main').getByRole('button', { name, exact: true }).click();
    await window.logInWithToken(origin, user.token);
    await window.goto(`${origin}/settings`);
    await window.getByRole('link', { name: t('moves.title') }).click();

    await window.getByLabel(t('moves.oldAccount')).fill(other.handle);
    await press(t('moves.addAlias'));
    await window.locator('.aliases li').waitFor();
    await window.getByLabel(t('moves.newAccount')).fill(other.handle);
    await window.getByRole('checkbox').check();
    await press(t('moves.submit'));
    await inspect(window, `move-${locale}`, 'main .error:not(:empty)');

    other.document['alsoKnownAs'] = `${origin}/users/${user.handle}`;
    await press(t('moves.submit'));
    await inspect(window, `moved-${locale}`, '.moved-notice');
    await window.follow(`${origin}/@${user.handle}`);
    await inspect(window, `moved-profile-${locale}`, '.profile .moved-notice');
    expect(await window.locator('.moved-notice').innerText()).toContain(other.handle);

    await window.locator('.moved-notice .button').click();
    await press(t('moves.cancel'));
    await window.getByLabel(t('moves.newAccount')).waitFor();
    await press(t('common.remove'));
    await window.locator('.aliases li').waitFor({ state: 'detached' });
  });
});

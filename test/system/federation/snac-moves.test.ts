import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { relatedHandles } from '../../support/federation/reads.ts';
import { startScriptedPeer, type ScriptedPeer } from '../../support/federation/scripted-peer.ts';
import { hasSnac, startSnac, type Snac } from '../../support/federation/snac.ts';
import { freeOrigins, startFederatedSystem, type FederatedSystem } from '../../support/federation/system.ts';
import { signUp } from '../../support/user-client.ts';

/** snac2 works through its queues every few seconds. */
const patiently = { timeout: 40_000, interval: 200 };

describe.skipIf(!hasSnac)('with snac2', () => {
  let system: FederatedSystem;
  let snac: Snac;
  let third: ScriptedPeer;

  beforeAll(async () => {
    third = await startScriptedPeer();
    snac = await startSnac((await freeOrigins(1))[0]!);
    system = await startFederatedSystem([snac.origin, third.origin]);
  });
  beforeEach(({ onTestFailed }) => onTestFailed(() => console.error(snac.log().slice(-3_000))));
  afterAll(() => Promise.all([system.stop(), snac.stop()]).then(third.stop));

  test('bob follows ada to her new server', async () => {
    const [ada] = await signUp(system.origin, 'ada');
    const uri = `${system.origin}/users/ada`;
    const target = third.user('ada', { alsoKnownAs: [uri] });
    await snac.command('follow', uri);
    await expect.poll(() => relatedHandles(ada, 'followers'), patiently).toEqual([snac.handle]);
    await ada.post('I am moving');
    await snac.shows('I am moving');
    // snac2 does not fetch the target of a Move, so it follows only an account that it already knows.
    await snac.command('actor', target.uri);

    expect(await ada.act('moveAccount', `address: "${target.handle}"`)).toBeUndefined();
    await expect
      .poll(() => third.received, patiently)
      .toContainEqual(expect.objectContaining({ type: 'Follow', actor: snac.uri, object: target.uri }));
  });

  test('bob moves to Starling with his follower', async () => {
    const [bob, fan] = await signUp(system.origin, 'bob', 'fan');
    await fan.act('follow', `handle: "${snac.handle}"`);
    await expect.poll(() => relatedHandles(fan, 'following'), patiently).toEqual([snac.handle]);

    expect(await bob.act('addAccountAlias', `address: "${snac.handle}"`)).toBeUndefined();
    await system.settled();
    await snac.command('alias', `@bob@${system.host}`);
    await snac.command('migrate');
    await expect.poll(() => relatedHandles(fan, 'following'), patiently).toEqual(['bob']);
  });
});

import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { limits } from '../../../src/config/limits.ts';
import { arrivesAtHome, relatedHandles } from '../../support/federation/reads.ts';
import { startScriptedPeer, type Json, type ScriptedPeer, type ScriptedUser } from '../../support/federation/scripted-peer.ts';
import { freeOrigins, startFederatedSystem, type FederatedSystem } from '../../support/federation/system.ts';
import { signUp, type UserClient } from '../../support/user-client.ts';

type Named = { readonly handle: string };

const patiently = { timeout: 30_000, interval: 100 };

let peer: ScriptedPeer;
let here: FederatedSystem;
let there: FederatedSystem;

beforeAll(async () => {
  peer = await startScriptedPeer();
  const [first, second] = (await freeOrigins(2)) as [string, string];
  here = await startFederatedSystem([peer.origin, second], { publicUrl: first });
  there = await startFederatedSystem([first], { publicUrl: second });
});
afterAll(async () => {
  await Promise.all([here.stop(), there.stop()]);
  peer.stop();
});

const uriOf = ({ handle }: Named) => `${here.origin}/users/${handle}`;
const following = (user: UserClient) => relatedHandles(user, 'following');
const view = async (user: UserClient, { handle }: Named, fields: string) =>
  (await user.ask(`{ user(handle: "${handle}") { ${fields} } }`)).user;
const movedTo = async (user: UserClient, other: Named) => (await view(user, other, 'movedTo { handle }')).movedTo?.handle;
const sql = (text: string) => here.services.database.query({ text });
const announceMove = (from: ScriptedUser, target: string) => from.send(here, 'Move', from.uri, { target });

async function accept(followee: ScriptedUser, follower: UserClient): Promise<void> {
  await here.settled();
  await followee.send(here, 'Accept', { type: 'Follow', actor: uriOf(follower), object: followee.uri });
  await here.settled();
}

async function follow(follower: UserClient, followee: ScriptedUser): Promise<void> {
  expect(await follower.act('follow', `handle: "${followee.handle}"`)).toBeUndefined();
  await accept(followee, follower);
}

test('a user moves to another Starling with the followers on both, and cancels the move', async () => {
  const [old, neighbor, latecomer] = await signUp(here.origin, 'ada', 'neighbor', 'latecomer');
  const [fresh, distant] = await signUp(there.origin, 'ada', 'distant');
  const [oldAddress, newAddress] = [`ada@${here.host}`, `ada@${there.host}`];
  await neighbor.act('follow', 'handle: "ada"');
  await distant.act('follow', `handle: "${oldAddress}"`);
  await expect.poll(() => following(distant), patiently).toEqual([oldAddress]);

  expect(await old.act('moveAccount', `address: "${newAddress}"`)).toBe('alias-required');
  expect(await fresh.act('addAccountAlias', `address: "@${oldAddress}"`)).toBeUndefined();
  await there.settled();
  expect(await old.act('moveAccount', `address: "${newAddress}"`)).toBeUndefined();
  await expect.poll(() => Promise.all([neighbor, distant].map(following)), patiently).toEqual([[newAddress], ['ada']]);
  await expect.poll(() => movedTo(distant, { handle: oldAddress }), patiently).toBe('ada');
  await fresh.post('Settled in');
  await arrivesAtHome(neighbor, 'Settled in');

  const account = await fetch(`${here.origin}/api/v1/accounts/lookup?acct=ada`);
  expect(await account.json()).toMatchObject({ acct: 'ada', moved: { acct: newAddress } });
  expect(await latecomer.act('follow', 'handle: "ada"')).toBe('account-moved');
  expect(await fresh.act('moveAccount', `address: "${oldAddress}"`)).toBe('account-moved');

  await old.act('cancelAccountMove');
  await expect.poll(() => movedTo(distant, { handle: oldAddress }), patiently).toBeUndefined();
  expect(await latecomer.act('follow', 'handle: "ada"')).toBeUndefined();
  expect(await following(neighbor)).toEqual([newAddress]);
});

test('moving requires reauthentication and an account on another server', async () => {
  const [user] = await signUp(here.origin, 'careful');
  const input = `address: "${peer.user('careful', { alsoKnownAs: uriOf(user) }).handle}"`;
  for (const address of ['', 'careful', `careful@${here.host}`, `nobody@${peer.host}`])
    expect(await user.act('moveAccount', `address: "${address}"`)).toBe('remote-account-not-found');
  await sql('update starling.sessions set proved_at = 1');
  expect(await user.act('moveAccount', input)).toBe('proof-needed');
  expect(await user.act('moveAccount', `${input}, password: "not the password"`)).toBe('wrong-credentials');
});

test('aliases are published and limited, and can be removed after their account is deleted', async () => {
  const [user] = await signUp(here.origin, 'collector');
  const [extra, ...others] = Array.from({ length: limits.aliasesMax + 1 }, (_, index) => peer.user(`alias${index}`));
  for (const { uri } of others) await user.act('addAccountAlias', `address: "${uri}"`);
  expect(await user.act('addAccountAlias', `address: "${extra!.uri}"`)).toBe('too-many-aliases');
  const gone = others.pop()!;
  await gone.send(here, 'Delete', gone.uri);
  await user.act('removeAccountAlias', `handle: "${gone.handle}"`);
  await here.settled();
  expect(((await (await extra!.get(uriOf(user))).json()) as Json)['alsoKnownAs']).toEqual(others.map(({ uri }) => uri));
});

describe('an incoming Move', () => {
  function accounts(name: string): [old: ScriptedUser, fresh: ScriptedUser] {
    const old = peer.user(name);
    return [old, peer.user(`${name}_new`, { alsoKnownAs: [old.uri] })];
  }

  test('carries over follows, options, lists, notes, mutes and blocks, once', async () => {
    const [[fan, foe, wary], [old, fresh]] = [await signUp(here.origin, 'fan', 'foe', 'wary'), accounts('bob')];
    const handle = `handle: "${old.handle}"`;
    await Promise.all([follow(fan, old), follow(wary, old)]);
    const { list } = (await fan.ask('mutation { createList(input: { title: "Birders" }) { list { id } } }')).createList;
    await fan.act('addToList', `id: "${list.id}", ${handle}`);
    await fan.act('setFollowOptions', `${handle}, hideReposts: true`);
    await fan.act('setPrivateNote', `${handle}, text: "Likes herons"`);
    await fan.act('mute', `${handle}, seconds: 3600`);
    await foe.act('block', handle);
    await wary.act('follow', `handle: "${fresh.handle}"`);
    await wary.act('block', `handle: "${fresh.handle}"`);

    const move = await announceMove(old, fresh.uri);
    await accept(fresh, fan);
    expect([await following(fan), await following(wary)]).toEqual([[fresh.handle], [old.handle]]);
    expect(await view(fan, fresh, 'privateNote viewerMutesUntil viewerFollowOptions { hideReposts }')).toEqual({
      privateNote: 'Likes herons',
      viewerMutesUntil: expect.any(String),
      viewerFollowOptions: { hideReposts: true },
    });
    const { lists } = await fan.ask('{ lists { members(first: 5) { edges { node { handle } } } } }');
    expect(lists[0].members.edges).toEqual([{ node: { handle: fresh.handle } }]);
    expect(await view(foe, fresh, 'viewerBlocks')).toEqual({ viewerBlocks: true });

    await foe.act('unblock', `handle: "${fresh.handle}"`);
    await old.deliver(here, move);
    await here.settled();
    expect(await view(foe, fresh, 'viewerBlocks')).toEqual({ viewerBlocks: false });
  });

  test('is ignored if another actor sends it or the old profile points elsewhere, and a redirect moves nobody', async () => {
    const [[user], [old, fresh]] = [await signUp(here.origin, 'loyal'), accounts('cleo')];
    await follow(user, old);
    await fresh.send(here, 'Move', old.uri, { target: fresh.uri });
    await here.settled();
    const elsewhere = peer.user('elsewhere', { alsoKnownAs: old.uri });
    old.document['movedTo'] = elsewhere.uri;
    await announceMove(old, fresh.uri);
    await here.settled();
    expect([await following(user), await movedTo(user, old)]).toEqual([[old.handle], elsewhere.handle]);
  });

  test.for(['local', 'remote'])('waits until a %s target has the alias, even if the old server is down', async (kind) => {
    const [user, local] = await signUp(here.origin, `patient_${kind}`, `target_${kind}`);
    const [old, remote] = [peer.user(`old_${kind}`), peer.user(`new_${kind}`)];
    await follow(user, old);
    peer.documents.set(old.uri, 503);
    await announceMove(old, kind === 'local' ? uriOf(local) : remote.uri);
    await expect
      .poll(() => sql("select from starling.federation_tasks where name = 'verify move' and attempts > 1"), patiently)
      .toHaveLength(1);
    expect(await following(user)).toEqual([old.handle]);

    if (kind === 'local') {
      peer.documents.set(old.uri, old.document);
      await local.act('addAccountAlias', `address: "${old.handle}"`);
    } else remote.document['alsoKnownAs'] = old.uri;
    await accept(remote, user);
    expect(await following(user)).toEqual([(kind === 'local' ? local : remote).handle]);
  });

  test('that closely follows another waits for the cooldown', async () => {
    const [[user], [first, second]] = [await signUp(here.origin, 'dizzy'), accounts('hopper')];
    const third = peer.user('hopper_last', { alsoKnownAs: second.uri });
    await follow(user, first);
    await announceMove(first, second.uri);
    await accept(second, user);
    await announceMove(second, third.uri);
    await here.settled();
    expect(await following(user)).toEqual([second.handle]);

    await sql('update starling.federation_moves set expires_at = now()');
    await sql("update starling.federation_tasks set due_at = now() where name = 'verify move'");
    await accept(third, user);
    expect(await following(user)).toEqual([third.handle]);
  });
});

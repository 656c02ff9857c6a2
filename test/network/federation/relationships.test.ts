import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { userStreamOf } from '../../../src/events/ids.ts';
import { packEventPosition } from '../../../src/events/position.ts';
import { restateFollows } from '../../../src/network/federation/activities/agreement/restated-follows.ts';
import { followChange, relationPublisher } from '../../../src/network/federation/delivery/ledger/publisher.ts';
import { contextFor } from '../../../src/network/federation/server/services.ts';
import type { Logged } from '../../../src/network/federation/delivery/outbox/publisher.ts';
import { directWrites } from '../../support/direct-writes.ts';
import { arrivesAtHome, readPost, relatedHandles } from '../../support/federation/reads.ts';
import { startScriptedPeer, type Json, type ScriptedPeer } from '../../support/federation/scripted-peer.ts';
import { startFederatedSystem, type FederatedSystem } from '../../support/federation/system.ts';
import { signUp, type UserClient } from '../../support/user-client.ts';

let system: FederatedSystem;
let peer: ScriptedPeer;
let ada: UserClient;
let count = 0;

beforeAll(async () => {
  peer = await startScriptedPeer();
  system = await startFederatedSystem([peer.origin]);
  [ada] = await signUp(system.origin, 'ada');
});

afterAll(async () => {
  await system.stop();
  peer.stop();
});

const uriOf = ({ handle }: UserClient): string => `${system.origin}/users/${handle}`;

/** A new remote user, and what a local user does to them. */
function meet(local: UserClient, properties?: Json) {
  const remote = peer.user(`user${++count}`, properties);
  async function received(): Promise<Json[]> {
    await system.settled();
    return peer.received.filter(({ to }) => to?.includes(remote.uri));
  }
  return {
    ...remote,
    received,
    receivedTypes: async () => (await received()).map(({ type, object }) => (type === 'Undo' ? `Undo ${object.type}` : type)),
    async deliverAll(...activities: Json[]): Promise<void> {
      for (const activity of activities) expect(await remote.deliver(system, activity)).toBe(202);
    },
    /** Runs the local user's mutation, and returns the last activity that this user has received. */
    async undergo(mutation: string): Promise<Json> {
      await system.caughtUp();
      expect(await local.act(mutation, `handle: "${remote.handle}"`)).toBeUndefined();
      return (await received()).at(-1)!;
    },
    async isIn(list: 'followers' | 'following'): Promise<boolean> {
      await system.caughtUp();
      return (await relatedHandles(local, list)).includes(remote.handle);
    },
  };
}

describe('remote followers', () => {
  // Letters are Follows, and the same letters in lower case are their Undos.
  test.each([
    ['AaA', true],
    ['AaAa', false],
    ['aAA', true],
    ['aA', false],
    ['AaBa', true],
    ['ABa', true],
    ['aBAa', true],
    ['ABb', false],
    ['ABbCa', true],
  ])('after the activities %s, following is %s, whether Undo embeds or names its object', async (order, isFollower) => {
    for (const embeds of [true, false]) {
      const bob = meet(ada);
      const activities = new Map<string, Json>();
      for (const letter of 'ABC') {
        const follow = bob.activity('Follow', uriOf(ada));
        activities.set(letter, follow).set(letter.toLowerCase(), bob.activity('Undo', embeds ? follow : follow['id']));
      }
      await bob.deliverAll(...order.split('').map((letter) => activities.get(letter)!));
      expect(await bob.isIn('followers')).toBe(isFollower);
    }
  });

  test('a dated Undo may name an older Follow, and a later date lets a Follow reuse its id', async () => {
    const bob = meet(ada);
    const on = (day: number) => ({ published: `2025-01-0${day}T00:00:00Z` });
    const follow = bob.activity('Follow', uriOf(ada), on(1));
    const undo = bob.activity('Undo', follow, on(3));
    await bob.deliverAll(follow, bob.activity('Follow', uriOf(ada), on(2)), undo, follow);
    expect(await bob.isIn('followers')).toBe(false);
    await bob.deliverAll({ ...follow, ...on(4) }, undo);
    expect(await bob.isIn('followers')).toBe(true);
  });

  test('the retry of an Undo that failed halfway ends the follow', async () => {
    const bob = meet(ada);
    const undo = bob.activity('Undo', { ...(await bob.send(system, 'Follow', uriOf(ada))), id: `${peer.origin}/another` });
    const { database } = system.services;
    const query = database.query.bind(database);
    const failing = vi
      .spyOn(database, 'query')
      .mockImplementation((statement) =>
        statement.text.includes('federation_ledger set undone_by') ? Promise.reject(new Error('connection lost')) : query(statement),
      );
    const status = await bob.deliver(system, undo).finally(() => failing.mockRestore());
    expect(status).toBeGreaterThanOrEqual(500);
    await bob.deliverAll(undo);
    expect(await bob.isIn('followers')).toBe(false);
  });

  test('old activities do not bring back a removed follower, but a new Follow does', async () => {
    const bob = meet(ada);
    const [first, second] = [bob.activity('Follow', uriOf(ada)), bob.activity('Follow', uriOf(ada))];
    const undo = bob.activity('Undo', first);
    await bob.deliverAll(undo, second);
    expect(await bob.undergo('removeFollower')).toMatchObject({ type: 'Reject', object: second });
    await bob.deliverAll(first, undo, second);
    expect(await bob.isIn('followers')).toBe(false);
    await bob.send(system, 'Follow', uriOf(ada));
    expect(await bob.isIn('followers')).toBe(true);
  });

  test('a private account answers when its owner decides, and accepts a repeated Follow again', { tags: 'journey' }, async () => {
    const [pia] = await signUp(system.origin, 'pia');
    await pia.act('lockAccount');
    const [bob, eve] = [meet(pia), meet(pia)];
    const [welcome, unwelcome] = [await bob.send(system, 'Follow', uriOf(pia)), await eve.send(system, 'Follow', uriOf(pia))];
    expect(await bob.received()).toEqual([]);
    expect(await bob.undergo('acceptFollower')).toMatchObject({ type: 'Accept', object: welcome });
    expect(await eve.undergo('refuseFollower')).toMatchObject({ type: 'Reject', object: unwelcome });
    const repeated = await bob.send(system, 'Follow', uriOf(pia));
    expect((await bob.received()).at(-1)).toMatchObject({ type: 'Accept', object: repeated });
  });
});

describe('following remote users', () => {
  test('Accept and Reject may name only the id of the Follow, and those of a Like leave the follow alone', async () => {
    const bob = meet(ada);
    const follow = await bob.undergo('follow');
    await bob.send(system, 'Accept', `${uriOf(ada)}/activities/another`);
    expect(await bob.isIn('following')).toBe(false);
    await bob.send(system, 'Accept', follow['id']);
    expect(await bob.isIn('following')).toBe(true);

    await bob.send(system, 'Create', bob.note('No likes, please'));
    await ada.act('like', `id: "${(await arrivesAtHome(ada, 'No likes'))['id']}"`);
    await system.settled();
    await bob.send(system, 'Reject', peer.received.find(({ type }) => type === 'Like')!['id']);
    expect(await bob.isIn('following')).toBe(true);
    await bob.send(system, 'Reject', follow['id']);
    expect(await bob.isIn('following')).toBe(false);
  });

  test('answers to a withdrawn request do not decide a newer one', async () => {
    const bob = meet(ada, { manuallyApprovesFollowers: true });
    const first = await bob.undergo('follow');
    expect(await bob.undergo('unfollow')).toMatchObject({ type: 'Undo', object: { id: first['id'] } });
    const second = await bob.undergo('follow');
    await bob.send(system, 'Accept', first);
    expect(await bob.isIn('following')).toBe(false);
    await bob.deliverAll(bob.activity('Reject', first), bob.activity('Accept', second));
    expect(await bob.isIn('following')).toBe(true);
  });

  test.for([false, true])(
    'an Accept is undone if an older Reject has crossed its Follow (manual approval: %s)',
    async (manuallyApprovesFollowers) => {
      const [bob, eve] = [meet(ada, { manuallyApprovesFollowers }), meet(ada)];
      const follow = await bob.undergo('follow');
      await bob.send(system, 'Reject', { ...follow, id: `${uriOf(ada)}#follow` });
      await eve.send(system, 'Accept', follow);
      await bob.send(system, 'Accept', follow);
      expect(await bob.isIn('following')).toBe(false);
      expect([await bob.receivedTypes(), await eve.receivedTypes()]).toEqual([['Follow', 'Undo Follow'], []]);
    },
  );

  test('an unanswered Follow is repeated three times under new ids, and once for a private account', async () => {
    const [silent, manual, prompt] = [meet(ada), meet(ada, { manuallyApprovesFollowers: true }), meet(ada)];
    await Promise.all([silent.undergo('follow'), manual.undergo('follow')]);
    await prompt.send(system, 'Accept', await prompt.undergo('follow'));
    await system.settled();
    const text = "update starling.federation_tasks set due_at = now() where name = 'repeat follow' returning id";
    while ((await system.services.database.query({ text })).length > 0) {
      system.services.federation.wakeUps.dispatchEvent(new Event('tasks'));
      await system.settled();
    }
    const again = ['Undo Follow', 'Follow'];
    expect(await silent.receivedTypes()).toEqual(['Follow', ...again, ...again, ...again]);
    expect(new Set((await silent.received()).map(({ id }) => id)).size).toBe(7);
    expect(await manual.receivedTypes()).toEqual(['Follow', ...again]);
    expect(await prompt.receivedTypes()).toEqual(['Follow']);
  });
});

async function befriend(local: UserClient): Promise<ReturnType<typeof meet>> {
  const friend = meet(local);
  await friend.send(system, 'Accept', await friend.undergo('follow'));
  await friend.send(system, 'Follow', uriOf(local));
  expect(await friend.receivedTypes()).toEqual(['Follow', 'Accept']);
  return friend;
}

describe('blocks', () => {
  test('a block ends both follows even on a server that ignores Block, and rejects new ones', { tags: 'journey' }, async () => {
    const bob = await befriend(ada);
    const block = await bob.undergo('block');
    await bob.send(system, 'Follow', uriOf(ada));
    expect((await bob.receivedTypes()).slice(2)).toEqual(['Reject', 'Undo Follow', 'Block', 'Reject']);
    expect(await bob.undergo('unblock')).toMatchObject({ type: 'Undo', object: { id: block['id'] } });
  });

  test("a remote user's block holds until they undo it", async () => {
    const bob = await befriend(ada);
    const block = await bob.send(system, 'Block', uriOf(ada));
    await system.caughtUp();
    expect(await ada.act('follow', `handle: "${bob.handle}"`)).toBe('blocked');
    await bob.deliverAll(bob.activity('Undo', block['id']), bob.activity('Follow', uriOf(ada)));
    expect([await bob.isIn('followers'), await bob.isIn('following')]).toEqual([true, false]);
  });

  test('a Block, a Follow and a Like without a date may reuse the id of an undone one', async () => {
    const [bob, post] = [meet(ada), await ada.post('Likable')];
    const [follow, block] = [bob.activity('Follow', uriOf(ada)), bob.activity('Block', uriOf(ada))];
    const again = (activity: Json) => bob.deliverAll(activity, bob.activity('Undo', activity), activity);
    await again(follow);
    expect((await bob.received()).at(-1)).toMatchObject({ type: 'Accept', object: follow });
    await again(bob.activity('Like', `${system.origin}/objects/${post.id}`));
    await system.caughtUp();
    expect(await readPost(ada, post.id, 'likeCount')).toEqual({ likeCount: 1 });
    await again(block);
    await system.caughtUp();
    expect(await ada.act('follow', `handle: "${bob.handle}"`)).toBe('blocked');
  });

  test('a Block and a Reject that arrive during a suspension hold after it', async () => {
    const [sue] = await signUp(system.origin, 'sue');
    const [bob, eve] = await Promise.all([befriend(sue), befriend(sue)]);
    const run = (job: 'suspend-user' | 'restore-user') =>
      system.runOperation({ job, arguments: { handle: 'sue' } }, { signal: new AbortController().signal, report: () => undefined });
    await run('suspend-user');
    await bob.send(system, 'Reject', (await bob.received())[0]);
    await eve.send(system, 'Block', uriOf(sue));
    await run('restore-user');
    await system.caughtUp();
    const { user } = await ada.ask('{ user(handle: "sue") { followerCount followingCount } }');
    expect(user).toEqual({ followerCount: 1, followingCount: 0 });
  });
});

test('an account that is kept local ends its follows, disappears, and sends only deletions', async () => {
  const [lou] = await signUp(system.origin, 'lou');
  const [bob, stranger] = [await befriend(lou), meet(lou)];
  await bob.send(system, 'Create', bob.note('Hello from afar'));
  const [theirs, own] = [await arrivesAtHome(lou, 'from afar'), await lou.post('Sent earlier')];
  await system.settled();
  await lou.act('changePrivacy', 'localOnly: true');
  expect((await bob.receivedTypes()).slice(2)).toEqual(['Reject', 'Undo Follow']);
  for (const path of ['/users/lou', '/users/lou/outbox', `/objects/${own.id}`])
    expect((await bob.get(system.origin + path)).status, path).toBe(404);

  peer.requests.length = 0;
  expect(await lou.act('follow', `handle: "${stranger.handle}"`)).toBe('account-local-only');
  expect(await lou.act('like', `id: "${theirs['id']}"`)).toBe('account-local-only');
  expect(await lou.act('sendMessage', `to: ["${bob.handle}"], text: "Hi"`)).toBe('account-local-only');
  await bob.send(system, 'Follow', uriOf(lou));
  expect(await bob.isIn('followers')).toBe(false);
  await lou.post(`Hello @${bob.handle}`);
  await lou.act('deletePost', `id: "${own.id}"`);
  await system.settled();
  expect([peer.requests.length, peer.received.at(-1)!['type']]).toEqual([1, 'Delete']);
});

test('a Reject ends the current follow, in whatever order the gateways have rebuilt a lost ledger', async () => {
  const [bob, { services }] = [meet(ada), system];
  const earlier = await bob.undergo('follow');
  await bob.undergo('unfollow');
  const current = await bob.undergo('follow');
  await bob.deliverAll(bob.activity('Accept', current));
  await system.settled();
  const { idOf } = directWrites(system.node);
  const [user, followeeId] = [idOf('ada'), idOf(bob.handle)];
  const follows: Logged[] = [];
  for await (const batch of system.node.log.read(userStreamOf(user)))
    for (const { commit, time, events } of batch)
      if (events[0].type === 'UserFollowed' && events[0].followeeId === followeeId)
        follows.push({ event: events[0], user, time, place: packEventPosition(commit, 0) });
  await services.database.query({ text: 'delete from starling.federation_ledger where target = $1', values: [followeeId] });

  // One gateway sends the earlier follow again and restates the current one, and a slower one repeats the start of the rebuild.
  const again = { ...follows[0]!, services, context: contextFor(services, user), actor: uriOf(ada), host: '', isRetraction: false };
  expect(await relationPublisher.write(followChange(user, followeeId, true).job, { ...again, id: earlier['id'] })).toBeUndefined();
  const before = (await bob.received()).length;
  await restateFollows(services, followeeId);
  expect((await bob.received()).slice(before).map(({ id }) => id)).toEqual([current['id']]);
  for (const logged of [...follows, follows[0]!]) await relationPublisher.remember!(logged, services);

  await bob.deliverAll(bob.activity('Reject', earlier));
  expect(await bob.isIn('following')).toBe(true);
  await bob.deliverAll(bob.activity('Reject', current));
  expect(await bob.isIn('following')).toBe(false);
});

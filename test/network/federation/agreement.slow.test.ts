import { hash } from 'node:crypto';
import { beforeEach, describe, test, expect } from 'vitest';
import { useScriptedSite } from '../../support/federation/scripted-site.ts';
import { summarize } from '../../support/federation/deliveries.ts';
import type { ScriptedUser, Json } from '../../support/federation/scripted-peer.ts';
import type { OperationName } from '../../../src/operations/control/protocol.ts';
import { quiet } from '../../support/archives.ts';
import { makeDue } from '../../../src/network/federation/stores/peers/queries.ts';
import { relatedHandles, homePosts } from '../../support/federation/reads.ts';
import { findObject } from '../../../src/network/federation/stores/objects/queries.ts';
import { followerSyncUri, followerSyncHeader, writeFollowerDigest } from '../../../src/network/federation/protocol/follower-sync.ts';
import { signUp, type UserClient } from '../../support/user-client.ts';
import { trackAvailability } from '../../support/federation/unavailable-mark.ts';
import { runRechecks } from '../../support/federation/rechecks.ts';

const { system, peer, other, ada, ben, follow, requestFollow, uriOf } = await useScriptedSite();
const { services } = system;
const followersOnly = { visibility: 'FOLLOWERS' };
const reader = peer.user('reader');
await reader.send(system, 'Follow', uriOf(ada));

async function take(): Promise<string[]> {
  await system.settled();
  return peer.received.splice(0).map(summarize);
}

beforeEach(take);

async function newFollower(name: string): Promise<ScriptedUser> {
  const user = peer.user(name);
  await user.send(system, 'Follow', uriOf(ada));
  await take();
  return user;
}

const runOperation = (job: OperationName, args: Json) => system.runOperation({ job, arguments: args }, quiet);

describe('a followers-only post waits until the server has accepted that a follower', () => {
  test.for([
    { how: 'was removed', end: (handle: string) => ada.act('removeFollower', `handle: "${handle}"`), sent: ['Reject'] },
    { how: 'was blocked', end: (handle: string) => ada.act('block', `handle: "${handle}"`), sent: ['Reject', 'Block'] },
    { how: 'was suspended', end: (handle: string) => runOperation('suspend-user', { handle }), sent: ['Reject'] },
    { how: 'was deleted', end: (handle: string) => runOperation('delete-user', { handle }), sent: ['Reject'] },
  ])('$how', async ({ how, end, sent }) => {
    const { handle } = await newFollower(how.replace(' ', '_'));
    peer.refuse = ({ type }) => (type === sent.at(-1) ? 500 : undefined);
    await end(handle);
    const { id } = await ada.post('Private', followersOnly);
    await ada.post('Public');
    await expect.poll(() => peer.received.map(summarize)).toContain('Create Public');
    await system.settled();
    expect(peer.received.map(summarize)).not.toContain('Create Private');
    expect((await reader.get(uriOf({ id }))).status).toBe(503);

    peer.refuse = undefined;
    await makeDue(services.database, peer.host);
    await expect
      .poll(() => peer.received.map(summarize).filter((each) => each !== 'Create Public'), { timeout: 45_000 })
      .toEqual([...sent, 'Create Private']);
    expect((await reader.get(uriOf({ id }))).status).toBe(200);
  });
});

test('a Reject is never given up, and lifting a suspension does not bring the follow back', async () => {
  const { handle } = await newFollower('mal');
  peer.refuse = ({ type }) => (type === 'Reject' ? 422 : undefined);
  await runOperation('suspend-user', { handle });
  await system.settled();
  await runOperation('restore-user', { handle });
  await ada.post('Private', followersOnly);
  expect(await take()).toEqual([]);
  expect(await relatedHandles(ada, 'followers')).not.toContain(handle);
  peer.refuse = undefined;
  await makeDue(services.database, peer.host);
  // An attempt that was refused just now is postponed again.
  await expect.poll(() => peer.received.map(summarize), { timeout: 45_000 }).toEqual(['Reject', 'Create Private']);
});

test('a new follow request does not cancel the Reject that is waiting, and ends with it', async () => {
  const [[jo], mal] = [await signUp(system.origin, 'jo'), peer.user('asks_again')];
  for (const each of [reader, mal]) await each.send(system, 'Follow', uriOf(jo));
  await jo.ask('mutation { lockAccount { position } }');
  await take();
  peer.refuse = ({ type }) => (type === 'Reject' ? 500 : undefined);
  for (const mutation of ['block', 'unblock']) expect(await jo.act(mutation, `handle: "${mal.handle}"`)).toBeUndefined();
  await system.settled();
  const request = await mal.send(system, 'Follow', uriOf(jo));
  await jo.post('Private', followersOnly);
  expect(await take()).not.toContain('Create Private');

  peer.refuse = undefined;
  await makeDue(services.database, peer.host);
  await expect.poll(() => peer.received.map(summarize).at(-1), { timeout: 45_000 }).toBe('Create Private');
  expect(peer.received[0]).toMatchObject({ type: 'Reject', object: { id: request['id'] } });
  expect((await jo.ask('{ followRequests(first: 5) { edges { cursor } } }')).followRequests.edges).toEqual([]);
});

test('retractions and changes wait out a domain suspension, come before anything new, and the accounts are checked afterward', async () => {
  const [dan, writer] = [await newFollower('dan'), peer.user('writer')];
  await follow(ben, writer);
  const note = writer.note('Deleted meanwhile');
  await writer.send(system, 'Create', note);
  const [{ id }, edited] = [await ada.post('Regretted'), await ada.post('First', followersOnly)];
  await take();

  await runOperation('set-domain-rule', {
    domain: peer.host,
    severity: 'suspend',
    rejectMedia: false,
    rejectReports: false,
    dryRun: false,
  });
  await expect.poll(() => relatedHandles(ada, 'followers'), { timeout: 45_000 }).toEqual([]);
  await ada.act('editPost', `id: "${(await ada.post('Never sent')).id}", text: "Not even now"`);
  await ada.act('block', `handle: "${dan.handle}"`);
  await ada.act('deletePost', `id: "${id}"`);
  for (const text of ['Second', 'Third']) {
    await ada.act('editPost', `id: "${edited.id}", text: "${text}"`);
    await system.settled();
  }
  peer.documents.set(note['id'], 410);
  expect(await take()).toEqual([]);

  await runOperation('remove-domain-rule', { domain: peer.host, dryRun: false });
  await expect.poll(() => relatedHandles(ada, 'followers'), { timeout: 45_000 }).toContain(reader.handle);
  await expect.poll(() => findObject(services, note['id']), { timeout: 45_000 }).toBeUndefined();
  await ada.post('Private', followersOnly);
  await expect
    .poll(() => peer.received.map(summarize), { timeout: 45_000 })
    .toEqual(['Reject', 'Block', 'Delete', 'Update Third', 'Create Private']);
});

describe('followers synchronization', () => {
  test("a followers-only post has a signed digest of that server's followers, which only that server can list", async () => {
    await other.user('elsewhere').send(system, 'Follow', uriOf(ben));
    const followers = [reader, peer.user('second')];
    for (const each of followers) await each.send(system, 'Follow', uriOf(ben));
    await take();
    const headers: Json[] = [];
    peer.refuse = (_, request) => void headers.push(request.headers);
    await ben.post('Private', followersOnly);
    await take();

    const [first, second] = followers.map(({ uri }) => hash('sha256', uri, 'buffer'));
    const [url, digest] = [
      `${uriOf(ben)}/followers_synchronization`,
      Buffer.from(first!.map((byte, index) => byte ^ second![index]!)).toString('hex'),
    ];
    expect(headers).toMatchObject([
      {
        'collection-synchronization': `collectionId="${uriOf(ben)}/followers", url="${url}", digest="${digest}"`,
        signature: expect.stringContaining(' collection-synchronization"'),
      },
    ]);
    // Mastodon signs this request as its server's actor, who is unknown here.
    const list = await peer.user('instance.actor', { type: 'Application' }).get(url);
    expect(await list.json()).toMatchObject({ id: url, orderedItems: followers.map(({ uri }) => uri) });
    expect((await fetch(url)).status).toBe(401);
  });

  function listFollowers({ uri }: ScriptedUser, ...followers: UserClient[]): Record<string, string> {
    const [url, orderedItems] = [followerSyncUri(uri), followers.map(uriOf)];
    peer.documents.set(url, { id: url, type: 'OrderedCollection', first: `${url}?page=1` });
    peer.documents.set(`${url}?page=1`, { id: `${url}?page=1`, type: 'OrderedCollectionPage', orderedItems });
    return { [followerSyncHeader]: writeFollowerDigest(uri, orderedItems) };
  }

  test('a digest that differs corrects the follows before the post is stored', async () => {
    const [bob, [cy, di]] = [peer.user('bob'), await signUp(system.origin, 'cy', 'di')];
    await follow(ada, bob);
    await follow(ben, bob);
    await requestFollow(cy, bob);
    await take();
    const create = bob.activity('Create', bob.note('Not for Ada', { to: [bob.followers], cc: [] }));
    const header = listFollowers(bob, ben, cy, di);

    peer.intercept = (_, response) => Boolean(response.writeHead(503).end());
    expect(await bob.deliver(system, create, header)).toBe(503);
    peer.intercept = undefined;
    expect(await bob.deliver(system, create, header)).toBe(202);
    await system.settled();
    expect(peer.received).toMatchObject([
      { type: 'Undo', actor: uriOf(di), object: { type: 'Follow', id: expect.any(String), object: bob.uri } },
    ]);
    const follows = await Promise.all(
      [ada, ben, cy, di].map(async (user) => (await relatedHandles(user, 'following')).includes(bob.handle)),
    );
    expect(follows).toEqual([false, true, true, false]);
    expect(JSON.stringify(await homePosts(ada))).not.toContain('Not for Ada');

    peer.requests.length = 0;
    await bob.deliver(system, create, listFollowers(bob, ben, cy));
    expect(peer.requests).toEqual([]);
  });

  test('a list that is missing or incomplete ends no follow', async () => {
    const eve = peer.user('eve');
    await follow(ada, eve);
    const header = listFollowers(eve);
    for (const page of [404, { id: `${followerSyncUri(eve.uri)}?page=1`, type: 'OrderedCollection', totalItems: 9 }]) {
      peer.documents.set(`${followerSyncUri(eve.uri)}?page=1`, page);
      expect(await eve.deliver(system, eve.activity('Create', eve.note('Hello')), header)).toBe(202);
    }
    expect(await relatedHandles(ada, 'following')).toContain(eve.handle);
  });

  test('after a gap, the follows and posts of every account are compared', async () => {
    const fay = peer.user('fay');
    await follow(ada, fay);
    const notes = Array.from({ length: 7 }, (_, index) => fay.note(`Post ${index}`));
    for (const note of notes) await fay.send(system, 'Create', note);
    await system.settled();
    listFollowers(fay);
    peer.documents.set(notes[0]!['id'], 410);
    await services.database.query({ text: "update starling.federation_checkpoints set active_at = now() - interval '2 days'" });
    await runRechecks(system);
    expect(await relatedHandles(ada, 'following')).not.toContain(fay.handle);
    expect(await Promise.all(notes.slice(0, 2).map((note) => findObject(services, note['id'])))).toEqual([undefined, expect.anything()]);
  });
});

test('after a long pause, a server that has given up on this site delivers again, and the missed posts are fetched', async () => {
  const outbox = `${peer.origin}/kim/outbox`;
  const kim = peer.user('kim', { outbox });
  await follow(ben, kim);
  await take();
  const knownActors = ['ada', 'ben', 'cy', 'jo'].map((name) => `${system.origin}/users/${name}`);
  const deliverOn = trackAvailability(peer, knownActors);
  const create = kim.activity('Create', kim.note('Missed'));
  peer.documents.set(outbox, { id: outbox, type: 'OrderedCollection', orderedItems: [create] });

  await runOperation('members-only', { enabled: true });
  for (let day = 1; day <= 7; day += 1) expect(await deliverOn(day, () => kim.deliver(system, create))).toBe(503);
  await runOperation('members-only', { enabled: false });
  const post = (day: number) => deliverOn(day, () => kim.deliver(system, kim.activity('Create', kim.note('Back'))));
  expect(await post(8)).toBeUndefined();

  await services.database.query({ text: "update starling.federation_checkpoints set active_at = now() - interval '8 days'" });
  await services.database.query({ text: "update starling.federation_peers set delivered_at = now() - interval '8 days'" });
  await runRechecks(system);
  expect(await post(9)).toBe(202);
  expect(await take()).toEqual(['Update']);
  expect(JSON.stringify(await homePosts(ben))).toContain('Missed');
});

test('a suspension here is announced at both ends, and does not look like a deletion', async () => {
  const [spammer] = await signUp(system.origin, 'spammer');
  await spammer.act('updateProfile', 'bio: "Buy now"');
  await reader.send(system, 'Follow', uriOf(spammer));
  const post = await spammer.post('Spam');
  await take();
  const webFinger = () => fetch(`${system.origin}/.well-known/webfinger?resource=acct:spammer@${system.host}`);

  await runOperation('suspend-user', { handle: 'spammer' });
  await system.settled();
  const emptied = { id: uriOf(spammer), suspended: true, summary: '' };
  expect(peer.received.splice(0)).toMatchObject([{ type: 'Update', object: emptied }]);
  expect(await (await reader.get(uriOf(spammer))).json()).toMatchObject(emptied);
  expect([(await reader.get(uriOf(post))).status, (await webFinger()).status]).toEqual([403, 200]);

  await runOperation('restore-user', { handle: 'spammer' });
  await system.settled();
  expect(peer.received.map(({ object }) => [object.suspended, object.summary])).toEqual([[undefined, '<p>Buy now</p>']]);
  await runOperation('delete-user', { handle: 'spammer' });
  await system.caughtUp();
  expect((await webFinger()).status).toBe(410);
});

test('a server that has only fetched a post gets its deletion, unless its author has always been local', async () => {
  const [gus] = await signUp(system.origin, 'gus');
  const post = await gus.post('Reposted elsewhere');
  for (const url of [uriOf(post), uriOf(gus)])
    expect((await fetch(url, { method: 'HEAD', headers: { accept: 'application/activity+json' } })).status).toBe(200);
  expect((await peer.user('stranger').get(uriOf(post))).status).toBe(200);
  await gus.act('deletePost', `id: "${post.id}"`);
  expect(await take()).toEqual(['Delete']);

  await gus.act('changePrivacy', 'localOnly: true');
  await gus.act('deletePost', `id: "${(await gus.post('Local')).id}"`);
  expect(await take()).toEqual([]);
});

test("a member's block of a domain keeps their followers-only posts from it at once", async () => {
  const [ida] = await signUp(system.origin, 'ida');
  await reader.send(system, 'Follow', uriOf(ida));
  await take();
  expect(await ida.act('blockDomain', `domain: "${peer.host}"`)).toBeUndefined();
  await ida.post(`Private, @${reader.handle}`, followersOnly);
  await expect.poll(() => peer.received.length).toBeGreaterThan(0);
  await makeDue(services.database, peer.host);
  expect(await take()).toEqual(['Reject']);
});

test('a Reject counts even if its sender is suspended here', async () => {
  const hal = peer.user('hal');
  const request = await requestFollow(ada, hal);
  await hal.send(system, 'Accept', request);
  await runOperation('suspend-user', { handle: hal.handle });
  await hal.send(system, 'Reject', request);
  await runOperation('restore-user', { handle: hal.handle });
  await system.caughtUp();
  expect(await relatedHandles(ada, 'following')).not.toContain(hal.handle);
});

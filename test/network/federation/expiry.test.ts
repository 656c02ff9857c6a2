import { afterAll, beforeAll, expect, test } from 'vitest';
import { sendCommand } from '../../../src/gateway/send-command.ts';
import { remoteCacheFolder } from '../../../src/media/remote-cache.ts';
import { expireRemoteContent } from '../../../src/network/federation/stores/expiry/expire.ts';
import { createBudget, fetchPost } from '../../../src/network/federation/activities/fetches/fetch-post.ts';
import { findObject } from '../../../src/network/federation/stores/objects/queries.ts';
import { contextFor } from '../../../src/network/federation/server/services.ts';
import { erase } from '../../../src/operations/erase/run.ts';
import { verifySystem } from '../../../src/operations/verify/verify-system.ts';
import { exists } from '../../../src/platform/disk/exists.ts';
import { arrivesAtHome, readPost } from '../../support/federation/reads.ts';
import { mentioning, startScriptedPeer, type Json, type ScriptedPeer, type ScriptedUser } from '../../support/federation/scripted-peer.ts';
import { startFederatedSystem, type FederatedSystem } from '../../support/federation/system.ts';
import { findMarkers, markerFor } from '../../support/find-markers.ts';
import { sample } from '../../support/images.ts';
import { signUp, type UserClient } from '../../support/user-client.ts';
import { eventually } from '../../support/wait-for.ts';

let system: FederatedSystem, peer: ScriptedPeer;
let ada: UserClient, bob: ScriptedUser;

beforeAll(async () => {
  peer = await startScriptedPeer();
  system = await startFederatedSystem([peer.origin]);
  [ada] = await signUp(system.origin, 'ada');
  bob = peer.user('bob', { summary: 'Still here' });
});
afterAll(async () => {
  await system.stop();
  peer.stop();
});

const operation = { signal: new AbortController().signal, report: () => undefined };
const fetchNote = async (note: Json) => (await fetchPost(system.services, note['id'], createBudget(false)))!;
const bioOf = async ({ handle }: ScriptedUser) => (await ada.ask(`{ user(handle: "${handle}") { bio } }`)).user.bio;
const isStored = async (note: Json) => (await findObject(system.services, note['id'])) !== undefined;

async function expire(cutoff = Date.now() + 1): Promise<void> {
  await expireRemoteContent(system.services, cutoff, operation.signal);
  await system.caughtUp();
}

test('keeps the posts that concern local users, and expires the others', async () => {
  const own = await ada.post('Mine');
  const ancestor = bob.note('ancestor of a local reply');
  const uses: [Json, ((id: string) => Promise<unknown>)?][] = [
    [bob.note('unused')],
    [ancestor],
    [bob.note('replied to', { inReplyTo: ancestor['id'] }), (inReplyTo) => ada.post('Yes', { inReplyTo })],
    [bob.note('reply', { inReplyTo: `${system.origin}/objects/${own.id}` })],
    [bob.note('mention', mentioning(`${system.origin}/users/ada`))],
    [bob.note('quoted'), (quote) => ada.post('See', { quote })],
    [bob.note('liked'), (id) => ada.act('like', `id: "${id}"`)],
    [bob.note('reposted'), (id) => ada.act('repost', `id: "${id}"`)],
    [bob.note('bookmarked'), (id) => ada.act('bookmark', `id: "${id}"`)],
    [peer.user('rude').note('reported'), (id) => ada.act('report', `postId: "${id}", reason: "Spam"`)],
  ];
  for (const [note, use] of uses) await fetchNote(note).then(use);
  await expire();
  for (const [note] of uses) expect(await isStored(note), note['content']).toBe(note['content'] !== 'unused');
  expect(await readPost(ada, own.id)).not.toBeNull();
  expect(await bioOf(bob)).toBe('Still here');
});

test('counts from the arrival of the latest post in a thread', async () => {
  const published = '2019-01-01T00:00:00Z';
  const root = bob.note('root', { published });
  const reply = bob.note('reply', { published, inReplyTo: root['id'] });
  await fetchNote(root);
  const cutoff = Date.now();
  await fetchNote(reply);
  await expire(cutoff);
  expect([await isStored(root), await isStored(reply)]).toEqual([true, true]);
  await expire();
  expect([await isStored(root), await isStored(reply)]).toEqual([false, false]);
});

test('fetches an expired post again without showing it as new, unless staff removed it', async () => {
  await ada.act('follow', `handle: "${bob.handle}"`);
  await bob.send(system, 'Accept', await eventually(async () => peer.received.find(({ type }) => type === 'Follow'), 'the follow arrives'));
  const note = bob.note('Returns');
  await bob.send(system, 'Create', note);
  const ids = new Set([(await arrivesAtHome(ada, 'Returns'))['id']]);
  for (let round = 0; round < 2; round += 1) ids.add(await expire().then(() => fetchNote(note)));
  expect(ids.size).toBe(3);

  await bob.send(system, 'Update', { ...note, content: 'Returned', updated: new Date().toISOString() });
  await system.caughtUp();
  const { id: postId, authorId } = (await findObject(system.services, note['id']))!;
  await expect.poll(() => readPost(ada, postId, 'text')).toEqual({ text: 'Returned' });
  const { publicTimeline } = await ada.ask('{ publicTimeline(scope: REMOTE) { edges { node { id } } } }');
  expect(JSON.stringify(publicTimeline)).not.toContain(postId);

  await sendCommand(contextFor(system.services, authorId), { type: 'DeletePost', postId, authorId, byOperator: true }, null);
  await expire();
  expect(await fetchNote(note)).toBeUndefined();
});

test('restores an expired profile when one of its posts is fetched, or when it sends an activity', async () => {
  const cleo = peer.user('cleo', { summary: 'Hello' });
  await fetchNote(cleo.note('First'));
  for (const contact of [() => fetchNote(cleo.note('Second')), () => cleo.send(system, 'Follow', `${system.origin}/users/ada`)]) {
    await expire();
    await expect.poll(() => bioOf(cleo)).toBe('');
    await contact();
    await expect.poll(() => bioOf(cleo)).toBe('Hello');
  }
  await expire();
  expect(await bioOf(cleo)).toBe('Hello');
});

test('an erasure leaves nothing of expired and deleted content, and the system stays sound', async () => {
  const markers: string[] = [];
  const mark = () => markers[markers.push(markerFor(`remote ${markers.length}`)) - 1]!;
  function image(name: string): Json {
    peer.documents.set(`${peer.origin}/${name}`, sample('location.jpg'));
    return { type: 'Image', url: `${peer.origin}/${name}`, name };
  }
  const emoji = () => ({ type: 'Emoji', name: mark(), icon: image(mark()) });
  const dan = peer.user('dan', { name: mark(), summary: mark(), icon: image(mark()), tag: emoji() });
  const markedNote = () => dan.note(mark(), { id: `${peer.origin}/${mark()}`, summary: mark(), attachment: image(mark()), tag: emoji() });
  const notes = [markedNote(), markedNote(), bob.note('Kept', { ...mentioning(`${system.origin}/users/ada`), attachment: image('kept') })];
  const urls: string[] = [];
  for (const note of notes) urls.push((await readPost(ada, await fetchNote(note)))['media'][0].url);
  const statuses = () => Promise.all(urls.map(async (url) => (await fetch(url, { method: 'HEAD' })).status));
  expect(await statuses()).toEqual([200, 200, 200]);
  await dan.send(system, 'Delete', notes[0]!['id']);
  await expire();

  const { directory, log, media, readSide } = system.node;
  const cache = remoteCacheFolder(media!, log.namespace);
  expect(Object.keys(await findMarkers([directory.path], markers))).toHaveLength(markers.length);
  expect(await exists(cache)).toBe(true);
  await erase(system.node, { graceMs: 0, operation });
  expect(await findMarkers([directory.path], markers)).toEqual({});
  expect(await exists(cache)).toBe(false);
  expect(await statuses()).toEqual([404, 404, 200]);
  const { faults } = await verifySystem({ log, database: readSide!.database }, { sample: { users: 10, seed: 1 }, media }, operation);
  expect(faults.flatMap(({ examples }) => examples)).toEqual([]);
});

import { cp, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { runCommand } from '../../support/command-line.ts';
import { logFolder, postgresFolder } from '../../../src/platform/disk/data-directory.ts';
import { outbox, postsOn, quiet, runImport, writeFiles } from '../../support/archives.ts';
import { summarize } from '../../support/federation/deliveries.ts';
import { startScriptedPeer, type ScriptedPeer, type ScriptedUser } from '../../support/federation/scripted-peer.ts';
import { freeOrigins, startFederatedSystem, type FederatedSystem } from '../../support/federation/system.ts';
import { createFreshData, freshData } from '../../support/fresh-data.ts';
import { importerFor } from '../../support/imported-history.ts';
import { gql } from '../../support/graphql-client.ts';
import { createTempDir } from '../../support/temp-dir.ts';
import { signUp, userClient, type UserClient } from '../../support/user-client.ts';
import { eventually } from '../../support/wait-for.ts';
import { runRechecks } from '../../support/federation/rechecks.ts';
import { progressSetting, recordProgress, readProgress } from '../../../src/network/federation/delivery/outbox/progress.ts';

// One site goes through everything that rereads or rewrites its history. The tests share it and must run in order.

let folder: Awaited<ReturnType<typeof createTempDir>>;
let data: string, origin: string;
let peer: ScriptedPeer, bob: ScriptedUser;
let system: FederatedSystem;
let ada: UserClient;

beforeAll(async () => {
  [folder, peer] = await Promise.all([createTempDir('outbox'), startScriptedPeer()]);
  [data, origin, bob] = [await createFreshData(join(folder.path, 'data')), (await freeOrigins(1))[0]!, peer.user('bob')];
  await start('false');
  [ada] = await signUp(origin, 'ada');
});
afterAll(async () => {
  await system?.stop();
  peer.stop();
  await folder.remove();
});

async function start(federation = 'true'): Promise<void> {
  system = await startFederatedSystem([peer.origin], { data, publicUrl: origin, federation });
  await system.caughtUp();
}

async function restart(federation?: string): Promise<void> {
  await system.stop();
  await start(federation);
}

async function startWithEmptyDatabase(): Promise<void> {
  await rm(join(data, postgresFolder), { recursive: true, force: true });
  await rename(join(await freshData('empty'), postgresFolder), join(data, postgresFolder));
  await start();
  const { login } = await gql(origin, 'mutation { login(input: { handle: "ada", password: "correct horse battery" }) { token } }');
  ada = userClient(origin, 'ada', login.token);
}

/** Returns what was delivered since the last call. Deliveries are in order, so nothing older can follow a new post. */
async function takeDeliveries(): Promise<string[]> {
  const text = `End ${(await system.services.logTail())!.commit}`;
  await ada.post(text);
  await eventually(() => peer.received.map(summarize).includes(`Create ${text}`), 'a new post is delivered', 45_000);
  await system.settled();
  return peer.received.splice(0).slice(0, -1).map(summarize);
}

/** Runs the comparison that follows the loss of the queue, so that it cannot come in the middle of a later test. */
async function compare(): Promise<void> {
  await system.settled();
  await runRechecks(system);
  // Whether the peer gets a profile as a sign of life depends on whether another activity was faster.
  peer.received = peer.received.filter(({ object }) => object.type !== 'Person');
}

const readOutbox = async (): Promise<string> => (await bob.get(`${origin}/users/ada/outbox`)).text();

test('turning federation on sends and lists nothing from the past', async () => {
  await ada.post('Before federation');
  expect(await bob.deliver(system, bob.activity('Follow', `${origin}/users/ada`))).toBe(404);
  await restart();
  await compare();
  await ada.post('Before the follow');
  await bob.send(system, 'Follow', `${origin}/users/ada`);
  expect(await takeDeliveries()).toEqual(['Accept']);
  expect((await readOutbox()).match(/Before [a-z ]+/g)).toEqual(['Before the follow']);
});

test('a replay sends nothing', async () => {
  await system.runOperation({ job: 'replay', arguments: { force: true } }, quiet);
  expect(await takeDeliveries()).toEqual([]);
});

test('an erasure sends nothing, and keeps the deliveries that are waiting', async () => {
  const { id } = await ada.post('Regretted');
  await takeDeliveries();
  peer.intercept = (_, response) => Boolean(response.writeHead(503).end());
  await ada.act('deletePost', `id: "${id}"`);
  await ada.post('Waiting');
  await system.runOperation({ job: 'erase', arguments: { graceMs: 0 } }, quiet);
  peer.intercept = undefined;
  expect(await takeDeliveries()).toEqual(['Delete', 'Create Waiting']);
});

test('an import sends and lists nothing, even if its posts are recent', async () => {
  const notes = [{ content: 'Imported, old' }, { content: 'Imported, recent', published: new Date().toISOString() }];
  await runImport(system, { posts: await writeFiles({ 'outbox.json': outbox('ada', ...notes) }), author: 'ada' });
  await importerFor(system, 'ada').post('Imported by the user', Date.now());
  expect(JSON.stringify(await postsOn(ada, 'ada')).match(/Imported/g)).toHaveLength(3);
  expect(await takeDeliveries()).toEqual([]);
  expect(await readOutbox()).not.toContain('Imported');
});

async function setMembersOnly(enabled: boolean): Promise<void> {
  await system.runOperation({ job: 'members-only', arguments: { enabled } }, quiet);
}

test.for([
  { state: 'federation was off', pause: () => restart('false'), resume: () => restart() },
  { state: 'the site was members-only', pause: () => setMembersOnly(true), resume: () => setMembersOnly(false) },
])('of what happened while $state, only deletions and the latest versions are sent afterward', async ({ pause, resume }) => {
  const [{ id }, edited] = [await ada.post('Regretted'), await ada.post('First')];
  await takeDeliveries();
  await pause();
  await ada.act('editPost', `id: "${(await ada.post('Among ourselves')).id}", text: "Still among ourselves"`);
  for (const text of ['Second', 'Third']) {
    await ada.act('editPost', `id: "${edited.id}", text: "${text}"`);
    await ada.act('updateProfile', `bio: "${text} ${id}"`);
  }
  await ada.act('deletePost', `id: "${id}"`);
  expect(peer.received).toEqual([]);
  // Mastodon would never repeat its activity after a status of 4xx.
  expect(await bob.deliver(system, bob.activity('Block', `${origin}/users/ada`))).toBe(503);
  // After status 404, a server would delete its copy.
  for (const path of ['objects', 'quote-authorizations'])
    expect([401, 403], path).toContain((await bob.get(`${origin}/${path}/${id}`)).status);
  await resume();
  expect(await takeDeliveries()).toEqual(['Update Third', 'Update', 'Delete']);
});

test('a follow request that was accepted while federation was off is answered afterward', async () => {
  const [[ben], cy] = [await signUp(origin, 'ben'), peer.user('cy')];
  await ben.ask('mutation { lockAccount { position } }');
  await system.settled();
  await cy.send(system, 'Follow', `${origin}/users/ben`);
  expect(await takeDeliveries()).toEqual([]);
  await restart('false');
  expect(await ben.act('acceptFollower', `handle: "${cy.handle}"`)).toBeUndefined();
  await restart();
  await system.settled();
  expect(await takeDeliveries()).toEqual(['Accept']);
});

test('after an older log is restored, new posts are sent, and the deletions that were waiting', async () => {
  const [log, older] = [join(data, logFolder), join(folder.path, 'older-log')];
  const [{ id }, removed] = [await ada.post('Regretted'), await ada.post('Removed')];
  await takeDeliveries();
  await system.stop();
  await cp(log, older, { recursive: true });
  await start();
  peer.intercept = (_, response) => Boolean(response.writeHead(503).end());
  for (const text of ['Lost', 'Lost too', 'Also lost']) await ada.post(text);
  await ada.act('deletePost', `id: "${id}"`);
  await system.settled();
  await system.stop();
  peer.intercept = undefined;

  await rm(log, { recursive: true });
  await rename(older, log);
  expect(await runCommand(['replay', '--force', '--data', data, '--log-level', 'warn'])).toBe(0);
  // This commit comes before any gateway could notice the loss.
  expect(await runCommand(['post', 'delete', removed.id, '--data', data, '--log-level', 'warn'])).toBe(0);
  await start();
  await compare();
  // The replay has recreated the lost deletion, which is therefore sent twice.
  expect(await takeDeliveries()).toEqual(['Delete', 'Delete', 'Delete']);
});

/** Lets the site record that nothing is waiting, as it does once a day. */
async function recordSummary(): Promise<void> {
  await takeDeliveries();
  const { clock } = system.services;
  const recordedAt = (await progressSetting.read(system.services.log)).value?.recordedAt;
  await recordProgress({ ...system.services, clock: { ...clock, now: () => (recordedAt ?? clock.now()) + 25 * 3_600_000 } });
  await system.settled();
}

test('a site that has lost its database sends the retractions that were waiting, and no post', async () => {
  const [[eve], dan, fay] = [await signUp(origin, 'eve'), peer.user('dan'), peer.user('fay')];
  await dan.send(system, 'Follow', `${origin}/users/eve`);
  await dan.send(system, 'Follow', `${origin}/users/ada`);
  await ada.act('follow', `handle: "${fay.handle}"`);
  await system.settled();
  const follow = peer.received.find(({ type }) => type === 'Follow')!;
  await fay.send(system, 'Accept', follow);
  const { id } = await ada.post('Regretted');
  await recordSummary();

  // A block that has ended must not be repeated, because it would end the follows that have begun since.
  const gus = peer.user('gus');
  await ada.ask(`{ resolve(text: "${gus.handle}") { user { id } } }`);
  for (const mutation of ['block', 'unblock']) expect(await ada.act(mutation, `handle: "${gus.handle}"`)).toBeUndefined();
  await system.settled();
  peer.intercept = (_, response) => Boolean(response.writeHead(503).end());
  await ada.post('Waiting');
  await ada.act('deletePost', `id: "${id}"`);
  await ada.act('block', `handle: "${dan.handle}"`);
  await eve.act('deleteAccount', 'password: "correct horse battery"');
  await system.settled();
  await system.stop();
  [peer.intercept, peer.received.length] = [undefined, 0];
  await startWithEmptyDatabase();
  await compare();
  const sent = peer.received.filter(({ type }) => type !== 'Follow');
  expect(sent.map(({ type, object }) => `${type} ${object.type ?? object}`).toSorted()).toEqual([
    `Block ${dan.uri}`,
    `Delete Tombstone`,
    `Delete ${origin}/users/eve`,
    'Reject Follow',
    // This one is for the block that has ended, and finds no follow to end.
    'Reject Follow',
    'Undo Block',
  ]);

  await takeDeliveries();
  await ada.act('unfollow', `handle: "${fay.handle}"`);
  await system.settled();
  // GoToSocial ignores an Undo that names another id.
  expect(peer.received).toMatchObject([{ type: 'Undo', object: { id: follow['id'] } }]);
});

test('a restored backup keeps its key, and repeats its follows and the retractions that were waiting, however old', async () => {
  const hal = peer.user('hal');
  await ada.act('follow', `handle: "${hal.handle}"`);
  await system.settled();
  const follow = peer.received.findLast(({ type }) => type === 'Follow')!;
  await hal.send(system, 'Accept', follow);
  const [file, { publicKeyPem }] = [join(folder.path, 'backup'), system.services.federation];
  const { id } = await ada.post('Regretted');
  await takeDeliveries();
  peer.refuse = ({ type }) => (type === 'Delete' ? 500 : undefined);
  await ada.act('deletePost', `id: "${id}"`);
  await recordSummary();
  expect((await readProgress(system.services)).behind).toEqual([[peer.host, expect.any(Number)]]);
  peer.intercept = (_, response) => Boolean(response.writeHead(503).end());
  await ada.post('Waiting');
  await system.settled();
  await system.runOperation({ job: 'backup', arguments: { file } }, quiet);
  await system.stop();
  peer.intercept = peer.refuse = undefined;

  data = join(folder.path, 'restored');
  expect(await runCommand(['restore', file, '--data', data, '--log-level', 'warn'])).toBe(0);
  await startWithEmptyDatabase();
  await compare();
  expect(system.services.federation.publicKeyPem).toBe(publicKeyPem);
  // The peer cannot be asked whom it counts as followers.
  expect(peer.received).toContainEqual(follow);
  expect((await takeDeliveries()).filter((type) => type !== 'Follow')).toEqual(['Delete']);
});

import type { ServerResponse } from 'node:http';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { summarize } from '../../support/federation/deliveries.ts';
import { startScriptedPeer, type ScriptedPeer, type Json } from '../../support/federation/scripted-peer.ts';
import { startFederatedSystem, type FederatedSystem } from '../../support/federation/system.ts';
import { signUp, type UserClient } from '../../support/user-client.ts';
import { eventually } from '../../support/wait-for.ts';
import { makeDue } from '../../../src/network/federation/stores/peers/queries.ts';
import { contextFor } from '../../../src/network/federation/server/services.ts';
import { userIdOf } from '../../../src/events/ids.ts';
import type { AccountKey } from '../../../src/platform/handle.ts';
import { findMessage } from '../../../src/network/messaging/direct-messages/queries/messages.ts';
import { listUndelivered } from '../../../src/network/federation/delivery/outbox/undelivered.ts';

let system: FederatedSystem;
let healthy: ScriptedPeer, flaky: ScriptedPeer;
let ada: UserClient, ben: UserClient;

beforeAll(async () => {
  [healthy, flaky] = await Promise.all([startScriptedPeer(), startScriptedPeer()]);
  system = await startFederatedSystem([healthy.origin, flaky.origin], { secondGateway: true });
  [ada, ben] = await signUp(system.origin, 'ada', 'ben');
  for (const follower of [healthy.user('bob'), healthy.user('bea'), flaky.user('cy')])
    for (const { handle } of [ada, ben]) await follower.send(system, 'Follow', `${system.origin}/users/${handle}`);
});
afterAll(async () => {
  await system?.stop();
  for (const peer of [healthy, flaky]) peer.stop();
});
beforeEach(forgetDeliveries);

async function forgetDeliveries(): Promise<void> {
  await system.settled();
  flaky.intercept = undefined;
  for (const { received, requests } of [healthy, flaky]) received.length = requests.length = 0;
}

function deliveredTo(peer: ScriptedPeer) {
  return expect.poll(() => peer.received.map(summarize), { timeout: 45_000 });
}

const sql = (text: string) => system.services.database.query({ text, values: [flaky.host] });

function failWith(status: number, headers = {}): void {
  flaky.intercept = (_, response) => Boolean(response.writeHead(status, headers).end());
}

test('two gateways make one request per server, however many followers it has', async () => {
  await ada.post('Once');
  await system.settled();
  expect([healthy.requests, flaky.requests]).toEqual([['POST /inbox'], ['POST /inbox']]);
});

test('after an outage, a server gets everything in order, except the content that has been deleted', async () => {
  flaky.intercept = (request) => Boolean(request.socket.destroy());
  const { id } = await ada.post('Regretted');
  await system.settled();
  await ada.act('deletePost', `id: "${id}"`);
  // More than one turn of the sender takes.
  const texts = Array.from({ length: 70 }, (_, index) => `Post ${index}`);
  for (const text of texts) await ada.post(text);
  await system.settled();
  // If the outage ended during a turn, the activity that is tried next would overtake the others.
  const hold = "update starling.federation_peers set due_at = now() + interval '1 hour' where host = $1 and lease is null returning 1";
  await eventually(async () => (await sql(hold)).length, 'no turn is running');
  flaky.intercept = undefined;
  await makeDue(system.services.database, flaky.host);
  await deliveredTo(flaky).toEqual(['Delete', ...texts.map((text) => `Create ${text}`)]);
});

test.for([
  { count: 1, failure: 'a dropped connection' },
  { count: 4, failure: 'a dropped connection' },
  { count: 4, failure: 'status 503' },
])('$count reposts that always get $failure hold up nothing else', async ({ count, failure }) => {
  const posts = await Promise.all(Array.from({ length: count }, () => ben.post('Reposted')));
  const regretted = await ada.post('Regretted');
  await forgetDeliveries();
  flaky.refuse = ({ type }, request) => {
    if (type === 'Announce' && failure !== 'status 503') request.socket.destroy();
    return type === 'Announce' ? 503 : undefined;
  };
  for (const { id } of posts) expect(await ada.act('repost', `id: "${id}"`)).toBeUndefined();
  await system.settled();
  await ada.act('deletePost', `id: "${regretted.id}"`);
  await ben.post('Unrelated');
  await expect.poll(() => flaky.received.map(summarize).toSorted(), { timeout: 45_000 }).toEqual(['Create Unrelated', 'Delete']);
  await system.settled();
  flaky.refuse = undefined;
  await makeDue(system.services.database, flaky.host);
  await expect.poll(() => flaky.received.length, { timeout: 45_000 }).toBe(2 + count);
});

test('a server that never responds delays no other', async () => {
  const unanswered: ServerResponse[] = [];
  flaky.intercept = (_, response) => unanswered.push(response) > 0;
  await ada.post('First');
  await eventually(() => unanswered.length, 'a request is waiting');
  await ada.post('Second');
  await deliveredTo(healthy).toEqual(['Create First', 'Create Second']);
  expect(unanswered.map(({ destroyed }) => destroyed)).toEqual([false]);
  flaky.intercept = undefined;
  unanswered[0]!.writeHead(202).end();
  await deliveredTo(flaky).toEqual(['Create Second']);
});

test('a throttled activity waits for Retry-After, and holds up no later one', async () => {
  failWith(429, { 'retry-after': '3600' });
  await ada.post('Throttled');
  await forgetDeliveries();
  await ada.post('Later');
  await deliveredTo(flaky).toEqual(['Create Later']);
  await system.settled();

  await sql("update starling.federation_deliveries set retry_at = now() where host = $1 and retry_at > now() + interval '50 minutes'");
  await sql("update starling.federation_peers set due_at = due_at - interval '1 hour' where host = $1");
  await deliveredTo(flaky).toEqual(['Create Later', 'Create Throttled']);
});

test('an activity that a server cannot process holds up only the edit of the same post', async () => {
  flaky.refuse = ({ object }) => (object.content?.includes('Odd') ? 500 : undefined);
  const { id } = await ada.post('Odd');
  await ada.act('editPost', `id: "${id}", text: "Odd, edited"`);
  await ada.post('Unrelated');
  await deliveredTo(flaky).toEqual(['Create Unrelated']);
  await system.settled();
  flaky.refuse = undefined;
  await makeDue(system.services.database, flaky.host);
  await deliveredTo(flaky).toEqual(['Create Unrelated', 'Create Odd, edited', 'Update Odd, edited']);
});

test.for([403, 404, 500])('a deletion is sent again after status %i, however often it was refused', async (status) => {
  const { id } = await ada.post('Regretted');
  await forgetDeliveries();
  failWith(status);
  await ada.act('deletePost', `id: "${id}"`);
  await system.settled();
  await sql('update starling.federation_deliveries set attempts = 50 where host = $1');
  await makeDue(system.services.database, flaky.host);
  await forgetDeliveries();
  await makeDue(system.services.database, flaky.host);
  await deliveredTo(flaky).toEqual(['Delete']);
});

test('only its sender sees that a direct message is waiting or was refused', async () => {
  const send = (text: string) => ada.act('sendMessage', `to: ["cy@${flaky.host}"], text: "${text}"`);
  const states = async () =>
    (
      await ada.ask(
        `{ conversation(with: ["cy@${flaky.host}"]) { messages(first: 5) { edges { node { undelivered { host retrying } } } } } }`,
      )
    ).conversation.messages.edges.map(({ node }: Json) => node.undelivered);
  flaky.refuse = ({ object }) => (object.content.includes('Refused') ? 403 : object.content.includes('Delayed') ? 500 : undefined);
  for (const text of ['Refused', 'Delayed', 'Delivered']) expect(await send(text)).toBeUndefined();
  await system.settled();
  expect(await states()).toEqual([[], [{ host: flaky.host, retrying: true }], [{ host: flaky.host, retrying: false }]]);
  const [refused] = await sql('select message_id as id from starling.federation_undelivered where host = $1');
  const asRecipient = contextFor(system.services, userIdOf(`cy@${flaky.host}` as AccountKey, system.services.namespace));
  const message = await findMessage(system.services, asRecipient.viewerId!, (refused as Json)['id']);
  expect(await listUndelivered(asRecipient, message!)).toEqual([]);

  flaky.refuse = undefined;
  await makeDue(system.services.database, flaky.host);
  await system.settled();
  expect(await states()).toEqual([[], [], [{ host: flaky.host, retrying: false }]]);
});

test('an activity that a server rejects is not repeated, and holds up nothing', async () => {
  failWith(422);
  await ada.post('Rejected');
  await forgetDeliveries();
  await ada.post('Accepted');
  await deliveredTo(flaky).toEqual(['Create Accepted']);
});

test.for([
  { lastSuccess: '1 minute', expected: ['Create Later'] },
  { lastSuccess: '1 day', expected: ['Create Stuck', 'Create Later'] },
])(
  'an activity that keeps getting 503 is dropped only if the server works (last success $lastSuccess ago)',
  async ({ lastSuccess, expected }) => {
    failWith(429, { 'retry-after': '3600' });
    await ada.post('Stuck');
    await system.settled();
    await sql('update starling.federation_deliveries set attempts = 8 where host = $1');
    await sql(`update starling.federation_peers set delivered_at = now() - interval '${lastSuccess}' where host = $1`);
    failWith(503);
    await makeDue(system.services.database, flaky.host);
    await forgetDeliveries();
    await ada.post('Later');
    await makeDue(system.services.database, flaky.host);
    await deliveredTo(flaky).toEqual(expected);
  },
);

test('a server that has failed for a week gets only the deletions of what it may have, until it makes contact', async () => {
  const older = await ada.post('Older');
  await forgetDeliveries();
  failWith(503, { 'retry-after': '3600' });
  await ada.post('Last attempt');
  await forgetDeliveries();
  await sql("update starling.federation_peers set failing_since = failing_since - interval '8 days' where host = $1");
  const missed = await ada.post('Missed');
  await ada.act('deletePost', `id: "${missed.id}"`);
  await system.settled();
  await sql("update starling.federation_peers set failing_since = now() - interval '7 days' where host = $1");
  await ada.act('deletePost', `id: "${older.id}"`);
  await system.settled();
  // A gateway checks once a minute whether a sender was failing, and the second one has not heard from this server yet.
  await flaky.user('cy').send({ origin: system.origin, url: system.urls[1] }, 'Follow', `${system.origin}/users/ada`);
  await deliveredTo(flaky).toEqual(['Create Last attempt', 'Delete', 'Accept']);
  await ada.post('Welcome back');
  await deliveredTo(flaky).toContain('Create Welcome back');
});

test('deletions reach the shared inbox of a server whose only follower has left', async () => {
  const { id } = await ben.post('Copied');
  await system.settled();
  const cy = flaky.user('cy');
  flaky.documents.set(cy.uri, 410);
  await cy.send(system, 'Delete', cy.uri);
  await forgetDeliveries();
  await ben.post('Not for them');
  await ben.act('deletePost', `id: "${id}"`);
  expect(await ben.act('deleteAccount', 'password: "correct horse battery"')).toBeUndefined();
  await deliveredTo(flaky).toEqual(['Delete', 'Delete']);
  expect(flaky.requests).toEqual(['POST /inbox', 'POST /inbox']);
});

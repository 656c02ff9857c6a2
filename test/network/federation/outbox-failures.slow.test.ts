import type { ServerResponse } from 'node:http';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { summarize } from '../../support/federation/deliveries.ts';
import { startScriptedPeer, type ScriptedPeer } from '../../support/federation/scripted-peer.ts';
import { startFederatedSystem, type FederatedSystem } from '../../support/federation/system.ts';
import { signUp, type UserClient } from '../../support/user-client.ts';
import { eventually } from '../../support/wait-for.ts';
import { makeDue } from '../../../src/network/federation/peers/queries.ts';

let system: FederatedSystem;
let healthy: ScriptedPeer, flaky: ScriptedPeer;
let ada: UserClient, ben: UserClient;

beforeAll(async () => {
  [healthy, flaky] = await Promise.all([startScriptedPeer(), startScriptedPeer()]);
  system = await startFederatedSystem([healthy.origin, flaky.origin]);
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
  flaky.intercept = undefined;
  await deliveredTo(flaky).toEqual(['Delete', ...texts.map((text) => `Create ${text}`)]);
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

test("a throttled activity waits for Retry-After, and holds up only its own sender's later ones", async () => {
  failWith(429, { 'retry-after': '3600' });
  await ada.post('Throttled');
  await forgetDeliveries();
  await ada.post('Later');
  await ben.post('Unrelated');
  await system.settled();
  await deliveredTo(flaky).toEqual(['Create Unrelated']);

  await sql("update starling.federation_deliveries set retry_at = now() where host = $1 and retry_at > now() + interval '50 minutes'");
  await sql("update starling.federation_peers set due_at = due_at - interval '1 hour' where host = $1");
  await deliveredTo(flaky).toEqual(['Create Unrelated', 'Create Throttled', 'Create Later']);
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

test('nothing is queued for a server that has failed for a week, until it makes contact', async () => {
  failWith(503, { 'retry-after': '3600' });
  await ada.post('Last attempt');
  await forgetDeliveries();
  await sql("update starling.federation_peers set failing_since = failing_since - interval '8 days' where host = $1");
  await ada.post('Missed');
  await system.settled();
  // A gateway checks once a minute whether a sender was failing, and the second one has not heard from this server yet.
  await flaky.user('cy').send({ origin: system.origin, url: system.urls[1] }, 'Follow', `${system.origin}/users/ada`);
  await deliveredTo(flaky).toEqual(['Create Last attempt', 'Accept']);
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

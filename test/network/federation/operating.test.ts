import { once } from 'node:events';
import { createServer, request as forward, type IncomingMessage, type ServerResponse } from 'node:http';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { federationWarnings } from '../../../src/network/federation/stores/peers/monitoring.ts';
import { loadServerKey } from '../../../src/network/federation/server/identity.ts';
import type { OperationName } from '../../../src/operations/control/protocol.ts';
import { checkSite } from '../../../src/operations/federation/check-site.ts';
import type { Finding } from '../../../src/operations/federation/finding.ts';
import { generateKeys, startScriptedPeer, type ScriptedPeer } from '../../support/federation/scripted-peer.ts';
import { freeOrigins, startFederatedSystem, type FederatedSystem } from '../../support/federation/system.ts';
import { quietOperation } from '../../support/moderated-site.ts';
import { signUp, type UserClient } from '../../support/user-client.ts';
import { eventually } from '../../support/wait-for.ts';

type Fault = (request: IncomingMessage, response: ServerResponse) => unknown;

let system: FederatedSystem;
let peer: ScriptedPeer;
let root: UserClient;
let fault: Fault | undefined;

const proxy = createServer((request, response) => {
  fault?.(request, response);
  if (response.headersSent) return;
  const { method, headers, url } = request;
  request.pipe(
    forward(system.urls[0] + url, { method, headers, agent: false }, (result) =>
      result.pipe(response.writeHead(result.statusCode!, result.headers)),
    ),
  );
});

const runOperation = (job: OperationName, args = {}) => system.runOperation({ job, arguments: args }, quietOperation);
const check = async (address?: string) => ((await runOperation('check-federation', { address })) as { findings: Finding[] }).findings;
const failures = async (address?: string) => (await check(address)).filter(({ outcome }) => outcome === 'failed');
const warnings = () => federationWarnings(system.services.database, system.node.log);
const readPeer = async () => (await root.ask('{ peers { host accounts backlog failing lastError nextAttemptAt } }')).peers[0];

beforeAll(async () => {
  peer = await startScriptedPeer();
  const [publicUrl] = await freeOrigins(1);
  await once(proxy.listen(Number(new URL(publicUrl!).port), '127.0.0.1'), 'listening');
  system = await startFederatedSystem([peer.origin], { publicUrl: publicUrl!, port: '0' });
  [root] = await signUp(system.urls[0], 'root');
  await runOperation('set-operator', { handle: 'root' });
  await peer.user('bob').send(system, 'Follow', `${system.origin}/users/root`);
  await system.settled();
});

afterEach(() => void (fault = peer.intercept = undefined));

afterAll(async () => {
  await system.stop();
  peer.stop();
  proxy.close().closeAllConnections();
});

test.for([503, 429])('shows the backlog and the error after status %i, and retries on request', async (status) => {
  peer.intercept = (_, response) => Boolean(response.writeHead(status, { 'retry-after': '3600' }).end('Come back later'));
  await root.post(`Delayed by ${status}`);
  await eventually(async () => (await readPeer()).failing, 'the delivery has failed');
  expect(await readPeer()).toMatchObject({ host: peer.host, accounts: 1, backlog: 1, lastError: `status ${status}: Come back later` });
  expect(await warnings()).toEqual([]);
  peer.intercept = undefined;
  await root.ask(`mutation { retryDeliveries(host: "${peer.host}") { __typename } }`);
  await eventually(async () => !(await readPeer()).failing, 'the delivery has succeeded');
  expect(await readPeer()).toMatchObject({ backlog: 0 });
  expect(JSON.stringify(peer.received)).toContain(`Delayed by ${status}`);
});

test('retrying an unknown server is an error, but retrying an idle one is not', async () => {
  await expect(runOperation('retry-deliveries', { host: 'typo.example' })).rejects.toMatchObject({ code: 'NOT_FOUND' });
  await expect(runOperation('retry-deliveries', { host: peer.host })).resolves.toHaveProperty('servers');
});

test('the status warns when most servers reject deliveries, and the metrics count them', async () => {
  await system.services.database.query({
    text: `insert into starling.federation_peers (host, last_error, last_error_at) select n || '.invalid', 'status 401', now() from generate_series(1, 3) n`,
  });
  expect(await runOperation('status')).toMatchObject({
    warnings: expect.arrayContaining([expect.stringContaining('3 of 4 servers are failing (status 401)')]),
  });
  await expect.poll(() => system.node.metrics.text()).toMatch(/^starling_federation_failing_peers 3$/m);
  expect(await system.node.metrics.text()).toContain('starling_federation_inbox_requests_total{status="202"} 1');
});

test('lists the known servers for Mastodon clients', async () => {
  expect(await (await fetch(`${system.origin}/api/v1/instance/peers`)).json()).toEqual([peer.host]);
});

test('the check passes through a correct proxy', async () => {
  const passed = (await check(`@bob@${peer.host}`)).filter(({ outcome }) => outcome === 'ok').map((finding) => finding.check);
  expect(passed).toEqual(['Settings', 'Public URL', 'WebFinger', 'Inbox', 'Lookup', 'Signed fetch', 'Clock']);
});

test.for<[string, Fault, string]>([
  ['asks for a login', (_, response) => response.writeHead(401).end(), 'without a login'],
  ['redirects', (_, response) => response.writeHead(301, { location: '/elsewhere' }).end(), 'without a redirect'],
  ['serves /.well-known itself', ({ url }, response) => url!.includes('well-known') && response.writeHead(404).end(), 'acme-challenge'],
  ['limits bodies', ({ method }, response) => method === 'POST' && response.writeHead(413).end(), 'client_max_body_size'],
  ['drops a header', ({ headers }) => delete headers['digest'], 'headers unchanged'],
])('the check diagnoses a proxy that %s', async ([, misbehave, advice]) => {
  fault = misbehave;
  expect(await failures()).toMatchObject([{ advice: expect.stringContaining(advice) }]);
});

test('the check diagnoses a port without TLS', async () => {
  const origin = `https://${peer.host}`;
  expect(await checkSite({ ...generateKeys(), ...quietOperation, origin, clock: system.node.clock })).toMatchObject([
    { check: 'TLS', outcome: 'failed' },
  ]);
});

test('the check diagnoses an unknown account, a rejected signature and a wrong clock', async () => {
  expect(await failures(`nobody@${peer.host}`)).toMatchObject([{ check: 'Lookup' }]);
  const { uri, handle } = peer.user('strict');
  peer.documents.set(uri, 401);
  peer.intercept = (_, response) => !response.setHeader('date', new Date(Date.now() + 7_200_000).toUTCString());
  expect((await check(handle)).slice(-2)).toMatchObject([
    { check: 'Signed fetch', outcome: 'failed' },
    { check: 'Clock', outcome: 'warning' },
  ]);
});

test('a new signing key keeps the start of federation, and the check asks for a restart', async () => {
  await runOperation('replace-server-key');
  expect((await loadServerKey(system.services, system.origin)).commit).toBe(system.services.federation.firstCommit);
  expect(await failures()).toMatchObject([{ advice: expect.stringContaining('restart all gateways') }]);
});

test('the switch, the status and the check say that a members-only site does not federate', async () => {
  expect(await runOperation('members-only', { enabled: true })).toMatchObject({ federationPaused: true });
  expect(await warnings()).toEqual([expect.stringContaining('paused')]);
  expect(await failures()).toMatchObject([{ detail: expect.stringContaining('paused') }]);
});

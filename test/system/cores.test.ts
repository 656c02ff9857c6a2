import { once } from 'node:events';
import { Agent, request } from 'node:http';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { requestOperation } from '../../src/operations/control/client.ts';
import { controlSocketOf } from '../../src/platform/disk/data-directory.ts';
import { createFreshData } from '../support/fresh-data.ts';
import { gql, register, type gqlResponse } from '../support/graphql-client.ts';
import { subscribeLive } from '../support/live-entries.ts';
import { isRunning, postgresPidOf } from '../support/postgres-of.ts';
import { endOrphans, startStarling, type StarlingProcess } from '../support/starling-process.ts';
import { createTempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';
import { workersOf } from '../support/workers-of.ts';

let dataDirectory: string;
let node: StarlingProcess;
let workers: number[];

async function start(...args: string[]): Promise<void> {
  node = await startStarling({ dataDirectory, args: ['--cores', '4', '--rates', 'posts=20/20', ...args] });
  workers = await workersOf(node.pid);
}

/** Connections are distributed round-robin, so these two reach different gateways. */
const agents = [new Agent({ keepAlive: true }), new Agent({ keepAlive: true })] as const;

async function send(agent: Agent | false, query: string, token?: string) {
  const headers = { 'content-type': 'application/json', ...(token && { authorization: `Bearer ${token}` }) };
  const [response] = await once(request(node.graphqlUrl, { agent, method: 'POST', headers }).end(JSON.stringify({ query })), 'response');
  return json(response) as ReturnType<typeof gqlResponse<Record<string, Record<string, unknown>>>>;
}

const post = 'mutation { createPost(input: { text: "Hello" }) { position } }';
const job = async (name: 'status' | 'replay') =>
  requestOperation(
    await controlSocketOf(dataDirectory),
    { job: name, arguments: {} },
    { signal: new AbortController().signal, report() {} },
  );
const haveWorkersExited = async () => !(await Promise.all(workers.map(isRunning))).includes(true);

beforeAll(async () => {
  const folder = await createTempDir('cores');
  dataDirectory = await createFreshData(join(folder.path, 'data'));
  await start();
  for (const agent of agents) await send(agent, '{ __typename }');
  return () => folder.remove();
});
afterAll(async () => {
  for (const agent of agents) agent.destroy();
  await node.stop();
  await endOrphans(dataDirectory);
});

test('two gateways share the port, and one responds while the other is paused', async () => {
  expect(workers).toHaveLength(3);
  const responders = [];
  for (const gateway of workers.slice(1)) {
    process.kill(gateway, 'SIGSTOP');
    const responses = agents.map((agent, index) => send(agent, '{ __typename }').then(() => index));
    responders.push(await Promise.race(responses).finally(() => process.kill(gateway, 'SIGCONT')));
    await Promise.all(responses);
  }
  expect(new Set(responders).size).toBe(2);
});

test('the processes act as one node for rate limits, subscriptions, metrics, status and jobs', async () => {
  const { token, position } = await register(node.url, 'ada');
  const query = `subscription { publicTimeline(since: "${position}") { cursor } }`;
  const subscribers = [1, 2].map(() => subscribeLive(node.webSocketUrl, 'publicTimeline', { query }));
  const responses = await Promise.all(Array.from({ length: 50 }, () => send(false, post, token)));
  expect(responses.filter(({ errors }) => errors === undefined)).toHaveLength(20);
  await eventually(() => subscribers.every(({ entries }) => entries.length === 20), 'both have all posts');

  const metrics = await (await fetch(`${node.url}/metrics`)).text();
  for (const line of [
    'starling_commands_total{command="CreatePost",outcome="accepted"} 20',
    'starling_graphql_errors_total{code="RATE_LIMITED"} 30',
    'starling_subscribers{field="publicTimeline"} 2',
    'starling_transport_request_seconds_count 51',
    'starling_shards 256',
    'starling_ready 1',
  ])
    expect(metrics).toContain(`\n${line}\n`);
  for (const line of [/^starling_build_info\S+ 1$/m, /^starling_projected_events_total\S+ 2\d$/m]) expect(metrics).toMatch(line);
  expect(Number(/^process_start_time_seconds (.*)/m.exec(metrics)![1])).toBeCloseTo(Date.now() / 1_000, -3);

  const { nodes } = (await gql(node.url, '{ cluster { nodes { id } } }')).cluster;
  expect(await job('status')).toMatchObject({ healthy: true, nodes, gateway: { url: node.url, subscribers: 2 } });
  expect(nodes).toHaveLength(1);
  await job('replay');
  expect((await fetch(`${node.url}/readyz`)).status).toBe(200);
});

test('a logout takes effect immediately on the other gateway', async () => {
  const { token } = await register(node.url, 'bob');
  expect((await send(agents[1], '{ __typename }', token)).errors).toBeUndefined();
  await send(agents[0], 'mutation { logout { __typename } }', token);
  expect((await send(agents[1], '{ __typename }', token)).errors).toMatchObject([{ extensions: { code: 'UNAUTHENTICATED' } }]);
});

test('kill -9 leaves no worker, and loses nothing that was acknowledged', async () => {
  const { createPost } = await gql(node.url, post, {}, (await register(node.url, 'cyd')).token);
  await node.kill();
  await eventually(haveWorkersExited, 'the workers have ended');
  await start();
  const { publicTimeline } = await gql(node.url, `{ publicTimeline(first: 50, atLeast: "${createPost.position}") { edges { cursor } } }`);
  expect(publicTimeline.edges).toHaveLength(21);
});

test('a search on one gateway finds a post that the other has just returned', async () => {
  const { token } = await register(node.url, 'seeker');
  for (const text of ['wren', 'lark']) {
    await send(agents[0], `mutation { createPost(input: { text: "${text}" }) { post { id } } }`, token);
    const { data } = await send(agents[1], `{ search(type: POSTS, text: "${text}") { edges { node { ... on Post { text } } } } }`);
    expect(data).toEqual({ search: { edges: [{ node: { text } }] } });
  }
});

test('when a worker dies, the node shuts down cleanly and reports why', async () => {
  process.kill(workers[1]!, 'SIGKILL');
  expect(await node.ended).toBe(1);
  expect(node.output()).toContain('a gateway worker ended with SIGKILL');
  expect([await haveWorkersExited(), await postgresPidOf(dataDirectory)]).toEqual([true, undefined]);
});

test('with few connections only the projections get a worker, and Ctrl-C stops all processes cleanly', async () => {
  await start('--database-connections', '16');
  expect(workers).toHaveLength(1);
  process.kill(workers[0]!, 'SIGINT');
  await register(node.url, 'dan');
  expect(await node.stop('SIGINT')).toBe(0);
  expect(await haveWorkersExited()).toBe(true);
  expect(node.output()).not.toMatch(/"level":50/);
});

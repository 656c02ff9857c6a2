import { expect, test } from 'vitest';
import { freePorts } from '../../src/operations/cluster/free-ports.ts';
import { gql } from '../support/graphql-client.ts';
import { livedInData } from '../support/lived-in/lived-in-data.ts';
import { tokenOf } from '../support/lived-in/log-in.ts';
import { startStarling } from '../support/starling-process.ts';
import { eventually } from '../support/wait-for.ts';

/** The stages that a post passes through between its author and a subscriber. */
const stages = ['http_request', 'transport_request', 'actor_request', 'append', 'projection_delay', 'push_delay'];

test('serves metrics on a separate port, initializes all series, and measures each stage', async ({ onTestFinished }) => {
  const [port] = await freePorts(1);
  const dataDirectory = await livedInData('metrics');
  const node = await startStarling({ dataDirectory, args: ['--metrics-port', String(port)] });
  onTestFinished(async () => void (await node.stop()));
  const page = async (path: string) => (await fetch(`http://127.0.0.1:${port}${path}`)).text();
  const valueOf = async (series: string) => {
    const line = (await page('/metrics')).split('\n').find((each) => each.startsWith(`${series} `));
    return line === undefined ? undefined : Number(line.slice(series.length + 1));
  };

  expect(await valueOf('starling_commands_total{command="CreatePost",outcome="accepted"}')).toBe(0);
  expect(await valueOf('starling_graphql_errors_total{code="INTERNAL"}')).toBe(0);
  await eventually(async () => (await valueOf('starling_ready')) === 1, 'the node is ready');
  expect(await valueOf('starling_shards')).toBe(256);
  expect(await valueOf('starling_log_bytes')).toBeGreaterThan(0);
  expect(JSON.parse(await page('/healthz'))).toEqual({ status: 'ok' });
  expect(JSON.parse(await page('/readyz'))).toMatchObject({ status: 'ready' });
  expect((await fetch(`http://127.0.0.1:${port}/graphql`)).status).toBe(404);

  const token = await tokenOf(node.url, 'ada');
  await gql(node.url, 'mutation { createPost(input: { text: "measured" }) { post { id } } }', {}, token);
  expect(await valueOf('starling_commands_total{command="CreatePost",outcome="accepted"}')).toBe(1);
  for (const stage of stages) {
    const isMeasured = async () => new RegExp(`^starling_${stage}_seconds_count(\\{.*\\})? [1-9]`, 'm').test(await page('/metrics'));
    await eventually(isMeasured, `${stage} is measured`);
  }
});

test("serving a page promotes almost nothing to V8's old generation, whose collection pauses all requests", async ({ onTestFinished }) => {
  const node = await startStarling({ dataDirectory: await livedInData('garbage') });
  onTestFinished(async () => void (await node.stop()));
  const token = await tokenOf(node.url, 'ada');
  const home = '{ homeTimeline { edges { node { text likeCount author { name } } } pageInfo { endCursor } } }';
  const [clients, turns] = [4, 150];
  const oldBytesAfterPages = async () => {
    await Promise.all(
      Array.from({ length: clients }, async () => {
        for (let turn = 0; turn < turns; turn++) await gql(node.url, home, {}, token);
      }),
    );
    const metrics = await (await fetch(`${node.url}/metrics`)).text();
    return Number(/^nodejs_heap_space_size_used_bytes\{space="old"\} (\d+)/m.exec(metrics)![1]);
  };
  const sizes: number[] = [];
  for (let round = 0; round < 8; round++) sizes.push(await oldBytesAfterPages());
  // Skip the first rounds, which fill caches. The median ignores rounds with a garbage collection.
  const growths = sizes.slice(3).map((bytes, at) => (bytes - sizes[at + 2]!) / (clients * turns));
  expect(growths.toSorted((a, b) => a - b)[2]).toBeLessThan(2_500);
});

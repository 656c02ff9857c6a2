import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { startCluster, type ClusterProcess } from '../support/cluster-process.ts';
import { register } from '../support/graphql-client.ts';
import { siteKeyOf } from '../support/small-site.ts';
import { runStarling } from '../support/starling-process.ts';

let cluster: ClusterProcess;
beforeAll(async () => {
  cluster = await startCluster({ gateways: 1, actors: 1, projections: 1, 'nats-servers': 1 });
  await register(cluster.url, 'ada');
});
afterAll(() => cluster.stop());

const run = (command: string, node = 'gateway-1') => runStarling([...command.split(' '), '--data', join(cluster.directory, node)]);

test.each(['invitation create', 'user link ada'])('"%s" links to the balancer', async (command) => {
  expect(await run(command)).toMatchObject({ exitCode: 0, output: expect.stringContaining(`${cluster.url}/`) });
});

test.each(['gateway-1', '.'])('verify finds the servers from the directory %s', async (node) => {
  expect(await run('verify --media', node)).toMatchObject({ exitCode: 0, output: expect.stringContaining('read models (') });
});

test("status shows the whole cluster from the cluster's directory", async () => {
  expect(await run('status', '.')).toMatchObject({ exitCode: 0, output: expect.stringContaining('256 of 256') });
});

test('a new cluster reports no lost tables', async () => {
  expect((await run('status')).output).toContain('all is well');
});

test('gateways get the site key of the cluster', async () => {
  const variables = (await readFile(`/proc/${cluster.pidOf('gateway-1')}/environ`, 'utf8')).split('\0');
  expect(variables.includes(`STARLING_SITE_KEY=${(await siteKeyOf(cluster.directory)).trim()}`)).toBe(true);
});

import { readFile, readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { startCluster } from '../support/cluster-process.ts';
import { gql } from '../support/graphql-client.ts';
import { serverKey } from '../support/server-api.ts';
import { runStarling } from '../support/starling-process.ts';
import { tempDir } from '../support/temp-dir.ts';
import { writeLocalCluster } from '../../src/operations/cluster/local-cluster.ts';
import { openDataDirectory } from '../../src/platform/disk/data-directory.ts';

test('"starling cluster" passes the settings of a backend on to its nodes', async () => {
  const extension = join(await tempDir('extension'), 'app.mjs');
  await writeFile(extension, `export default { apiVersion: 1, name: 'app', version: 1 };`);
  const cluster = await startCluster(
    { gateways: 1, actors: 1, projections: 1, 'nats-servers': 1 },
    { STARLING_SERVER_KEYS: serverKey, STARLING_BACKEND_ONLY: 'true', STARLING_EXTENSION: extension, OTEL_SERVICE_NAME: 'app' },
  );
  onTestFinished(async () => void (await cluster.stop()));
  expect(cluster.output()).not.toContain('ignoring');

  const query = '{ publicTimeline { edges { cursor } } }';
  await expect(gql(cluster.url, query)).rejects.toThrow('UNAUTHENTICATED');
  expect(await gql(cluster.url, query, {}, serverKey)).toEqual({ publicTimeline: { edges: [] } });
  const has = async (file: string, text: string) =>
    Promise.all(
      ['gateway-1', 'projections-1', 'actors-1'].map(async (node) =>
        (await readFile(`/proc/${cluster.pidOf(node)}/${file}`)).includes(text),
      ),
    );
  expect(await has('environ', serverKey)).toEqual([true, false, false]);
  expect(await has('cmdline', extension)).toEqual([true, true, false]);
  expect(await has('environ', 'OTEL_SERVICE_NAME=app')).toEqual([true, true, true]);
  expect(await runStarling(['user', 'list', '--data', cluster.directory])).toMatchObject({ exitCode: 0 });
});

test.each(['', 'gateway-1'])("a command does not create a log in a stopped cluster's directory /%s", async (node) => {
  const directory = await tempDir('stopped');
  const data = join(directory, node);
  await (await openDataDirectory(data)).release();
  await writeLocalCluster(directory, { url: '', natsUrl: '', databaseUrl: '' });
  for (const command of [
    ['extension', 'remove'],
    ['start', '--port', '0'],
  ])
    expect(await runStarling([...command, '--data', data])).toMatchObject({
      exitCode: 1,
      output: expect.stringContaining('belongs to a cluster'),
    });
  expect(await readdir(data)).not.toContain('log');
});

test.each([
  [['--extension', 'missing.mjs'], 'the file does not exist'],
  [['--demo', '--backend-only'], 'cannot be used together'],
])('"starling cluster" rejects %j before it starts any node', async (args, message) => {
  const result = await runStarling(['cluster', '--data', await tempDir('cluster'), ...args]);
  expect(result).toMatchObject({ exitCode: 2, output: expect.stringContaining(message) });
});

import { expect, onTestFinished, test } from 'vitest';
import { startCluster } from '../support/cluster-process.ts';
import { findExample, outputPattern, runShell, startCommand } from '../support/code-blocks.ts';
import { readPage } from '../support/page-links.ts';

test('an actor node joins a cluster as the README shows', async () => {
  const cluster = await startCluster({ gateways: 1, projections: 1, 'nats-servers': 1 });
  onTestFinished(async () => void (await cluster.stop()));
  expect(cluster.output().match(/\S+setup#/g)).toEqual([`${cluster.url}/setup#`]);
  const { command, output } = findExample(readPage('README.md'), 'npm run cluster');
  const [, addNode, showStatus] = command
    .replaceAll('npx starling', 'node bin/starling.js')
    .replace('nats://127.0.0.1:4222', cluster.natsUrls[0]!)
    .replace('data-cluster', cluster.directory)
    .split('\n');

  startCommand(addNode!);
  const status = () => runShell(showStatus!);
  await expect.poll(status, { timeout: 30_000 }).toMatch(/extra .* [1-9]\d* shards/);
  await expect.poll(status, { timeout: 30_000 }).toMatch(outputPattern(output));
});

import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { bench, expectFigures } from '../support/bench-process.ts';
import { soakMinutes } from '../support/soak.ts';

const peers = spawnSync('redis-server', ['--version']).status === 0 ? ['peers'] : [];
if (peers.length === 0) console.warn('NO BENCH OF THE PEERS: it needs redis-server');

test('a scenario runs, small, and gives a figure beside its target', () => expectFigures('import'));

test.runIf(soakMinutes > 0)('every scenario of one machine runs, small, and gives a figure beside its target', { timeout: 240_000 }, () =>
  expectFigures(
    'import',
    'replay',
    'home',
    'apps',
    'search',
    ...peers,
    'pictures',
    'posts',
    'latency',
    'fan-out',
    'social',
    'memory',
    'scaling',
  ),
);

test('an unknown scenario is refused with the names there are', async () => {
  const failed = await bench('hoem').catch((cause: unknown) => cause as { code: number; stderr: string });
  expect(failed).toMatchObject({ code: 2, stderr: expect.stringContaining('choose from import, replay, home') });
});

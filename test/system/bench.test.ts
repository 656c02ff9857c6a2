import { spawnSync } from 'node:child_process';
import { tmpdir } from 'node:os';
import { expect, onTestFinished, test, vi } from 'vitest';
import { isInMemory } from '../../bench/disk/reads.ts';
import { canLimitMemory } from '../../lab/memory-limit.ts';
import { bench, expectFigures } from '../support/bench-process.ts';
import { s3Missing } from '../support/s3-server.ts';

const hasRedis = spawnSync('redis-server', ['--version']).status === 0;
if (!hasRedis) console.warn('Skipping the peers and traffic benchmarks: they need redis-server.');

test.for(
  [
    ['import', 'replay', 'restore', 'events', 'home', 'apps'],
    ['search', 'pictures', 'feeds', 'notifications'],
    ...(hasRedis ? [['peers'], ['traffic']] : []),
    ['posts', 'fan-out'],
    ['operations'],
    ['memory', 'scaling', 'federation', 'channels'],
  ].map((names) => names.join(' ')),
)('the scenarios %s run at a small scale, and report their results and targets', { tags: 'costly' }, (names) =>
  expectFigures(...names.split(' ')),
);

test('the disk scenario runs at a small scale', { tags: 'costly' }, async ({ skip }) => {
  // CI keeps its temporary files in memory.
  if (isInMemory(tmpdir())) vi.stubEnv('TMPDIR', '/var/tmp');
  onTestFinished(() => void vi.unstubAllEnvs());
  if (!canLimitMemory() || isInMemory(tmpdir())) skip('it needs root, the cgroup memory controller, and a TMPDIR on a disk');
  await expectFigures('disk');
});

test('the continuous-backup scenario runs at a small scale', { tags: 'costly' }, async ({ skip }) => {
  skip(s3Missing !== undefined, s3Missing);
  await expectFigures('continuous-backup');
});

test('rejects an unknown scenario and lists the valid names', async () => {
  const failed = await bench('hoem').catch((cause: unknown) => cause as { code: number; stderr: string });
  expect(failed).toMatchObject({ code: 2, stderr: expect.stringContaining('choose from traffic, import, replay') });
});

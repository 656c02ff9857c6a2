import { spawnSync } from 'node:child_process';
import { expect, it, onTestFinished } from 'vitest';
import { canLimitMemory, limitMemory } from '../../lab/memory-limit.ts';

const mebibyte = 2 ** 20;

it('lets a process use memory up to the limit, and counts its end beyond that', ({ skip }) => {
  if (!canLimitMemory()) skip('a memory limit needs root and the cgroup memory controller');
  const limit = limitMemory(96 * mebibyte);
  onTestFinished(() => limit.remove());
  const allocate = (mebibytes: number) => {
    const [program, ...args] = limit.command([process.execPath, '-e', `Buffer.alloc(${mebibytes * mebibyte}, 1)`]);
    return spawnSync(program, args);
  };

  expect(allocate(40).status).toBe(0);
  expect(limit.read().peakBytes ?? Infinity).toBeGreaterThan(40 * mebibyte);
  expect(limit.read().oomKills).toBe(0);

  expect(allocate(200).signal).toBe('SIGKILL');
  expect(limit.read().oomKills).toBe(1);
});

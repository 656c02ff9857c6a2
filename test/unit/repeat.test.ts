import { expect, test, vi } from 'vitest';
import { systemClock } from '../../src/platform/clock.ts';
import { silentLogger } from '../../src/platform/logger.ts';
import { repeat } from '../../src/platform/repeat.ts';

test('runs a task on schedule, logs each outage once, and does not log a failure while stopping', async () => {
  const pauses: number[] = [];
  const warn = vi.fn<() => void>();
  const ports = { clock: { ...systemClock, sleep: async (ms: number) => void pauses.push(ms) }, logger: { ...silentLogger, warn } };
  const outcomes = [7, 'fails', 'fails', Infinity, 'fails', undefined, 'fails'];
  await new Promise<void>((resolve) => {
    const stop = repeat(ports, { firstMs: 1, intervalMs: 60, failure: 'failed' }, async () => {
      const outcome = outcomes.shift();
      if (outcomes.length === 0) resolve(stop());
      if (outcome === 'fails') throw new Error('away');
      return outcome;
    });
  });
  expect(pauses).toEqual([1, 7, 60, 60, 60, 60, 60, 60]);
  expect(warn).toHaveBeenCalledTimes(2);
});

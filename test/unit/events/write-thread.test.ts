import { expect, it } from 'vitest';
import {
  createWriteThread,
  mainThreadCommitsMin as enough,
  mainThreadWriteMsMax as msMax,
  mainThreadCooldownMs as restMs,
} from '../../../src/events/lmdb/journal/write-thread.ts';
import { createManualClock } from '../../support/manual-clock.ts';

function startWriting() {
  const clock = createManualClock();
  const thread = createWriteThread(clock);
  /** Returns how many of `groups` consecutive groups the main thread writes, if each write takes `ms`. */
  const written = (groups: number, ms: number): number => {
    let count = 0;
    for (let group = 0; group < groups; group += 1) {
      if (!thread.isMain(enough)) continue;
      count += 1;
      thread.record(ms);
    }
    return count;
  };
  return { clock, thread, written };
}

it('uses the main thread only for large groups', () => {
  const { thread } = startWriting();
  expect(thread.isMain(enough - 1)).toBe(false);
  expect(thread.isMain(enough)).toBe(true);
});

it('keeps using the main thread on a fast disk', () => {
  const { written } = startWriting();
  expect(written(10_000, msMax * 0.9)).toBe(10_000);
});

it('tolerates a single slow write on a fast disk', () => {
  const { written } = startWriting();
  written(100, msMax / 4);
  written(1, msMax * 20);
  expect(written(100, msMax / 4)).toBe(100);
});

it('stops using the main thread on a slow disk, and tries again after a pause', async () => {
  const { clock, thread, written } = startWriting();
  const slow = written(1_000, msMax * 3);
  expect(slow).toBeGreaterThan(1);
  expect(slow).toBeLessThan(20);
  await clock.advance(restMs - 1);
  expect(thread.isMain(enough)).toBe(false);
  await clock.advance(1);
  expect(written(1_000, msMax / 2)).toBe(1_000);
});

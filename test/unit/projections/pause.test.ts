import { expect, test } from 'vitest';
import { BatchPause, pauseMsAfter } from '../../../src/projections/runner/pauses.ts';
import { createManualClock } from '../../support/manual-clock.ts';
import { statisticsProjection } from '../../../src/projections/statistics/projection.ts';
import { networkProjection } from '../../../src/network/tables.ts';

test('a projection pauses longer after larger batches, up to a maximum', () => {
  expect([1, 40].map((events) => pauseMsAfter(networkProjection, events, true))).toEqual([3, 3]);
  expect(pauseMsAfter(networkProjection, 160, true)).toBe(10);
  expect(pauseMsAfter(networkProjection, 4_096, true)).toBe(25);
  expect([40, 800, 4_096].map((events) => pauseMsAfter(statisticsProjection, events, true))).toEqual([20, 50, 100]);
  expect([1, 40, 4_096].map((events) => pauseMsAfter(networkProjection, events, false))).toEqual([3, 40, 50]);
  expect(pauseMsAfter(statisticsProjection, 1, false)).toBe(1_000);
});

test('a projection pauses longer while no request is waiting, and resumes soon after one arrives', async () => {
  const clock = createManualClock();
  let hasWaiters = false;
  let resumed = false;
  const pause = new BatchPause(clock);
  const pausing = pause
    .wait(() => pauseMsAfter(networkProjection, 40, hasWaiters), new AbortController().signal)
    .then(() => (resumed = true));
  await clock.advance(10);
  expect(resumed).toBe(false);
  hasWaiters = true;
  pause.shorten();
  await clock.advance(1);
  expect(resumed).toBe(true);
  await pausing;
});

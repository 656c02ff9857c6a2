import { expect, test } from 'vitest';
import { readActivity } from '../../../../src/meters/activity-reports.ts';
import { Activities, type StageTime } from '../../../../src/network/monitoring/dashboard/activities.ts';
import { createMetrics } from '../../../../src/platform/metrics.ts';
import { createManualClock } from '../../../support/manual-clock.ts';
import { memoryAfterCollection } from '../../../support/heap.ts';

const push = (times: StageTime[]) => times.find(({ stage }) => stage === 'push')!.medianMs;

test('an idle stage keeps its latency, until there are newer samples', async () => {
  const [clock, metrics] = [createManualClock(), createMetrics()];
  const activities = new Activities(clock);
  expect(push(activities.latestTimes())).toBeNull();
  for (const seconds of [0.9, 0.9, 0.9]) metrics.pushSeconds.observe(seconds);
  activities.record(await readActivity(metrics, 'one'));
  await clock.advance(3_600_000);
  expect(push(activities.times())).toBeNull();
  expect(push(activities.latestTimes())).toBeGreaterThan(400);

  metrics.pushSeconds.observe(0.004);
  activities.record(await readActivity(metrics, 'one'));
  await clock.advance(30_000);
  expect(push(activities.times())).toBeNull();
  expect(push(activities.latestTimes())).toBeLessThan(10);
});

test('old reports are freed while nobody watches', async () => {
  const [clock, metrics] = [createManualClock(), createMetrics()];
  const activities = new Activities(clock);
  async function report(): Promise<WeakRef<object>> {
    const activity = await readActivity(metrics, 'one');
    activities.record(activity);
    await clock.advance(120_000);
    return new WeakRef(activity);
  }
  const reports = [await report(), await report(), await report()];
  // A weak reference holds its target until the end of the current task.
  await new Promise((resolve) => setImmediate(resolve));
  memoryAfterCollection();
  expect(reports.map((each) => each.deref() !== undefined)).toEqual([false, true, true]);
  expect(activities.rates()).toEqual([]);
});

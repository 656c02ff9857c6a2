import { expect, test } from 'vitest';
import { AccountDeletions, reloadsPerSecond } from '../../../../../src/network/feeds/timelines/hydration/deletions.ts';
import { RowCache } from '../../../../../src/network/feeds/timelines/hydration/row-cache.ts';

/** An account is deleted at 0, and its rows are gone at `endsAt`. Each fact is the time at which it was read. */
function leaveUntil(endsAt: number) {
  const time = { now: 0, looks: 0 };
  const departures = new AccountDeletions(async () => ((time.looks += 1), time.now < endsAt), { monotonicMs: () => time.now });
  const facts = new RowCache(async (ids) => new Map(ids.map((id) => [id, { readAt: time.now }])), departures);
  async function readAt(now: number, ids = ['post']) {
    time.now = now;
    await departures.poll();
    return Promise.all(ids.map(async (id) => (await facts.get(id))!.readAt));
  }
  return { time, departures, readAt };
}

test.each([
  ['nobody leaves', 0, [50, 50, 50, 50, 50]],
  ['a departure is short', 55, [50, 60, 60, 60, 60]],
  ['it takes some seconds', 5_000, [50, 50, 50, 6_000, 6_000]],
  ['it takes minutes', 120_000, [50, 50, 50, 50, 31_000]],
])('when a fact is read, where %s', async (_, endsAt, expected) => {
  const { readAt } = leaveUntil(endsAt);
  const found = [];
  for (const now of [50, 60, 2_000, 6_000, 31_000]) found.push(...(await readAt(now)));
  expect(found).toEqual(expected);
});

test('after a deletion only so many facts are read again in a second, and in the end all', async () => {
  const { departures, readAt } = leaveUntil(0);
  const ids = Array.from({ length: 2.5 * reloadsPerSecond }, (_, at) => `post ${at}`);
  const oldAt = async (now: number) => (await readAt(now, ids)).filter((at) => at === 0).length / reloadsPerSecond;
  expect(await oldAt(0)).toBe(2.5);
  departures.begin();
  expect([await oldAt(10), await oldAt(20), await oldAt(1_010), await oldAt(2_010)]).toEqual([1.5, 1.5, 0.5, 0]);
});

test('a long departure is looked at five times a second, and none when it is over', async () => {
  const { time, readAt } = leaveUntil(3_000);
  for (let now = 2_000; now < 5_000; now += 50) await readAt(now);
  expect(time.looks).toBe(6);
});

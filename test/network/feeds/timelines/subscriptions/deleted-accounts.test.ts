import { expect, test } from 'vitest';
import { AccountDeletions, reloadsPerSecond } from '../../../../../src/network/feeds/timelines/hydration/deletions.ts';
import { RowCache } from '../../../../../src/network/feeds/timelines/hydration/row-cache.ts';

/** Simulates an account deletion that runs from time 0 until `endsAt`. Each cached row holds the time at which it was read. */
function simulateDeletion(endsAt: number) {
  const time = { now: 0, polls: 0 };
  const deletions = new AccountDeletions(async () => ((time.polls += 1), time.now < endsAt), { monotonicMs: () => time.now });
  const cache = new RowCache(async (ids) => new Map(ids.map((id) => [id, { readAt: time.now }])), deletions);
  async function readAt(now: number, ids = ['post']) {
    time.now = now;
    await deletions.poll();
    return Promise.all(ids.map(async (id) => (await cache.get(id))!.readAt));
  }
  return { time, deletions, readAt };
}

test.each([
  ['no deletion is running', 0, [50, 50, 50, 50, 50]],
  ['a deletion is quick', 55, [50, 60, 60, 60, 60]],
  ['a deletion takes seconds', 5_000, [50, 50, 50, 6_000, 6_000]],
  ['a deletion takes minutes', 120_000, [50, 50, 50, 50, 31_000]],
])('reloads a cached row at the expected times when %s', async (_, endsAt, expected) => {
  const { readAt } = simulateDeletion(endsAt);
  const found = [];
  for (const now of [50, 60, 2_000, 6_000, 31_000]) found.push(...(await readAt(now)));
  expect(found).toEqual(expected);
});

test('rate limits reloads after a deletion, and eventually reloads every row', async () => {
  const { deletions, readAt } = simulateDeletion(0);
  const ids = Array.from({ length: 2.5 * reloadsPerSecond }, (_, at) => `post ${at}`);
  const oldAt = async (now: number) => (await readAt(now, ids)).filter((at) => at === 0).length / reloadsPerSecond;
  expect(await oldAt(0)).toBe(2.5);
  deletions.begin();
  expect([await oldAt(10), await oldAt(20), await oldAt(1_010), await oldAt(2_010)]).toEqual([1.5, 1.5, 0.5, 0]);
});

test('polls a long deletion five times a second, and stops when it has finished', async () => {
  const { time, readAt } = simulateDeletion(3_000);
  for (let now = 2_000; now < 5_000; now += 50) await readAt(now);
  expect(time.polls).toBe(6);
});

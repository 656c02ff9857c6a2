import { expect, test } from 'vitest';
import { heedDepartures } from '../../../src/network/timelines/facts.ts';

test.each([
  ['nobody leaves', 0, ['use', 'use', 'use', 'use']],
  ['a departure is short', 100, ['wait', 'drop', 'drop', 'drop']],
  ['it takes some seconds', 5_000, ['wait', 'use', 'drop', 'drop']],
  ['it takes minutes', 120_000, ['wait', 'use', 'use', 'drop']],
])('facts, where %s', async (_, endsAt, expected) => {
  let now = 0;
  const verdict = heedDepartures(async () => now < endsAt, { monotonicMs: () => now });
  const found = [];
  for (now of [50, 2_000, 6_000, 31_000]) found.push(await verdict());
  expect(found).toEqual(expected);
});

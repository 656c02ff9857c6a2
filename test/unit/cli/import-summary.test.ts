import { expect, test } from 'vitest';
import { memoryBudget, createReadContext } from '../../../src/import/archive/reading.ts';
import { examplesByReason, skippedItem, sumByReason } from '../../../src/import/skipped.ts';
import { summaryLines } from '../../../src/cli/output/import-summary.ts';

test('the summary reports existing data, and lists examples without control characters', () => {
  const items = ['a\u001B[2J', 'b', 'c', 'd'].map((item) => skippedItem('videos', item));
  const counts = { users: 1, knownUsers: 1, follows: 0, posts: 3, repeated: 2, reactions: 0, absent: [], elapsedMs: 0 };
  expect([...summaryLines({ ...counts, leftOut: sumByReason(items), examples: examplesByReason(items) }, {})].slice(1)).toEqual([
    '1 user already had an account.',
    '2 of the follows, posts and reactions had been imported before.',
    'Skipped: videos (4).',
    '  a [2J',
    '  b',
    '  c',
    'For the full list, run the import again with --report FILE.',
  ]);
});

test('archives that together exceed the memory limit are rejected', () => {
  const reading = createReadContext({ signal: new AbortController().signal, count: () => undefined }, 2 ** 20);
  reading.retain('ada.zip', 'x'.repeat(300_000));
  expect(() => reading.retain('ben.zip', 'x'.repeat(300_000))).toThrow('ben.zip: the import would need more than 1 MiB');
});

test('the memory limit shrinks with the heap', () => {
  expect([640, 8_192].map((mebibytes) => memoryBudget(mebibytes * 2 ** 20) / 2 ** 20)).toEqual([160, 1_024]);
});

import { expect, test } from 'vitest';
import type { LogId } from '../../../src/events/ids.ts';
import { NumericIds } from '../../../src/events/numeric-ids.ts';

const logId = '01a2c232-913b-7655-acf7-f985aaa4007e' as LogId;
const at = (commit: number, index = 0) => ({ logId, commit, index });
const now = Date.parse('2026-12-29T12:00Z');
const original = new NumericIds(logId, []);
const restored = new NumericIds(logId, [{ commit: 10, time: now }]);

test('the ids before and after a rewind are permanent', () => {
  expect([9, 11].map((commit) => restored.format(at(commit, 1)))).toEqual(['100000000000009217', '284171069440001025']);
  expect(original.format(at(9, 1))).toBe('100000000000009217');
});

test('the id of a lost commit finds nothing, and as a bound it lies just before the rewind', () => {
  const lost = original.format(at(11));
  expect([restored.parse(lost), restored.parseBound(lost)]).toEqual([undefined, at(9, 1023)]);
});

test.for([
  ['a correct clock', now - 86_400_000],
  ['a clock that was a year ahead', now + 365 * 86_400_000],
  ['a clock that was in 1970', 0],
] as const)('two restores of one backup share no id, after an earlier rewind under %s', ([, time]) => {
  const [first, second] = [now, now + 1_000].map(
    (each) =>
      new NumericIds(logId, [
        { commit: 5, time },
        { commit: 10, time: each },
      ]),
  );
  for (const commit of [11, 12, 50_000]) expect(second!.parse(first!.format(at(commit)))?.commit ?? Infinity).toBeGreaterThan(50_000);
});

test('ids keep their order and their 18 digits, however wrong the clocks were', () => {
  const ids = new NumericIds(
    logId,
    [now, now, 9e15, 0].map((time, index) => ({ commit: 2 * index + 2, time })),
  );
  const positions = Array.from({ length: 10 }, (_, index) => at(index + 1, index));
  const formatted = positions.map((position) => ids.format(position));
  expect(formatted.map((id) => ids.parse(id))).toEqual(positions);
  expect(formatted.toSorted()).toEqual(formatted);
});

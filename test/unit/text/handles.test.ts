import { expect, it } from 'vitest';
import { limits } from '../../../src/config/limits.ts';
import { normalizeHandle } from '../../../src/text/handles.ts';

it.for([
  ['Ada', 'ada'],
  [' @ada\u200e\n', 'ada'],
  ['＠ａｄａ＿１', 'ada_1'],
  ['a'.repeat(limits.handleLengthMax), 'a'.repeat(limits.handleLengthMax)],
  ['a'.repeat(limits.handleLengthMax + 1), undefined],
  // The Kelvin sign must not be treated as a k.
  ['\u212aate', undefined],
  ['josé', undefined],
  ['ada lovelace', undefined],
  ['', undefined],
  [`${' '.repeat(100_000)}ada`, undefined],
] as const)('normalizes %j to %s', ([typed, handle]) => {
  expect(normalizeHandle(typed)).toBe(handle);
});

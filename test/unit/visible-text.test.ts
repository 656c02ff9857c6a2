import { expect, test } from 'vitest';
import { hasMoreGraphemes, isVisible } from '../../src/text/visible-text.ts';

test('whitespace, control characters, joiners, fillers and the Braille blank are invisible', () => {
  for (const nothing of ['', ' \t\n', '\u0007', '\u200b\u200d', '\u3164', '\u2800', '\u00a0\ufeff']) expect(isVisible(nothing)).toBe(false);
  for (const something of ['a', ' . ', '👩‍👩‍👧', '\u0301']) expect(isVisible(something)).toBe(true);
});

test('an emoji sequence, or a letter with combining marks, counts as one grapheme', () => {
  expect(hasMoreGraphemes('👩‍👩‍👧'.repeat(3), 3)).toBe(false);
  expect(hasMoreGraphemes('e\u0301'.repeat(4), 3)).toBe(true);
});

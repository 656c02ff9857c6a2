import { expect, test } from 'vitest';
import { overflowOffset, textLength } from '../../../src/text/text-length.ts';

const link = `https://example.org/${'a'.repeat(120)}`;

test.each([
  ['', 0],
  ['👩‍👩‍👧 é', 3],
  [link, 23],
  ['http://a.bc', 11],
  [`${link} ${link}.`, 48],
  [`www.example.org/${'a'.repeat(50)}`, 23],
  ['http://a.bc\u200d', 11],
  ['@ada #tag', 9],
])('the length of %j is %i', (text, length) => expect(textLength(text)).toBe(length));

test('the overflow starts at the first counted character beyond the limit', () => {
  expect(overflowOffset(`${link} ab`, 26)).toBeUndefined();
  expect(overflowOffset(`${link} abc`, 26)).toBe(link.length + 3);
});

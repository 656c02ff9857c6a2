import { test } from 'vitest';
import { limits } from '../../../src/config/limits.ts';
import { seededRandom } from '../../../src/platform/random.ts';
import { wordsOf } from '../../../src/text/search-words.ts';
import { textParts } from '../../../src/text/text-parts.ts';
import { expectTiming } from '../../support/timing.ts';

/** A quadratic rule takes minutes at this length, so the test times out even where its timing is not checked. */
const length = 10 * limits.postBytesMax;
const mostMs = 3_000;

function expectQuick(text: string): void {
  const begun = performance.now();
  textParts(text);
  wordsOf(text);
  expectTiming(performance.now() - begun, JSON.stringify(text.slice(0, 100))).toBeLessThan(mostMs);
}

test.for([
  '@',
  '#',
  '@a',
  '#a·',
  '#a/',
  'http://',
  'https://a.',
  'https://a-',
  'ำwww.',
  '東www.',
  'https://a/(',
  'a@b.',
  'a+@',
  "a'",
  '.',
  '\u0301',
  '\u200c',
])('a text of nothing but %j is read quickly', (bit) => {
  for (const end of ['', '-', '@']) expectQuick(bit.repeat(length / bit.length) + end);
  expectQuick(`https://example.org/${bit.repeat(length / bit.length)}`);
});

test('and so is any mixture', () => {
  const random = seededRandom(1);
  const bits = [
    'https://',
    'www.',
    'a',
    '.',
    '-',
    '_',
    '@',
    '#',
    '/',
    '(',
    ')',
    '[',
    '=',
    ':',
    '/wiki/',
    '東',
    'é',
    '·',
    '\u0301',
    '1',
    "'",
    ' ',
    'ا',
  ];
  const some = (most: number) =>
    Array.from({ length: 1 + Math.floor(most * random.float()) }, () => bits[Math.floor(bits.length * random.float())]).join('');
  for (let round = 0; round < 40; round += 1) {
    const bit = some(4);
    expectQuick(some(3) + bit.repeat(length / bit.length) + some(3));
  }
});

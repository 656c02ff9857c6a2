import { test } from 'vitest';
import { limits } from '../../../src/config/limits.ts';
import { seededRandom } from '../../../src/platform/random.ts';
import { tokenizeForIndex } from '../../../src/text/search-words.ts';
import { textParts } from '../../../src/text/text-parts.ts';
import { expectTiming } from '../../support/timing.ts';

/** A quadratic rule takes minutes at this length, so the test times out even where its timing is not checked. */
const length = 10 * limits.postBytesMax;
const elapsedMsMax = 3_000;

function expectQuick(text: string): void {
  const startedAt = performance.now();
  textParts(text);
  tokenizeForIndex(text);
  expectTiming(performance.now() - startedAt, JSON.stringify(text.slice(0, 100))).toBeLessThan(elapsedMsMax);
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
  'https://a/{',
  '東/',
  'a@b.',
  'a+@',
  "a'",
  '.',
  '\u0301',
  '\u200c',
])('parses a long repetition of %j quickly', (fragment) => {
  for (const end of ['', '-', '@']) expectQuick(fragment.repeat(length / fragment.length) + end);
  expectQuick(`https://example.org/${fragment.repeat(length / fragment.length)}`);
});

test('parses long repetitions of random fragments quickly', () => {
  const random = seededRandom(1);
  const fragments = [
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
  const randomText = (fragmentsMax: number) =>
    Array.from(
      { length: 1 + Math.floor(fragmentsMax * random.float()) },
      () => fragments[Math.floor(fragments.length * random.float())],
    ).join('');
  for (let round = 0; round < 40; round += 1) {
    const fragment = randomText(4);
    expectQuick(randomText(3) + fragment.repeat(length / fragment.length) + randomText(3));
  }
});

import { expect, test } from 'vitest';
import { seededRandom } from '../../../src/platform/random.ts';
import { normalize } from '../../../src/text/normalize.ts';
import { parseUrl } from '../../../src/text/parse-url.ts';
import { seed } from '../../support/seeds.ts';

// Stored search terms and password hashes depend on these results being those of the built-in functions.

const random = seededRandom(seed);
const pick = <Item>(items: readonly Item[]) => items[Math.floor(random.float() * items.length)]!;
const textOf = (pieces: readonly string[], count: number) => Array.from({ length: count }, () => pick(pieces)).join('');

test(`long runs of marks are normalized as Unicode specifies (seed ${seed})`, () => {
  const marks = Array.from({ length: 0x1_f0_00 }, (_, code) => String.fromCodePoint(code)).filter((each) => /[\p{M}\uff9e]/u.test(each));
  const common = [...'\u0301\u0316\u0323\u0334\u0344\u0345\u0f73\uff9e'];
  for (let round = 0; round < 100; round++) {
    const text = pick([...'aệか한']) + textOf([...common, ...textOf(marks, round)], 200) + textOf(common, 70);
    for (const form of ['NFC', 'NFD', 'NFKC', 'NFKD'] as const) expect(normalize(text, form)).toBe(text.normalize(form));
  }
});

test('a URL can be long in every part but its host', () => {
  const [long, base] = ['a'.repeat(400), new URL('https://base.example')];
  for (const url of [`https://${long}@b.example/${long}?${long}`, `data:,${long}`, long]) expect(parseUrl(url, base)).toBeDefined();
  for (const prefix of ['https://', ' HT\tTP:', 'wss:\\\\b@', '//']) expect(parseUrl(`${prefix}${long}/`, base)).toBeUndefined();
});

import { expect, it } from 'vitest';
import { tokenizeQuery, tokenizeForIndex } from '../../../src/text/search-words.ts';

it.for([
  ["Zoë's Café, CAFÉ at https://example.org/cafe", ['zoe', 'zoes', 's', 'cafe', 'at']],
  ['#Fun with_friends 2026', ['fun', 'with_friends', '2026']],
  ['東京都', ['東', '京', '都', '東京', '京都']],
  ['https://example.com/見る', ['見', 'る', '見る']],
  ['हिन्दी', ['हिन्दी']],
  ['서울에서', ['서', '울', '에', '서울', '울에', '에서']],
  ['I ❤️love️ 1️⃣ % \' " 👍 ️', ['i', 'love', '1']],
  ['𞤀'.repeat(70), ['𞤢'.repeat(64)]],
] as const)('tokenizes "%s"', ([text, words]) => {
  expect(tokenizeForIndex(text)).toEqual(words);
});

it.for([
  ['lukasz', 'Łukasz'],
  ['oster', 'Øster'],
  ['da nang', 'Đà Nẵng'],
  ['IŞIK', 'ışık'],
  ['STRASSE', 'Straße'],
  ['istanbul', 'İstanbul'],
  ['ΟΔΟΣ', 'οδός'],
  ['еж', 'Ёж'],
  ['احمد', 'أحمد'],
  ['می خواهم', 'می‌خواهم'],
  ['שלום', 'שָׁלוֹם'],
  ['2026', '۲۰۲۶'],
  ['ԵՐԵՎԱՆ', 'Երևան'],
  ['памʼять', 'пам’ять'],
  ['starling', 'Starling™'],
  ['അവൻ', 'അവന്\u200d'],
  ['ਜਰੂਰ', 'ਜ਼ਰੂਰ'],
  ['ܫܠܡܐ', 'ܫܠܳܡܳܐ'],
  ['eve', 'Eʋe'],
  ['word', 'wo\u2060rd'],
  ['ภาษาไทย', 'ภาษา\u200bไทย'],
  ['こーひー', 'コーヒー'],
  ['がっこう', 'ｶﾞｯｺｳ'],
  ['hawaii', 'Hawaiʻi'],
  ['collaboracio', 'col·laboració'],
])('"%s" finds %s', ([typed, text]) => {
  expect(tokenizeQuery(typed!)).toEqual(tokenizeQuery(text!));
});

const finds = (typed: string, text: string) => tokenizeQuery(typed).every((word) => tokenizeForIndex(text).includes(word));

it.for(["dont don't don’t don´t", "ozbek o'zbek oʻzbek o‘zbek o’zbek o`zbek", "togri to'g'ri toʻgʻri", "ג'ירפה ג׳ירפה"])(
  'these spellings match each other: %s',
  (spellings) => {
    const all = spellings.split(' ');
    for (const typed of all)
      expect(
        all.filter((text) => finds(typed, text)),
        typed,
      ).toEqual(all);
  },
);

it.for([
  ['homme', 'l’homme', true],
  ["aujourd'hui", 'd’aujourd’hui', true],
  ['ohara', 'O’Hara’s', true],
  ['moth', '‘moth’', true],
  ['dogsbowl', 'the dogs’ bowl', false],
  ['don’t', 'Don has a T-shirt', false],
] as const)('with apostrophes, "%s" matches %s: %s', ([typed, text, isFound]) => {
  expect(finds(typed, text)).toBe(isFound);
});

it('every letter normalizes to the same word regardless of case and decomposition', () => {
  const all = Array.from({ length: 0x1f000 }, (_, code) => String.fromCodePoint(code)).filter((letter) =>
    /(?=\p{L})\p{Cased}/u.test(letter),
  );
  expect(all.length).toBeGreaterThan(2_000);
  const wordOf = (text: string) => tokenizeQuery(text).join(' ');
  const differ = all.filter((letter) => {
    // Uppercasing turns the Greek iota subscript into a separate letter.
    const upper = letter.normalize('NFD').includes('\u0345') ? letter : letter.toUpperCase();
    return [upper, letter.toLowerCase(), letter.normalize('NFD'), wordOf(letter)].some((same) => wordOf(same) !== wordOf(letter));
  });
  expect(differ).toEqual([]);
});

it('Latin letters fold to their base letters in Unicode collation', () => {
  const { compare } = new Intl.Collator('und', { sensitivity: 'base' });
  const latin = Array.from({ length: 0x250 - 0xc0 }, (_, at) => String.fromCodePoint(0xc0 + at)).filter((letter) => /\p{L}/u.test(letter));
  const plain = [...'abcdefghijklmnopqrstuvwxyz', 'ae', 'oe', 'ss'];
  for (const letter of latin)
    for (const typed of plain) if (compare(letter, typed) === 0) expect(tokenizeQuery(letter), letter).toEqual([typed]);
});

it('scripts without spaces are searched by bigrams', () => {
  expect(tokenizeQuery('東京都 tower')).toEqual(['東京', '京都', 'tower']);
  expect(tokenizeQuery('猫')).toEqual(['猫']);
});

it('a text matches each of its space-separated parts', () => {
  for (const text of ['ร้านกาแฟ ในกรุงเทพ', '私は猫が好きです', 'Good morning, Vienna']) {
    const words = new Set(tokenizeForIndex(text));
    for (const part of text.split(/[ ,]+/)) expect(tokenizeQuery(part).every((word) => words.has(word))).toBe(true);
  }
});

import { cyrillicApostrophe } from './apostrophe.ts';
import { normalize } from './normalize.ts';

// Folds text for searching, so that spellings which users consider equal become identical. This is not left to PostgreSQL, so that the
// database's locale does not matter and a replay produces the same rows on every machine.

/** Letters that Unicode does not decompose, each followed by its usual replacement. */
const plainLetters = new Map(
  [
    'ß ss ø o đ d ð d ħ h ł l ŧ t ŋ n þ th æ ae œ oe ə e ɛ e ɔ o ɓ b ɗ d ƙ k ƴ y ɖ d ƒ f ʋ v',
    'ς σ ґ г ғ г қ к ң н ө о ү у ұ у ә а',
    // Arabic, Persian and Urdu keyboards produce different code points for letters that look alike.
    'ٱ ا ى ي ی ي ک ك ہ ه ة ه',
    'ँ ं',
    // Armenian և has two spellings in capitals, and the final letters of Malayalam have two encodings.
    'ւ վ ൺ ണ് ൻ ന് ർ ര് ൽ ല് ൾ ള് ൿ ക്',
  ].flatMap((pairs) => [...pairs.matchAll(/(\S+) (\S+)/g)].map(([, letter, plain]) => [letter!, plain!] as const)),
);
const plainLetter = new RegExp(`[${[...plainLetters.keys()].join('')}]`, 'gu');

/**
 * Marks that users omit when typing: accents, the vowel points of Hebrew, Arabic and Syriac, the dots of Hindi, Punjabi and Catalan, the
 * Arabic tatweel, and invisible characters. Marks in other scripts are significant, as are the breve of Russian й and Japanese voicing
 * marks.
 */
const ignoredMarks = new RegExp(
  [
    String.raw`[^\P{M}\u0306\u3099\u309a](?<=[\p{Script=Inherited}\p{Script=Hebrew}\p{Script=Arabic}\p{Script=Syriac}])`,
    String.raw`(?<![Ии])\u0306`,
    String.raw`(?<=[Ll])\u00b7(?=[Ll])`,
    String.raw`[\u00ad\u02b9-\u02df\u0640\u093c\u0a3c\u200c\u200d\u2060]`,
    cyrillicApostrophe,
    String.raw`\p{Default_Ignorable_Code_Point}(?<=\p{L})`,
  ].join('|'),
  // The web client uses this too, and Safari 16 lacks the `v` flag with its set operations.
  'gu',
);

/** Folded to hiragana, which Japanese keyboards produce first. Both Unicode blocks have the same order. */
const katakana = /[\u30a1-\u30f6\u30fd]/gu;

const plainAscii = /^[\0-\x7f]*$/;

/** Removes case, accents and other distinctions that users do not type. */
export function fold(text: string): string {
  if (plainAscii.test(text)) return text.toLowerCase();
  const folded = normalize(text, 'NFKD')
    .replace(ignoredMarks, '')
    // Converting to upper case first makes the dotless ı equal to i.
    .toUpperCase()
    .toLowerCase()
    .replace(plainLetter, (letter) => plainLetters.get(letter)!)
    .replace(katakana, (letter) => String.fromCharCode(letter.charCodeAt(0) - 0x60))
    .replace(/[^\P{Nd}0-9]/gu, toAsciiDigit);
  return normalize(folded, 'NFC');
}

/** Converts a digit to ASCII. Unicode encodes each script's digits consecutively. */
function toAsciiDigit(digit: string): string {
  const code = digit.codePointAt(0)!;
  let value = 0;
  while (/\p{Nd}/u.test(String.fromCodePoint(code - value - 1))) value += 1;
  return String(value % 10);
}

import { cyrillicApostrophe } from './apostrophe.ts';

// What looks or sounds the same to people who search becomes the same text. It is made here and not by the database, so that its locale does not matter
// and a replay gives the same rows on every machine.

/** Letters that Unicode does not take apart, each with what people type for it. */
const plainLetters = new Map(
  [
    'ß ss ø o đ d ð d ħ h ł l ŧ t ŋ n þ th æ ae œ oe ə e ɛ e ɔ o ɓ b ɗ d ƙ k ƴ y ɖ d ƒ f ʋ v',
    'ς σ ґ г ғ г қ к ң н ө о ү у ұ у ә а',
    // Keyboards for Arabic, Persian and Urdu have other letters of the same look.
    'ٱ ا ى ي ی ي ک ك ہ ه ة ه',
    'ँ ं',
    // Armenian և has two spellings in capitals, and the final letters of Malayalam have two encodings.
    'ւ վ ൺ ണ് ൻ ന് ർ ര് ൽ ല് ൾ ള് ൿ ക്',
  ].flatMap((pairs) => [...pairs.matchAll(/(\S+) (\S+)/g)].map(([, letter, plain]) => [letter!, plain!] as const)),
);
const plainLetter = new RegExp(`[${[...plainLetters.keys()].join('')}]`, 'gu');

/**
 * Marks that people leave out: accents, points of Hebrew, Arabic and Syriac, the dots of Hindi, Punjabi and Catalan, the stroke that makes Arabic words longer, and what
 * nobody sees. Marks of other scripts are part of their words, and so are the short i of Russian and the voice marks of Japanese.
 */
const leftOut = new RegExp(
  [
    String.raw`[^\P{M}\u0306\u3099\u309a](?<=[\p{Script=Inherited}\p{Script=Hebrew}\p{Script=Arabic}\p{Script=Syriac}])`,
    String.raw`(?<![Ии])\u0306`,
    String.raw`(?<=[Ll])\u00b7(?=[Ll])`,
    String.raw`[\u00ad\u02b9-\u02df\u0640\u093c\u0a3c\u200c\u200d\u2060]`,
    cyrillicApostrophe,
    String.raw`\p{Default_Ignorable_Code_Point}(?<=\p{L})`,
  ].join('|'),
  // The site uses this too, and Safari 16 lacks the `v` flag with its set operations.
  'gu',
);

/** Japanese keyboards give hiragana first. Unicode has both in the same order. */
const katakana = /[\u30a1-\u30f6\u30fd]/gu;

const plainAscii = /^[\0-\x7f]*$/;

/** Without case, accents and other differences that people do not type. */
export function fold(text: string): string {
  if (plainAscii.test(text)) return text.toLowerCase();
  return (
    text
      .normalize('NFKD')
      .replace(leftOut, '')
      // So ı is the same as I.
      .toUpperCase()
      .toLowerCase()
      .replace(plainLetter, (letter) => plainLetters.get(letter)!)
      .replace(katakana, (letter) => String.fromCharCode(letter.charCodeAt(0) - 0x60))
      .replace(/[^\P{Nd}0-9]/gu, digitOf)
      .normalize('NFC')
  );
}

/** Each script has its digits in a row. */
function digitOf(digit: string): string {
  const code = digit.codePointAt(0)!;
  let value = 0;
  while (/\p{Nd}/u.test(String.fromCodePoint(code - value - 1))) value += 1;
  return String(value % 10);
}

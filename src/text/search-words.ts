import { fold } from './fold.ts';
import { link, mayHaveLink, unspaced } from './links.ts';

// Tokenizes posts, names and queries for search. Words are compared without case and accents.

/** Longer words are truncated to this many characters. */
const wordLengthMax = 64;
/** A further apostrophe starts a new word, because the number of indexed variants grows quadratically. */
const apostrophesMax = 3;

/**
 * Scripts without spaces are indexed as single characters and bigrams, as in most search engines. Dictionary-based segmentation, such as
 * `Intl.Segmenter`, would vary with the Node version.
 */
const inUnspaced = new RegExp(`^[${unspaced}]`, 'u');
const spacedWord = String.raw`[[\p{L}\p{N}_]--[${unspaced}]][[\p{L}\p{M}\p{N}_]--[${unspaced}]]*`;
const run = new RegExp(`[${unspaced}]+|${spacedWord}(?:'${spacedWord}){0,${apostrophesMax}}`, 'gv');
/** The characters that keyboards produce for an apostrophe. */
const apostrophe = /[`\u00b4\u05f3\u2018\u2019\u2032]/gu;
const links = new RegExp(link, 'gu');
/** Persian separates the parts of a word with a zero-width non-joiner, but many users type a space instead. */
const nonJoiner = /(?<=\p{Script=Arabic})\u200c/gu;
/** Normalization would turn ™ and ℠ into letters of the preceding word. */
const tradeMark = /[\u2120\u2122]/gu;
/** A zero-width space marks a possible line break in Thai or Khmer. Nobody types it in a search. */
const zeroWidthSpace = new RegExp(String.raw`\u200b(?=[${unspaced}])`, 'gu');

/** The distinct words to index for a text. */
export function tokenizeForIndex(text: string): string[] {
  return collectWords(text, consecutiveJoinsOf, (characters) => [...characters, ...bigramsOf(characters)]);
}

/** The words to look up for a query. A bigram is more selective than its two characters. */
export function tokenizeQuery(text: string): string[] {
  return collectWords(
    text,
    (parts) => [parts.join('')],
    (characters) => (characters.length === 1 ? characters : bigramsOf(characters)),
  );
}

/** The words of a text in order. In scripts without spaces, each character is a word. */
export function tokenizeInOrder(text: string): string[] {
  return splitIntoRuns(text).flatMap((found) => (inUnspaced.test(found) ? [...found] : found.split("'").map(truncate)));
}

type ToWords = (pieces: readonly string[]) => readonly string[];

function collectWords(text: string, partsToWords: ToWords, runToWords: ToWords): string[] {
  const words = new Set<string>();
  for (const found of splitIntoRuns(text)) {
    if (inUnspaced.test(found)) for (const word of runToWords([...found])) words.add(word);
    else if (found.includes("'")) for (const word of partsToWords(found.split("'"))) words.add(truncate(word));
    else words.add(truncate(found));
  }
  return [...words];
}

function splitIntoRuns(text: string): readonly string[] {
  const plain = mayHaveLink.test(text) ? text.replace(links, ' ') : text;
  return fold(plain.replace(apostrophe, "'").replace(nonJoiner, ' ').replace(tradeMark, ' ').replace(zeroWidthSpace, '')).match(run) ?? [];
}

/** Never splits a surrogate pair. */
function truncate(word: string): string {
  return word.length <= wordLengthMax ? word : [...word].slice(0, wordLengthMax).join('');
}

/**
 * An apostrophe can be inside a word (don't), between two words (l'homme), or both (O'Hara's). So every run of consecutive parts is
 * indexed.
 */
function consecutiveJoinsOf(parts: readonly string[]): string[] {
  return parts.flatMap((_, from) => parts.slice(from).map((_part, more) => parts.slice(from, from + more + 1).join('')));
}

function bigramsOf(characters: readonly string[]): string[] {
  return characters.slice(1).map((character, at) => characters[at]! + character);
}

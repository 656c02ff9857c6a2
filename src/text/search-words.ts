import { fold } from './fold.ts';
import { link, mayHaveLink, unspaced } from './links.ts';

// The words by which texts and names are found. The same letters are the same word, whatever the case, and with or without accents.

/** Characters of one word: the rest of a longer one is not looked at. */
const wordLengthMax = 64;
/** Apostrophes in one word: behind the next one, another word begins. The ways to find a word grow with their square. */
const apostrophesMax = 3;

/**
 * Where no spaces stand between words, each character and each pair of neighbours counts as a word, as in most search engines. A dictionary, such as that
 * of `Intl.Segmenter`, would change with the version of Node.
 */
const inUnspaced = new RegExp(`^[${unspaced}]`, 'u');
const spacedWord = String.raw`[[\p{L}\p{N}_]--[${unspaced}]][[\p{L}\p{M}\p{N}_]--[${unspaced}]]*`;
const run = new RegExp(`[${unspaced}]+|${spacedWord}(?:'${spacedWord}){0,${apostrophesMax}}`, 'gv');
/** What keyboards give for an apostrophe. */
const apostrophe = /[`\u00b4\u05f3\u2018\u2019\u2032]/gu;
const links = new RegExp(link, 'gu');
/** Persian writes parts of one word apart, without a space that one sees. Many type a space. */
const narrowGap = /(?<=\p{Script=Arabic})\u200c/gu;
/** Taken apart, they would be letters of the word before them. */
const tradeMark = /[\u2120\u2122]/gu;
/** Shows where a line of Thai or Khmer may break. Nobody types it into a search. */
const unseenBreak = new RegExp(String.raw`\u200b(?=[${unspaced}])`, 'gu');

/** The words of a text, each once. */
export function wordsOf(text: string): string[] {
  return collectWords(text, stretchesOf, (characters) => [...characters, ...pairsOf(characters)]);
}

/** What to look for when somebody types `text`: a pair says more than its two characters. */
export function searchWordsOf(text: string): string[] {
  return collectWords(
    text,
    (parts) => [parts.join('')],
    (characters) => (characters.length === 1 ? characters : pairsOf(characters)),
  );
}

/** The words of a text as they follow each other. In scripts without spaces each character is one. */
export function orderedWordsOf(text: string): string[] {
  return runsOf(text).flatMap((found) => (inUnspaced.test(found) ? [...found] : found.split("'").map(cut)));
}

type WordsOfPieces = (pieces: readonly string[]) => readonly string[];

function collectWords(text: string, wordsOfParts: WordsOfPieces, wordsOfRun: WordsOfPieces): string[] {
  const words = new Set<string>();
  for (const found of runsOf(text)) {
    if (inUnspaced.test(found)) for (const word of wordsOfRun([...found])) words.add(word);
    else if (found.includes("'")) for (const word of wordsOfParts(found.split("'"))) words.add(cut(word));
    else words.add(cut(found));
  }
  return [...words];
}

function runsOf(text: string): readonly string[] {
  const plain = mayHaveLink.test(text) ? text.replace(links, ' ') : text;
  return fold(plain.replace(apostrophe, "'").replace(narrowGap, ' ').replace(tradeMark, ' ').replace(unseenBreak, '')).match(run) ?? [];
}

/** Never in the middle of a character. */
function cut(word: string): string {
  return word.length <= wordLengthMax ? word : [...word].slice(0, wordLengthMax).join('');
}

/** An apostrophe stands inside a word (don't), between two (l'homme), or both (O'Hara's). So parts count alone and joined to their neighbours. */
function stretchesOf(parts: readonly string[]): string[] {
  return parts.flatMap((_, from) => parts.slice(from).map((_part, more) => parts.slice(from, from + more + 1).join('')));
}

function pairsOf(characters: readonly string[]): string[] {
  return characters.slice(1).map((character, at) => characters[at]! + character);
}

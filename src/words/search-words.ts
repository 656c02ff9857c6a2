import { fold } from './fold.ts';
import { link, mayHaveLink, unspaced } from './links.ts';

// The words by which texts and names are found. The same letters are the same word, whatever the case, and with or without accents.

/** Characters of one word: the rest of a longer one is not looked at. */
const wordLengthMax = 64;

/**
 * Where no spaces stand between words, each character and each pair of neighbours counts as a word, as in most search engines. A dictionary, such as that
 * of `Intl.Segmenter`, would change with the version of Node.
 */
const inUnspaced = new RegExp(`^[${unspaced}]`, 'u');
const run = new RegExp(String.raw`[${unspaced}]+|[[\p{L}\p{N}_]--[${unspaced}]][[\p{L}\p{M}\p{N}_]--[${unspaced}]]*`, 'gv');
const links = new RegExp(link, 'gu');
/** Persian writes parts of one word apart, without a space that one sees. Many type a space. */
const narrowGap = /(?<=\p{Script=Arabic})\u200c/gu;
/** Taken apart, they would be letters of the word before them. */
const tradeMark = /[\u2120\u2122]/gu;
/** Shows where a line of Thai or Khmer may break. Nobody types it into a search. */
const unseenBreak = new RegExp(String.raw`\u200b(?=[${unspaced}])`, 'gu');

/** The words of a text, each once. */
export function wordsOf(text: string): string[] {
  return collectWords(text, (characters) => [...characters, ...pairsOf(characters)]);
}

/** What to look for when somebody types `text`: a pair says more than its two characters. */
export function searchWordsOf(text: string): string[] {
  return collectWords(text, (characters) => (characters.length === 1 ? characters : pairsOf(characters)));
}

/** The words of a text as they follow each other. In scripts without spaces each character is one. */
export function orderedWordsOf(text: string): string[] {
  return runsOf(text).flatMap((found) => (inUnspaced.test(found) ? [...found] : [cut(found)]));
}

function collectWords(text: string, wordsOfRun: (characters: readonly string[]) => readonly string[]): string[] {
  const words = new Set<string>();
  for (const found of runsOf(text)) {
    if (inUnspaced.test(found)) for (const word of wordsOfRun([...found])) words.add(word);
    else words.add(cut(found));
  }
  return [...words];
}

function runsOf(text: string): readonly string[] {
  const plain = mayHaveLink.test(text) ? text.replace(links, ' ') : text;
  return fold(plain.replace(narrowGap, ' ').replace(tradeMark, ' ').replace(unseenBreak, '')).match(run) ?? [];
}

/** Never in the middle of a character. */
function cut(word: string): string {
  return word.length <= wordLengthMax ? word : [...word].slice(0, wordLengthMax).join('');
}

function pairsOf(characters: readonly string[]): string[] {
  return characters.slice(1).map((character, at) => characters[at]! + character);
}

/** What somebody looks for among posts. */
export interface PostSearch {
  /** As `wordsOf` gives them. A post must have all of them. */
  readonly words: readonly string[];
  /** Who wrote the posts, as typed behind `from:`. */
  readonly from: readonly string[];
}

const fromSomebody = /(?<!\S)from:(\S+)/gi;

export function parsePostSearch(text: string): PostSearch {
  return {
    words: searchWordsOf(text.replace(fromSomebody, ' ')),
    from: [...text.matchAll(fromSomebody)].map(([, typed]) => typed!),
  };
}

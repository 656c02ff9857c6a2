import { limits } from '../../../config/limits.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { arabicFormsOf } from './arabic-forms.ts';

// The index has words as they were written, because the language of a post is rarely known. A search therefore lists the forms of its words:
// it tries a language's endings, and keeps the results to which PostgreSQL's stemmer gives the same stem.

/** Endings are folded like the words, so they have no accents. */
const grammars = new Map([
  ['en', { stemmer: 'english_stem', endings: 's e es y ies ied ed ing ings', doubles: true }],
  ['de', { stemmer: 'german_stem', endings: 'e n s en er es em ern' }],
  ['es', { stemmer: 'spanish_stem', endings: 's a e o as es os ar er ir ado ada ados adas' }],
  ['fr', { stemmer: 'french_stem', endings: 's e es x al ale ales aux er ez' }],
]);

/** Shorter words are mostly abbreviations and particles. */
const latinWord = /^[a-z]{3,}$/;

/**
 * Returns the forms of those words that have several, each list starting with the word itself. Arabic is recognized by its script.
 * @param languages Language tags. Unsupported ones are ignored.
 */
export async function findWordForms(db: Queryable, words: readonly string[], languages: readonly string[]): Promise<string[][]> {
  const longest = words
    .filter((word) => !word.includes(':'))
    .toSorted((a, b) => b.length - a.length)
    .slice(0, limits.searchInflectedWordsMax);
  const wanted = [...new Set(languages.flatMap((tag) => grammars.get(tag.split('-')[0]!.toLowerCase()) ?? []))];
  const candidates = longest
    .filter((word) => latinWord.test(word))
    .flatMap((word) => wanted.flatMap((grammar) => inflect(word, grammar).map((form) => ({ word, form, stemmer: grammar.stemmer }))));
  // A stop word has an empty list of stems.
  const found = await db.query<{ word: string; form: string }>({
    name: 'word-forms',
    text: `select word, form from json_to_recordset($1) as candidate (word text, form text, stemmer regdictionary)
      where ts_lexize(stemmer, form) && ts_lexize(stemmer, word)`,
    values: [JSON.stringify(candidates)],
  });
  return longest
    .map((word) => [
      ...new Set([
        word,
        ...arabicFormsOf(word),
        ...unstemmedPluralsOf(word),
        ...found.filter((row) => row.word === word).map(({ form }) => form),
      ]),
    ])
    .filter((forms) => forms.length > 1);
}

/** The English stemmer leaves a final "us" alone, and so separates "menu" from "menus" and "bus" from "buses". */
function unstemmedPluralsOf(word: string): string[] {
  const [, inU] = /^([a-z]{3,}u)s?$/.exec(word) ?? [];
  const [, inUs] = /^([a-z]+us)(?:es)?$/.exec(word) ?? [];
  return [...(inU ? [inU, `${inU}s`] : []), ...(inUs ? [inUs, `${inUs}es`] : [])];
}

/** If `doubles` is set, an ending can double the last letter, as in "running". */
function inflect(word: string, grammar: { readonly endings: string; readonly doubles?: boolean }): string[] {
  const endings = ['', ...grammar.endings.split(' ')];
  const bases = endings
    .filter((ending) => word.endsWith(ending))
    .map((ending) => word.slice(0, word.length - ending.length))
    .flatMap((base) => (grammar.doubles ? [base, base.at(-1) === base.at(-2) ? base.slice(0, -1) : base + base.slice(-1)] : base));
  return [...new Set(bases.flatMap((base) => endings.map((ending) => base + ending)))];
}

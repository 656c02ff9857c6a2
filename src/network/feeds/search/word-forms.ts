import { limits } from '../../../config/limits.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { arabicFormsOf } from './arabic-forms.ts';

// The index has words as they were written, because the language of a post is rarely known. A search therefore lists the forms of its words:
// it tries a language's endings, and keeps the results to which PostgreSQL's stemmer gives the same stem.

/** Endings are folded like the words, so they have no accents. */
interface Grammar {
  readonly stemmer: string;
  readonly endings: string;
  /** An ending can double the last letter, as in "running". */
  readonly doubles?: boolean;
  /** Regular forms to which the stemmer gives different stems. Every base that matches takes all the endings, and "-" stands for none. */
  readonly unstemmed: readonly (readonly [base: RegExp, endings: string])[];
}

const grammars = new Map<string, Grammar>([
  [
    'en',
    {
      stemmer: 'english_stem',
      endings: 's e es y ie ies ied ed ing ings ying',
      doubles: true,
      unstemmed: [
        [/...u$/, '- s'],
        [/.[aiu]s$|.ns$/, '- es'],
        [/.iz$/, '- zes'],
        [/^[aeo](.)\1$|ff$/, '- s ed ing'],
      ],
    },
  ],
  [
    'de',
    {
      stemmer: 'german_stem',
      endings: 'e n s en er es em ern',
      unstemmed: [
        [/...in$/, '- nen'],
        [/.[iu]s$/, '- se sen'],
        [/..[aiouy]$/, '- s'],
        [/..el$/, '- n'],
        [/[hlr]s$/, '- e en'],
      ],
    },
  ],
  [
    'es',
    {
      stemmer: 'spanish_stem',
      endings: 's a e o as es os ar er ir ado ada ados adas',
      unstemmed: [
        [/..[aeiou]$/, '- s'],
        [/.[aeiou][djlnrsy]$/, '- es'],
        [/.[aeiou]$/, 'z ces'],
      ],
    },
  ],
  [
    'fr',
    {
      stemmer: 'french_stem',
      endings: 's e es x al ale ales aux er ez',
      unstemmed: [
        [/..[^sxz]$/, '- s'],
        [/[aeo]u$/, '- x'],
        [/...$/, 'al aux'],
        [/...$/, 'ail aux'],
      ],
    },
  ],
]);

/** Shorter words are mostly abbreviations and particles. */
const latinWord = /^[a-z]{3,}$/;

/**
 * Returns the forms of those words that have several, each list starting with the word itself. Arabic is recognized by its script.
 * @param languages Language tags. Unsupported ones are ignored.
 */
export async function findWordForms(db: Queryable, words: readonly string[], languages: readonly string[]): Promise<string[][]> {
  const longest = words.toSorted((a, b) => b.length - a.length).slice(0, limits.searchInflectedWordsMax);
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
        ...(latinWord.test(word) ? wanted.flatMap((grammar) => unstemmedFormsOf(word, grammar)) : []),
        ...found.filter((row) => row.word === word).map(({ form }) => form),
      ]),
    ])
    .filter((forms) => forms.length > 1);
}

function unstemmedFormsOf(word: string, { unstemmed }: Grammar): string[] {
  return unstemmed.flatMap(([pattern, list]) => {
    const endings = list.replace('-', '').split(' ');
    return withEach(
      basesOf(word, endings).filter((base) => pattern.test(base)),
      endings,
    );
  });
}

function inflect(word: string, grammar: Grammar): string[] {
  const endings = ['', ...grammar.endings.split(' ')];
  const bases = basesOf(word, endings);
  const doubled = grammar.doubles ? bases.map((base) => (base.at(-1) === base.at(-2) ? base.slice(0, -1) : base + base.slice(-1))) : [];
  // Older stemmers take "added" for a form of "ad".
  const isDoubled = (base: string, at: number) => Math.min(base.length, bases[at]!.length) > 2;
  return withEach([...bases, ...doubled.filter(isDoubled)], endings);
}

const basesOf = (word: string, endings: readonly string[]): string[] =>
  endings.filter((ending) => word.endsWith(ending)).map((ending) => word.slice(0, word.length - ending.length));

const withEach = (bases: readonly string[], endings: readonly string[]): string[] => [
  ...new Set(bases.flatMap((base) => endings.map((ending) => base + ending))),
];

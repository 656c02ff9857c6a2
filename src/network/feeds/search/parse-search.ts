import type { UserId } from '../../../events/ids.ts';
import { tokenizeQuery } from '../../../text/search-words.ts';
import { tagKeysOf } from '../../../text/tags.ts';
import { textParts } from '../../../text/text-parts.ts';
import type { PostSearch } from './queries.ts';
import type { Checks } from './check-post.ts';
import { authorWord, dayMs, hashtagTerm, languageTerm, periodTerms } from './terms.ts';

export interface ParsedSearch extends PostSearch {
  readonly checks: Checks;
}

/** The parts of a search that are required, or those that follow a minus. */
interface Parts {
  readonly operators: { readonly name: string; readonly value: string }[];
  readonly phrases: string[];
  readonly hashtags: string[];
  /** Each can have several words, as "e-mail" does. */
  readonly others: string[];
}

/** Phones and word processors replace the plain characters. */
const minus = String.raw`[-\u2013\u2212\uff0d]`;
const quotes = String.raw`"\u00ab\u00bb\u201c\u201d\u201e\u300c\u300d\uff02`;
const part = new RegExp(
  String.raw`(?<sign>(?<!\S)${minus})?(?:[${quotes}](?<phrase>[^${quotes}]*)[${quotes}]|` +
    String.raw`(?<name>from|has|is|language|before|after|during|in(?=:(?:library|all|public)(?!\S))):(?<value>\S+)|(?<other>\S+))`,
  'gi',
);

/** Parses the words and operators of a search for posts. An operator with an invalid value matches nothing, since apps search while the user types. */
export function parsePostSearch(text: string, resolveAuthor: (handle: string) => UserId | null, now: number): ParsedSearch {
  const [wanted, unwanted] = splitSearch(text);
  const authors = (parts: Parts) => valuesOf(parts, 'from').map(resolveAuthor);
  const [periods, unwantedPeriods] = [periodsOf(wanted, now), periodsOf(unwanted, now)];
  const unwantedWords = unwanted.others.map(tokenizeQuery);
  return {
    words: tokenizeQuery(wanted.others.join(' ')),
    terms: [...termsOf(wanted), ...wanted.phrases.flatMap(tokenizeQuery)],
    authors: authors(wanted),
    dates:
      periods.length > 0
        ? periodTerms(Math.max(...periods.map(([start]) => start)), Math.min(...periods.map(([, end]) => end)))
        : undefined,
    inLibrary: valuesOf(wanted, 'in').includes('library'),
    outsideLibrary: valuesOf(unwanted, 'in').includes('library'),
    checks: {
      phrases: wanted.phrases,
      excludedWords: unwantedWords.filter((words) => words.length === 1).flat(),
      excludedPhrases: [...unwanted.phrases, ...unwanted.others.filter((_, at) => unwantedWords[at]!.length > 1)],
      excludedTerms: [
        ...termsOf(unwanted),
        ...authors(unwanted).map(authorWord),
        ...unwantedPeriods.flatMap((period) => periodTerms(...period)),
      ],
    },
  };
}

/** The values of `from:`, which `parsePostSearch` asks its caller to resolve. */
export const authorsIn = (text: string): string[] => splitSearch(text).flatMap((parts) => valuesOf(parts, 'from'));

function splitSearch(text: string): [wanted: Parts, unwanted: Parts] {
  const [wanted, unwanted] = [noParts(), noParts()];
  for (const { groups } of text.matchAll(part)) {
    const { sign, phrase, name, value, other }: Partial<Record<string, string>> = groups!;
    const parts = sign ? unwanted : wanted;
    if (name) parts.operators.push({ name: name.toLowerCase(), value: value!.toLowerCase() });
    else if (phrase && tokenizeQuery(phrase).length > 0) {
      parts.phrases.push(phrase);
      if (!sign) parts.hashtags.push(...tagKeysOf(phrase, undefined));
    } else if (other) {
      parts.hashtags.push(...tagKeysOf(other, undefined));
      parts.others.push(
        textParts(other)
          .map((each) => (each.type === 'hashtag' ? ' ' : each.text))
          .join(''),
      );
    }
  }
  return [wanted, unwanted];
}

const noParts = (): Parts => ({ operators: [], phrases: [], hashtags: [], others: [] });

const valuesOf = ({ operators }: Parts, wanted: string): string[] =>
  operators.filter(({ name }) => name === wanted).map(({ value }) => value);

function termsOf(parts: Parts): string[] {
  const properties = [
    ...valuesOf(parts, 'has').map((value) => (value === 'image' ? 'has:media' : `has:${value}`)),
    ...valuesOf(parts, 'is').map((value) => `is:${value}`),
    ...valuesOf(parts, 'language').map((value) => languageTerm(canonicalLanguage(value))),
  ];
  return [...properties.map((term) => term.replaceAll(/[^\w:]/g, '_')), ...parts.hashtags.map(hashtagTerm)];
}

/** The period of each date operator, within the years in which posts can have been written. */
function periodsOf(parts: Parts, now: number): (readonly [start: number, end: number])[] {
  const nextYear = Date.UTC(new Date(now + dayMs).getUTCFullYear() + 1, 0);
  const days = (name: string) => valuesOf(parts, name).map(parseDay);
  return [
    ...days('before').map((day) => [0, day] as const),
    ...days('during').map((day) => [day, day + dayMs] as const),
    ...days('after').map((day) => [day + dayMs, nextYear] as const),
  ].map(([start, end]) => [Math.max(0, start), Math.min(nextYear, end)]);
}

const parseDay = (input: string): number => (/^\d{4}-\d\d-\d\d$/.test(input) ? Date.parse(input) : NaN);

function canonicalLanguage(input: string): string {
  try {
    return Intl.getCanonicalLocales(input)[0]!;
  } catch {
    return input;
  }
}

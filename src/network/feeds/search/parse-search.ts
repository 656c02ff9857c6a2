import type { UserId } from '../../../events/ids.ts';
import { tokenizeQuery } from '../../../text/search-words.ts';
import { isReply, type PostRow } from '../../model/rows/post-row.ts';
import type { PostSearch } from './queries.ts';
import { authorWord, dayMs, languageTerm, periodTerms, propertyTerms } from './terms.ts';

export interface ParsedSearch extends PostSearch {
  /** Terms of negated operators. An index cannot find what a post lacks, so these are checked with `hasAnyTerm`. */
  readonly excluded: readonly string[];
}

const operator = /(?<!\S)(-?(?:from|has|is|language)|before|after|during|in(?=:(?:library|all|public)(?!\S))):(\S+)/gi;

/** Parses the words and operators of a search for posts. An operator with an invalid value matches nothing, since apps search while the user types. */
export function parsePostSearch(text: string, resolveAuthor: (handle: string) => UserId | null, now: number): ParsedSearch {
  const operators = Array.from(text.matchAll(operator), ([, name, value]) => ({ name: name!.toLowerCase(), value: value!.toLowerCase() }));
  const valuesOf = (wanted: string) => operators.filter(({ name }) => name === wanted).map(({ value }) => value);
  const properties = (sign: '' | '-') => [
    ...valuesOf(`${sign}has`).map((value) => (value === 'image' ? 'has:media' : `has:${value}`)),
    ...valuesOf(`${sign}is`).map((value) => `is:${value}`),
    ...valuesOf(`${sign}language`).map((value) => languageTerm(canonicalLanguage(value))),
  ];
  const authors = (sign: '' | '-') => valuesOf(`${sign}from`).map(resolveAuthor);
  const days = (name: string, offset: number) => valuesOf(name).map((value) => parseDay(value) + offset * dayMs);
  const starts = [...days('after', 1), ...days('during', 0)];
  const ends = [...days('before', 0), ...days('during', 1)];
  const nextYear = Date.UTC(new Date(now + dayMs).getUTCFullYear() + 1, 0);
  return {
    words: [...tokenizeQuery(text.replace(operator, ' ')), ...properties('').map((term) => term.replaceAll(/[^\w:]/g, '_'))],
    authors: authors(''),
    excluded: [...properties('-'), ...authors('-').map(authorWord)],
    dates: starts.length + ends.length > 0 ? periodTerms(Math.max(0, ...starts), Math.min(nextYear, ...ends)) : undefined,
    inLibrary: valuesOf('in').includes('library'),
  };
}

export function hasAnyTerm(post: PostRow, terms: readonly string[]): boolean {
  const properties = propertyTerms({ ...post, isReply: isReply(post), hasPoll: Boolean(post.poll), hasQuote: Boolean(post.quotedId) });
  return [authorWord(post.author.id), ...properties].some((term) => terms.includes(term));
}

const parseDay = (input: string): number => (/^\d{4}-\d\d-\d\d$/.test(input) ? Date.parse(input) : NaN);

function canonicalLanguage(input: string): string {
  try {
    return Intl.getCanonicalLocales(input)[0]!;
  } catch {
    return input;
  }
}

import type { UserId } from '../../../events/ids.ts';
import { extractEntities } from '../../../text/entities.ts';
import { mayHaveLink } from '../../../text/links.ts';
import { textParts } from '../../../text/text-parts.ts';
import { tokenizeForIndex } from '../../../text/search-words.ts';

// Search operators use the same index as words: a post has terms for its author, its hashtags, its properties and its date. These cannot collide with
// words.

export function authorWord(author: UserId | null): string {
  return `@${author}`;
}

interface Properties {
  readonly text?: string;
  readonly media?: readonly unknown[] | undefined;
  readonly sensitive?: boolean | undefined;
  readonly language?: string | null | undefined;
  readonly isReply?: boolean;
  readonly hasPoll?: boolean;
  readonly hasQuote?: boolean;
}

export function propertyTerms({ text = '', media, sensitive, language, isReply, hasPoll, hasQuote }: Properties): string[] {
  return [
    media?.length && 'has:media',
    mayHaveLink.test(text) && textParts(text).some(({ type }) => type === 'link') && 'has:link',
    hasPoll && 'has:poll',
    hasQuote && 'has:quote',
    isReply && 'is:reply',
    sensitive && 'is:sensitive',
    language ? languageTerm(language) : undefined,
    ...extractEntities(text).hashtags.map(({ key }) => hashtagTerm(key)),
  ].filter((term) => typeof term === 'string');
}

export const hashtagTerm = (key: string): string => `#${key}`;

export const languageTerm = (tag: string): string => `language:${tag.split('-')[0]}`;

export const dayMs = 86_400_000;

/** The terms of a time's year, month and day in UTC. */
export function dateTerms(time: number): [year: string, month: string, day: string] {
  const date = new Date(time);
  const year = `:${date.getUTCFullYear()}`;
  const month = `${year}-${date.getUTCMonth() + 1}`;
  return [year, month, `${month}-${date.getUTCDate()}`];
}

/** Covers the days from midnight `start` to midnight `end` with whole years and months where they fit. A post in that period has one of the terms. */
export function periodTerms(start: number, end: number): string[] {
  const terms: string[] = [];
  for (let time = start; time < end;) {
    const [year, month] = [new Date(time).getUTCFullYear(), new Date(time).getUTCMonth()];
    const units = [
      [Date.UTC(year, 0), Date.UTC(year + 1, 0)],
      [Date.UTC(year, month), Date.UTC(year, month + 1)],
      [time, time + dayMs],
    ] as const;
    const largest = units.findIndex(([from, to]) => from === time && to <= end);
    terms.push(dateTerms(time)[largest]!);
    time = units[largest]![1];
  }
  return terms;
}

/** A search for the beginning of a word needs this many characters. Fewer would match too many posts that must then be checked. */
const prefixLength = 4;

/** The term that all words with the same first characters share. Undefined for a shorter word. */
export function prefixTerm(word: string): string | undefined {
  if (word.length < prefixLength) return undefined;
  const start = word.slice(0, prefixLength);
  // The few words outside the Basic Multilingual Plane are found only in full.
  return /[\ud800-\udfff]/.test(start) ? undefined : `${start}*`;
}

/** The words of a text, and their prefix terms. */
export function textTerms(text: string): string[] {
  const words = tokenizeForIndex(text);
  const terms = new Set(words);
  for (const word of words) terms.add(prefixTerm(word) ?? word);
  return [...terms];
}

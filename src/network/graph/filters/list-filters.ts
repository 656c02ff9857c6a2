import type { UserId } from '../../../events/ids.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { hashToNumericId } from '../../model/values/numeric-ids.ts';
import { filterContexts, type Filter } from './filter.ts';
import type { CreateFilter } from './filter-commands.ts';
import { findRules } from './queries.ts';
import type { MutedWord } from './rules.ts';
import { findWordGroups, mutedWordId, type WordGroup } from './word-groups.ts';

export interface ListedFilter extends Filter {
  readonly storedAs: 'filter' | 'word group' | 'muted word';
  /** The muted words behind a word group or a muted word. Empty for a real filter. */
  readonly mutedWords: readonly string[];
}

/** The words of a group were muted one after another, so they expire slightly later than the group. */
const expirySkewMs = 60_000;

/** Lists a user's filters. Each muted word is presented as a filter too, since Mastodon apps have no other place for it. */
export async function listFilters(db: Queryable, user: UserId): Promise<ListedFilter[]> {
  // Groups are read first: a converted one is deleted only after its filter is in the read model.
  const groups = await findWordGroups(db, user);
  const { words, filters } = await findRules(db, user);
  const wordsById = new Map(words.map((word) => [mutedWordId(word.word), word]));
  const membersOf = (group: WordGroup) => group.words.flatMap((id) => wordsById.get(id) ?? []);
  const filterIds = new Set(filters.map(({ id }) => id));
  const keywordIds = new Set(filters.flatMap(({ keywords }) => keywords.map(({ id }) => id)));

  const toListedFilter = (
    storedAs: ListedFilter['storedAs'],
    { id, title, until }: Omit<WordGroup, 'words'>,
    members: readonly MutedWord[],
  ): ListedFilter => ({
    id: claimId(id, filterIds),
    title,
    action: 'hide',
    contexts: filterContexts,
    expiresAt: until === null ? null : Math.floor(until),
    keywords: members.map(({ word }) => ({ id: claimId(mutedWordId(word), keywordIds), keyword: word, wholeWord: true })),
    storedAs,
    mutedWords: members.filter((member) => (member.until ?? Infinity) <= (until ?? Infinity) + expirySkewMs).map(({ word }) => word),
  });

  const groupFilters = groups.filter(({ id }) => !filterIds.has(id)).map((group) => toListedFilter('word group', group, membersOf(group)));
  const grouped = new Set(groupFilters.flatMap(({ mutedWords }) => mutedWords));
  const wordFilters = words
    .filter(({ word }) => !grouped.has(word))
    .map((muted) => toListedFilter('muted word', { id: mutedWordId(muted.word), title: muted.word, until: muted.until }, [muted]));
  return [...filters.map((filter): ListedFilter => ({ ...filter, storedAs: 'filter', mutedWords: [] })), ...groupFilters, ...wordFilters];
}

/**
 * Returns an unused id. An id derived from a word can collide if two groups share the word, or if it was converted to a filter and muted
 * again.
 */
function claimId(preferred: string, taken: Set<string>): string {
  if (taken.has(preferred)) return claimId(hashToNumericId(preferred), taken);
  taken.add(preferred);
  return preferred;
}

/** The muted words that none of the user's other filters needs. */
export function exclusiveWordsOf(filter: ListedFilter, all: readonly ListedFilter[]): string[] {
  const needed = new Set(all.flatMap(({ id, mutedWords }) => (id === filter.id ? [] : mutedWords)));
  return filter.mutedWords.filter((word) => !needed.has(word));
}

/** Builds the command that turns a muted word into a real filter with the same ids. The command is idempotent. */
export function conversionCommand(filter: ListedFilter, all: readonly ListedFilter[]): CreateFilter {
  return { type: 'CreateFilter', filter: plainFilter(filter), replacedWords: exclusiveWordsOf(filter, all), inputHash: filter.id };
}

/** Drops the fields that describe how a filter is stored. */
export function plainFilter({ id: filterId, title, action, contexts, expiresAt, keywords }: Filter): Filter {
  return {
    id: filterId,
    title,
    action,
    contexts,
    expiresAt,
    keywords: keywords.map(({ id, keyword, wholeWord }) => ({ id, keyword, wholeWord })),
  };
}

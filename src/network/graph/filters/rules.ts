import type { DomainEvent } from '../../../events/event-types.ts';
import { actsAsMutedWord, isActive, upsert, type Filter, type FilterContext, type Keyword } from './filter.ts';
import { toPattern, keywordPattern } from './patterns.ts';

export interface MutedWord {
  readonly word: string;
  readonly pattern: string;
  readonly until: number | null;
}

interface FilterRule extends Filter {
  readonly keywords: readonly (Keyword & { readonly pattern: string })[];
}

/** A user's muted words, newest first, and filters, oldest first. */
export interface Rules {
  readonly words: readonly MutedWord[];
  readonly filters: readonly FilterRule[];
}

export const noRules: Rules = { words: [], filters: [] };

export const isEmpty = ({ words, filters }: Rules): boolean => words.length === 0 && filters.length === 0;

/** The rules that match the pattern of a text. Each filter in the result has only its matching keywords. */
export function matchRules({ words, filters }: Rules, textPattern: string, now: number): Rules {
  const matches = ({ pattern }: { readonly pattern: string }) => textPattern.includes(pattern);
  return {
    words: words.filter(matches),
    filters: filters
      .filter((filter) => isActive(filter, now) && filter.keywords.some(matches))
      .map((filter) => ({ ...filter, keywords: filter.keywords.filter(matches) })),
  };
}

/** Whether the rules that match a post remove it in this context. */
export function hidesIn(context: FilterContext, { words, filters }: Rules): boolean {
  return words.length > 0 || filters.some(({ action, contexts }) => action === 'hide' && contexts.includes(context));
}

/**
 * The muted words plus the keywords that have the same effect, deduplicated. Clients that do not support filters see both as muted words.
 */
export function effectiveMutedWords({ words, filters }: Rules, now: number): readonly MutedWord[] {
  if (filters.length === 0) return words;
  const byPattern = new Map(words.map((word) => [word.pattern, word]));
  for (const filter of filters.filter((each) => isActive(each, now)).toReversed())
    for (const { keyword, pattern } of filter.keywords.filter((each) => actsAsMutedWord(filter, each)).toReversed())
      if (!byPattern.has(pattern)) byPattern.set(pattern, { word: keyword, pattern, until: filter.expiresAt });
  return [...byPattern.values()];
}

/** Idempotent over a sequence of events: reapplying events that `rules` already reflects gives the same result. */
export function evolveRules(rules: Rules, event: DomainEvent): Rules {
  const { words, filters } = rules;
  if (event.type === 'AccountDeleted') return noRules;
  if (event.type === 'WordMuted' || event.type === 'WordUnmuted') {
    const pattern = toPattern(event.word);
    const others = words.filter((each) => each.pattern !== pattern);
    return { filters, words: event.type === 'WordMuted' ? [{ word: event.word, pattern, until: event.until }, ...others] : others };
  }
  if (!('filterId' in event)) return rules;
  const filter = filters.find(({ id }) => id === event.filterId);
  if (event.type === 'FilterSaved') {
    const { type: _, filterId: id, ...settings } = event;
    return { words, filters: upsert(filters, { id, ...settings, keywords: filter?.keywords ?? [] }) };
  }
  if (filter === undefined) return rules;
  if (event.type === 'FilterDeleted') return { words, filters: filters.filter((each) => each !== filter) };
  const keywords =
    event.type === 'FilterKeywordSaved'
      ? upsert(filter.keywords, { id: event.id, keyword: event.keyword, wholeWord: event.wholeWord, pattern: keywordPattern(event) })
      : filter.keywords.filter(({ id }) => id !== event.id);
  return { words, filters: upsert(filters, { ...filter, keywords }) };
}

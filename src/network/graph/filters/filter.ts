/** Where a filter can apply. `home` includes lists, and `public` includes hashtags and search. */
export const filterContexts = ['home', 'notifications', 'public', 'thread', 'account'] as const;
export type FilterContext = (typeof filterContexts)[number];

export type FilterAction = 'warn' | 'hide' | 'blur';

export interface FilterSettings {
  readonly title: string;
  readonly action: FilterAction;
  readonly contexts: readonly FilterContext[];
  /** Milliseconds since the epoch, or null for never. An expired filter keeps its keywords and can be renewed. */
  readonly expiresAt: number | null;
}

export interface Keyword {
  readonly id: string;
  readonly keyword: string;
  readonly wholeWord: boolean;
}

/** Filters and keywords have ids of 18 digits, which Mastodon apps can use as they are. An id is unique for its owner. */
export interface Filter extends FilterSettings {
  readonly id: string;
  readonly keywords: readonly Keyword[];
}

export const isFilterId = (value: unknown): value is string => typeof value === 'string' && /^1\d{17}$/.test(value);
export const isFilterAction = (value: unknown): value is FilterAction => value === 'warn' || value === 'hide' || value === 'blur';

export function areFilterContexts(value: unknown): value is readonly FilterContext[] {
  return Array.isArray(value) && value.length > 0 && value.every((context) => filterContexts.includes(context));
}

export const isActive = ({ expiresAt }: FilterSettings, now: number): boolean => expiresAt === null || now < expiresAt;

/** A muted word is the simplest filter: it hides a whole word everywhere. */
export function actsAsMutedWord({ action, contexts }: FilterSettings, { wholeWord }: Keyword): boolean {
  return wholeWord && action === 'hide' && filterContexts.every((context) => contexts.includes(context));
}

/** Replaces the item that has the same id, or appends it. */
export function upsert<Item extends { readonly id: string }>(items: readonly Item[], item: Item): Item[] {
  const index = items.findIndex(({ id }) => id === item.id);
  return index < 0 ? [...items, item] : items.with(index, item);
}

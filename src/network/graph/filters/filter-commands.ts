import { accept, parseString, reject, storableText } from '../../../actors/decider.ts';
import type { EventHandlers, CommandDefinition } from '../../../actors/decider.ts';
import { limits } from '../../../config/limits.ts';
import { isFilterId } from './filter.ts';
import type { Filter, FilterSettings, Keyword } from './filter.ts';
import { parseFilter, parseKeyword, parseList, parseSettings } from './parse-filter.ts';

interface FiltersState {
  /** The ids of each filter's keywords. */
  filters: Record<string, string[]> | null;
}

export type CreateFilter = {
  readonly type: 'CreateFilter';
  readonly filter: Filter;
  /** Muted words that the filter takes over, in the same commit. */
  readonly replacedWords: readonly string[];
  /** Identifies a retry, whose new ids and expiry time differ from those of the first attempt. */
  readonly inputHash: string;
};

type UpdateFilter = {
  readonly type: 'UpdateFilter';
  readonly filterId: string;
  /** Null leaves the settings unchanged. */
  readonly settings: FilterSettings | null;
  readonly savedKeywords: readonly Keyword[];
  readonly removedKeywordIds: readonly string[];
  readonly inputHash: string;
};

const rejections = ['filter-not-found', 'too-many-filters', 'too-many-filter-keywords'] as const;
type FilterCommandDefinition<Command extends { readonly type: string }> = CommandDefinition<
  Command,
  FiltersState,
  (typeof rejections)[number]
>;

const createFilter: FilterCommandDefinition<CreateFilter> = {
  type: 'CreateFilter',
  rateLimit: 'own-counter',
  format: 7,
  parse({ inputHash, ...body }) {
    const filter = parseFilter(body['filter']);
    const replacedWords = parseList(body['replacedWords'], (word) => parseString(word, storableText));
    return filter && replacedWords && typeof inputHash === 'string'
      ? { type: 'CreateFilter', filter, replacedWords, inputHash }
      : undefined;
  },
  fingerprintFields: ({ inputHash }) => [inputHash],
  conflictKey: () => undefined,
  decide({ filter: { id: filterId, keywords, ...settings }, replacedWords }, state) {
    if (state.filters?.[filterId]) return accept();
    if (Object.keys(state.filters ?? {}).length >= limits.filtersMax) return reject('too-many-filters');
    if (countKeywords(state) + keywords.length > limits.filterKeywordsMax) return reject('too-many-filter-keywords');
    return accept(
      { type: 'FilterSaved', filterId, ...settings },
      ...keywords.map((keyword) => ({ type: 'FilterKeywordSaved' as const, filterId, ...keyword })),
      ...replacedWords.map((word) => ({ type: 'WordUnmuted' as const, word })),
    );
  },
  replyFields: ({ filter }, recorded) => ({ filterId: recorded.find((event) => event.type === 'FilterSaved')?.filterId ?? filter.id }),
};

const updateFilter: FilterCommandDefinition<UpdateFilter> = {
  type: 'UpdateFilter',
  rateLimit: 'own-counter',
  format: 7,
  parse({ filterId, inputHash, ...body }) {
    const settings = body['settings'] === null ? null : parseSettings(body['settings']);
    const savedKeywords = parseList(body['savedKeywords'], parseKeyword);
    const removedKeywordIds = parseList(body['removedKeywordIds'], (id) => (isFilterId(id) ? id : undefined));
    if (!isFilterId(filterId) || typeof inputHash !== 'string' || settings === undefined) return undefined;
    return savedKeywords && removedKeywordIds && { type: 'UpdateFilter', filterId, settings, savedKeywords, removedKeywordIds, inputHash };
  },
  fingerprintFields: ({ filterId, inputHash }) => [filterId, inputHash],
  conflictKey: () => undefined,
  decide({ filterId, settings, savedKeywords, removedKeywordIds }, state) {
    const ids = state.filters?.[filterId];
    if (ids === undefined) return reject('filter-not-found');
    const removed = ids.filter((id) => removedKeywordIds.includes(id));
    const added = savedKeywords.filter(({ id }) => !ids.includes(id));
    if (countKeywords(state) + added.length - removed.length > limits.filterKeywordsMax) return reject('too-many-filter-keywords');
    return accept(
      ...(settings ? [{ type: 'FilterSaved' as const, filterId, ...settings }] : []),
      ...savedKeywords.map((keyword) => ({ type: 'FilterKeywordSaved' as const, filterId, ...keyword })),
      ...removed.map((id) => ({ type: 'FilterKeywordRemoved' as const, filterId, id })),
    );
  },
};

const deleteFilter: FilterCommandDefinition<{ readonly type: 'DeleteFilter'; readonly filterId: string }> = {
  type: 'DeleteFilter',
  format: 7,
  parse: ({ filterId }) => (isFilterId(filterId) ? { type: 'DeleteFilter', filterId } : undefined),
  fingerprintFields: ({ filterId }) => [filterId],
  conflictKey: () => undefined,
  decide: ({ filterId }, state) => (state.filters?.[filterId] ? accept({ type: 'FilterDeleted', filterId }) : reject('filter-not-found')),
};

const countKeywords = (state: FiltersState): number => Object.values(state.filters ?? {}).flat().length;

const handlers: EventHandlers<FiltersState> = {
  FilterSaved: (state, { filterId }) => ((state.filters ??= {})[filterId] ??= []),
  FilterDeleted: (state, { filterId }) => delete state.filters![filterId],
  FilterKeywordSaved(state, { filterId, id }) {
    const ids = state.filters![filterId]!;
    if (!ids.includes(id)) ids.push(id);
  },
  FilterKeywordRemoved: (state, { filterId, id }) => (state.filters![filterId] = state.filters![filterId]!.filter((each) => each !== id)),
};

export const filterCommands = {
  initial: { filters: null } as FiltersState,
  rejections,
  commands: [createFilter, updateFilter, deleteFilter],
  handlers,
} as const;

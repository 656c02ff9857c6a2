import { accept, defineCommand, reject, type CommandOf, type Decision, type EventHandlers } from '../../../actors/decider.ts';
import { field } from '../../../events/fields.ts';
import { IdSet } from '../../../actors/id-set.ts';
import { limits } from '../../../config/limits.ts';
import { operatorOnly } from '../../model/values/operator-flag.ts';
import { isFilterId, type Filter } from './filter.ts';
import { parseFilter, parseKeyword, parseSettings, parseStoredKeyword } from './parse-filter.ts';

interface FiltersState {
  /** The ids of each filter's keywords. */
  filters: Record<string, string[]> | null;
  /** A word group from an old backup must not bring these back. */
  deletedFilters: IdSet | undefined;
}

const rejections = ['filter-not-found', 'too-many-filters', 'too-many-filter-keywords'] as const;

const words = field.text.list(limits.filterKeywordsMax);

const createFilter = defineCommand('CreateFilter', {
  rateLimit: 'own-counter',
  format: 7,
  fields: {
    filter: field.parsedBy(parseFilter),
    /** Muted words that the filter takes over, in the same commit. */
    replacedWords: words,
    /** Identifies a retry, whose new ids and expiry time differ from those of the first attempt. */
    inputHash: field.anyString,
  },
  fingerprint: ['inputHash'],
  decide({ filter, replacedWords }, state: FiltersState) {
    const { id, keywords } = filter;
    if (state.filters?.[id]) return accept();
    if (Object.keys(state.filters ?? {}).length >= limits.filtersMax) return reject('too-many-filters');
    if (countKeywords(state) + keywords.length > limits.filterKeywordsMax) return reject('too-many-filter-keywords');
    return acceptNewFilter(filter, replacedWords);
  },
  replyFields: ({ filter }, recorded) => ({ filterId: recorded.find((event) => event.type === 'FilterSaved')?.filterId ?? filter.id }),
});

export type CreateFilter = CommandOf<typeof createFilter>;

/** Ignores the limits, because word groups could share their words and so have more keywords in total. */
const migrateFilter = defineCommand('MigrateFilter', {
  rateLimit: 'unlimited',
  format: 7,
  fields: { filter: field.parsedBy((json) => parseFilter(json, parseStoredKeyword)), replacedWords: words, byOperator: operatorOnly },
  fingerprint: ({ filter }) => [filter.id],
  decide({ filter, replacedWords }, state: FiltersState) {
    const { id } = filter;
    return state.filters?.[id] || state.deletedFilters?.has(toSetId(id)) ? accept() : acceptNewFilter(filter, replacedWords);
  },
});

function acceptNewFilter({ id: filterId, keywords, ...settings }: Filter, replacedWords: readonly string[]): Decision<never> {
  return accept(
    { type: 'FilterSaved', filterId, ...settings },
    ...keywords.map((keyword) => ({ type: 'FilterKeywordSaved' as const, filterId, ...keyword })),
    ...replacedWords.map((word) => ({ type: 'WordUnmuted' as const, word })),
  );
}

const updateFilter = defineCommand('UpdateFilter', {
  rateLimit: 'own-counter',
  format: 7,
  fields: {
    filterId: field.matching(isFilterId),
    /** Null leaves the settings unchanged. */
    settings: field.parsedBy(parseSettings).orNull(),
    savedKeywords: field.parsedBy(parseKeyword).list(limits.filterKeywordsMax),
    removedKeywordIds: field.matching(isFilterId).list(limits.filterKeywordsMax),
    inputHash: field.anyString,
  },
  fingerprint: ['filterId', 'inputHash'],
  decide({ filterId, settings, savedKeywords, removedKeywordIds }, state: FiltersState) {
    const ids = state.filters?.[filterId];
    if (ids === undefined) return reject('filter-not-found');
    const removed = ids.filter((id) => removedKeywordIds.includes(id));
    const added = savedKeywords.filter(({ id }) => !ids.includes(id));
    const growth = added.length - removed.length;
    if (growth > 0 && countKeywords(state) + growth > limits.filterKeywordsMax) return reject('too-many-filter-keywords');
    return accept(
      ...(settings ? [{ type: 'FilterSaved' as const, filterId, ...settings }] : []),
      ...savedKeywords.map((keyword) => ({ type: 'FilterKeywordSaved' as const, filterId, ...keyword })),
      ...removed.map((id) => ({ type: 'FilterKeywordRemoved' as const, filterId, id })),
    );
  },
});

const deleteFilter = defineCommand('DeleteFilter', {
  format: 7,
  fields: { filterId: field.matching(isFilterId) },
  fingerprint: ['filterId'],
  decide: ({ filterId }, state: FiltersState) =>
    state.filters?.[filterId] ? accept({ type: 'FilterDeleted', filterId }) : reject('filter-not-found'),
});

/** An `IdSet` holds ids of 32 hexadecimal digits. */
const toSetId = (filterId: string): string => filterId.padStart(32, '0');

const countKeywords = (state: FiltersState): number => Object.values(state.filters ?? {}).flat().length;

const handlers: EventHandlers<FiltersState> = {
  FilterSaved: (state, { filterId }) => ((state.filters ??= {})[filterId] ??= []),
  FilterDeleted(state, { filterId }) {
    delete state.filters![filterId];
    (state.deletedFilters ??= new IdSet()).add(toSetId(filterId));
  },
  FilterKeywordSaved(state, { filterId, id }) {
    const ids = state.filters![filterId]!;
    if (!ids.includes(id)) ids.push(id);
  },
  FilterKeywordRemoved: (state, { filterId, id }) => (state.filters![filterId] = state.filters![filterId]!.filter((each) => each !== id)),
};

export const filterCommands = {
  initial: { filters: null, deletedFilters: undefined } as FiltersState,
  rejections,
  commands: [createFilter, migrateFilter, updateFilter, deleteFilter],
  handlers,
} as const;

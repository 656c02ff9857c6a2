import {
  accept,
  parseString,
  reject,
  storableText,
  type EventHandlers,
  type CommandDefinition,
  type Decision,
} from '../../../actors/decider.ts';
import { IdSet } from '../../../actors/id-set.ts';
import { limits } from '../../../config/limits.ts';
import type { OperatorFlag } from '../../model/operator-flag.ts';
import { isFilterId, type Filter, type FilterSettings, type Keyword } from './filter.ts';
import { parseFilter, parseKeyword, parseList, parseSettings, parseStoredKeyword } from './parse-filter.ts';

interface FiltersState {
  /** The ids of each filter's keywords. */
  filters: Record<string, string[]> | null;
  /** A word group from an old backup must not bring these back. */
  deletedFilters: IdSet | undefined;
}

export type CreateFilter = {
  readonly type: 'CreateFilter';
  readonly filter: Filter;
  /** Muted words that the filter takes over, in the same commit. */
  readonly replacedWords: readonly string[];
  /** Identifies a retry, whose new ids and expiry time differ from those of the first attempt. */
  readonly inputHash: string;
};

type MigrateFilter = { readonly type: 'MigrateFilter' } & Pick<CreateFilter, 'filter' | 'replacedWords'> & Required<OperatorFlag>;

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
  decide(command, state) {
    const { id, keywords } = command.filter;
    if (state.filters?.[id]) return accept();
    if (Object.keys(state.filters ?? {}).length >= limits.filtersMax) return reject('too-many-filters');
    if (countKeywords(state) + keywords.length > limits.filterKeywordsMax) return reject('too-many-filter-keywords');
    return acceptNewFilter(command);
  },
  replyFields: ({ filter }, recorded) => ({ filterId: recorded.find((event) => event.type === 'FilterSaved')?.filterId ?? filter.id }),
};

/** Ignores the limits, because word groups could share their words and so have more keywords in total. */
const migrateFilter: FilterCommandDefinition<MigrateFilter> = {
  type: 'MigrateFilter',
  rateLimit: 'unlimited',
  format: 7,
  parse(body) {
    const filter = parseFilter(body['filter'], parseStoredKeyword);
    const replacedWords = parseList(body['replacedWords'], (word) => parseString(word, storableText));
    return filter && replacedWords && { type: 'MigrateFilter', filter, replacedWords, byOperator: true };
  },
  fingerprintFields: ({ filter }) => [filter.id],
  conflictKey: () => undefined,
  decide(command, state) {
    const { id } = command.filter;
    return state.filters?.[id] || state.deletedFilters?.has(toSetId(id)) ? accept() : acceptNewFilter(command);
  },
};

function acceptNewFilter({
  filter: { id: filterId, keywords, ...settings },
  replacedWords,
}: CreateFilter | MigrateFilter): Decision<never> {
  return accept(
    { type: 'FilterSaved', filterId, ...settings },
    ...keywords.map((keyword) => ({ type: 'FilterKeywordSaved' as const, filterId, ...keyword })),
    ...replacedWords.map((word) => ({ type: 'WordUnmuted' as const, word })),
  );
}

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
    const growth = added.length - removed.length;
    if (growth > 0 && countKeywords(state) + growth > limits.filterKeywordsMax) return reject('too-many-filter-keywords');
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

import { defineEvent, defineIdEvent, isText, type EventType } from '../../../events/event-types.ts';
import {
  areFilterContexts,
  isFilterAction,
  isFilterId,
  type FilterAction,
  type FilterContext,
  type FilterSettings,
  type Keyword,
} from './filter.ts';
import { toPattern } from './patterns.ts';

/** `until` is in milliseconds since the epoch, or null for a permanent mute. The mute only ends when `WordUnmuted` is recorded. */
export type WordMuted = { readonly type: 'WordMuted'; readonly word: string; readonly until: number | null };
export type WordUnmuted = { readonly type: 'WordUnmuted'; readonly word: string };

/** Creates a filter or replaces its settings. Keywords have their own events, because apps change several of them in parallel requests. */
export type FilterSaved = { readonly type: 'FilterSaved'; readonly filterId: string } & FilterSettings;
type FilterDeleted = { readonly type: 'FilterDeleted'; readonly filterId: string };
export type FilterKeywordSaved = { readonly type: 'FilterKeywordSaved'; readonly filterId: string } & Keyword;
type FilterKeywordRemoved = { readonly type: 'FilterKeywordRemoved'; readonly filterId: string; readonly id: string };

type OfFilter = { readonly filterId: string };

/** Unmuting a word ends all of its spellings. An erased word is empty, and has no key. */
const wordKey = ({ word }: { readonly word: string }) => (word === '' ? [] : `word ${toPattern(word)}`);
const filterKey = ({ filterId }: OfFilter) => `filter ${filterId}`;
const titleKey = ({ filterId }: OfFilter) => `filter title ${filterId}`;
const keywordKey = ({ filterId, id }: OfFilter & Pick<Keyword, 'id'>) => `filter keyword ${filterId} ${id}`;

export const filterEvents = {
  WordMuted: defineEvent<WordMuted, [string, number | null]>({
    version: 1,
    generation: 4,
    personal: ['word'],
    redaction: { rules: [{ fields: ['word'], until: wordKey }] },
    toFields: ({ word, until }) => [word, until],
    fits: ([word, until, ...rest]) => isText(word) && (until === null || Number.isSafeInteger(until)) && rest.length === 0,
    fromFields: ([word, until]) => ({ type: 'WordMuted', word, until }),
  }),

  WordUnmuted: defineEvent<WordUnmuted, [string]>({
    version: 1,
    generation: 4,
    personal: ['word'],
    redaction: { ends: wordKey, rules: [{ fields: ['word'], until: wordKey, endsItself: true }] },
    toFields: ({ word }) => [word],
    fits: ([word, ...rest]) => isText(word) && rest.length === 0,
    fromFields: ([word]) => ({ type: 'WordUnmuted', word }),
  }),

  FilterSaved: defineEvent<FilterSaved, [string, string, FilterAction, readonly FilterContext[], number | null]>({
    version: 1,
    generation: 5,
    personal: ['title'],
    redaction: { ends: titleKey, rules: [{ fields: ['title'], until: (event) => [titleKey(event), filterKey(event)] }] },
    toFields: ({ filterId, title, action, contexts, expiresAt }) => [filterId, title, action, contexts, expiresAt],
    fits: ([filterId, title, action, contexts, expiresAt, ...rest]) =>
      isFilterId(filterId) &&
      isText(title) &&
      isFilterAction(action) &&
      areFilterContexts(contexts) &&
      (expiresAt === null || Number.isSafeInteger(expiresAt)) &&
      rest.length === 0,
    fromFields: ([filterId, title, action, contexts, expiresAt]) => ({ type: 'FilterSaved', filterId, title, action, contexts, expiresAt }),
  }),

  FilterDeleted: defineIdEvent<FilterDeleted>('FilterDeleted', 'filterId', 5, { ends: filterKey }),

  FilterKeywordSaved: defineEvent<FilterKeywordSaved, [string, string, string, boolean]>({
    version: 1,
    generation: 5,
    personal: ['keyword'],
    redaction: { ends: keywordKey, rules: [{ fields: ['keyword'], until: (event) => [keywordKey(event), filterKey(event)] }] },
    toFields: ({ filterId, id, keyword, wholeWord }) => [filterId, id, keyword, wholeWord],
    fits: ([filterId, id, keyword, wholeWord, ...rest]) =>
      isFilterId(filterId) && isFilterId(id) && isText(keyword) && typeof wholeWord === 'boolean' && rest.length === 0,
    fromFields: ([filterId, id, keyword, wholeWord]) => ({ type: 'FilterKeywordSaved', filterId, id, keyword, wholeWord }),
  }),

  FilterKeywordRemoved: defineEvent<FilterKeywordRemoved, [string, string]>({
    version: 1,
    generation: 5,
    personal: [],
    redaction: { ends: keywordKey },
    toFields: ({ filterId, id }) => [filterId, id],
    fits: (fields) => fields.length === 2 && fields.every(isFilterId),
    fromFields: ([filterId, id]) => ({ type: 'FilterKeywordRemoved', filterId, id }),
  }),
};

export const filterEventTypes = Object.keys(filterEvents) as readonly EventType[];

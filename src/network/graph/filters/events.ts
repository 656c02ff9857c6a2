import { defineEvent, type EventOf, type EventType } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import { areFilterContexts, isFilterAction, isFilterId, type Keyword } from './filter.ts';
import { toPattern } from './patterns.ts';
import { addedRows } from '../../model/declarations/loss-rule.ts';
import { repeatEnding } from '../../model/declarations/withdrawal.ts';

type OfFilter = { readonly filterId: string };

/** Unmuting a word ends all of its spellings. An erased word is empty, and has no key. */
const wordKey = ({ word }: { readonly word: string }) => (word === '' ? [] : `word ${toPattern(word)}`);
const filterKey = ({ filterId }: OfFilter) => `filter ${filterId}`;
const titleKey = ({ filterId }: OfFilter) => `filter title ${filterId}`;
const keywordKey = ({ filterId, id }: OfFilter & Pick<Keyword, 'id'>) => `filter keyword ${filterId} ${id}`;

export const filterEvents = {
  /** `until` is in milliseconds since the epoch, or null for a permanent mute. The mute only ends when `WordUnmuted` is recorded. */
  WordMuted: defineEvent('WordMuted', {
    generation: 4,
    fields: { word: field.text.personal(), until: field.integer.orNull() },
    affects: ['timelines'],
    ifUndone: 'harmless',
    ifLost: { recreate: [addedRows('muted_words', 'user_id as owner, word, until')], nullable: ['until'], otherwise: 'harmless' },
    redaction: { rules: [{ fields: ['word'], until: wordKey, repair: ({ word }) => word === '' && { type: 'WordUnmuted', word } }] },
  }),

  WordUnmuted: defineEvent('WordUnmuted', {
    generation: 4,
    fields: { word: field.text.personal() },
    affects: ['timelines'],
    ifUndone: repeatEnding('filter deletion', 'WordMuted', ({ word }) => toPattern(word as string)),
    ifLost: 'harmless',
    redaction: { ends: wordKey, rules: [{ fields: ['word'], until: wordKey, endsItself: true }] },
  }),

  /** Creates a filter or replaces its settings. Keywords have their own events, because apps change several of them in parallel requests. */
  FilterSaved: defineEvent('FilterSaved', {
    generation: 5,
    fields: {
      filterId: field.matching(isFilterId),
      title: field.text.personal(),
      action: field.matching(isFilterAction),
      contexts: field.matching(areFilterContexts),
      expiresAt: field.integer.orNull(),
    },
    affects: ['timelines'],
    ifUndone: 'harmless',
    redaction: {
      ends: titleKey,
      rules: [
        {
          fields: ['title'],
          until: (event) => [titleKey(event), filterKey(event)],
          repair: (filter) => filter.title === '' && { ...filter, title: 'Untitled' },
        },
      ],
    },
  }),

  FilterDeleted: defineEvent('FilterDeleted', {
    generation: 5,
    fields: { filterId: field.nonEmptyText },
    affects: ['timelines'],
    ifUndone: repeatEnding('filter deletion', 'FilterSaved', 'filterId'),
    ifLost: 'harmless',
    redaction: { ends: filterKey },
  }),

  FilterKeywordSaved: defineEvent('FilterKeywordSaved', {
    generation: 5,
    fields: {
      filterId: field.matching(isFilterId),
      id: field.matching(isFilterId),
      keyword: field.text.personal(),
      wholeWord: field.boolean,
    },
    affects: ['timelines'],
    ifUndone: 'harmless',
    redaction: {
      ends: keywordKey,
      rules: [
        {
          fields: ['keyword'],
          until: (event) => [keywordKey(event), filterKey(event)],
          repair: ({ keyword, filterId, id }) => keyword === '' && { type: 'FilterKeywordRemoved', filterId, id },
        },
      ],
    },
  }),

  FilterKeywordRemoved: defineEvent('FilterKeywordRemoved', {
    generation: 5,
    fields: { filterId: field.matching(isFilterId), id: field.matching(isFilterId) },
    affects: ['timelines'],
    ifUndone: repeatEnding('filter deletion', 'FilterKeywordSaved', ({ filterId, id }) => [filterId, id].join()),
    ifLost: 'harmless',
    redaction: { ends: keywordKey },
  }),
};

export type FilterSaved = EventOf<typeof filterEvents, 'FilterSaved'>;
export type FilterKeywordSaved = EventOf<typeof filterEvents, 'FilterKeywordSaved'>;

export const filterEventTypes = Object.keys(filterEvents) as readonly EventType[];

import { readModelTable } from '../../model/declarations/table.ts';
import type { EventContext } from '../../../projections/tables/table.ts';
import type { FilterKeywordSaved, FilterSaved } from './events.ts';
import { toPattern, keywordPattern } from './patterns.ts';

const mutedWords = readModelTable({
  name: 'muted_words',
  columns: {
    user_id: 'uuid not null',
    pattern: 'text collate "C" not null',
    place: 'bigint not null',
    word: 'text not null',
    // Milliseconds since the epoch.
    until: 'bigint',
  },
  key: ['user_id', 'pattern'],
  indexes: { muted_words_by_end: '(until) where until is not null' },
  addedBy: { WordMuted: ({ word, until }, { user }) => ({ user_id: user, pattern: toPattern(word), word, until }) },
  removedBy: {
    WordMuted: ({ word }, { user }) => ({ user_id: user, pattern: toPattern(word) }),
    WordUnmuted: ({ word }, { user }) => ({ user_id: user, pattern: toPattern(word) }),
  },
  onAccountDeletion: { deleteBy: ['user_id'] },
});

const filters = readModelTable({
  name: 'filters',
  columns: {
    user_id: 'uuid not null',
    id: 'text collate "C" not null',
    place: 'bigint not null',
    title: 'text not null',
    action: 'text not null',
    contexts: 'text[] not null',
    // Milliseconds since the epoch.
    expires_at: 'bigint',
  },
  key: ['user_id', 'id'],
  addedBy: { FilterSaved: filterRow },
  changedBy: { FilterSaved: filterRow },
  removedBy: {
    FilterDeleted: ({ filterId }, { user }) => ({ user_id: user, id: filterId }),
  },
  onAccountDeletion: { deleteBy: ['user_id'] },
});

function filterRow({ filterId, title, action, contexts, expiresAt }: FilterSaved, { user }: EventContext) {
  return { user_id: user, id: filterId, title, action, contexts: contexts.join(' '), expires_at: expiresAt };
}

const filterKeywords = readModelTable({
  name: 'filter_keywords',
  columns: {
    user_id: 'uuid not null',
    filter_id: 'text collate "C" not null',
    id: 'text collate "C" not null',
    place: 'bigint not null',
    keyword: 'text not null',
    whole_word: 'boolean not null',
    pattern: 'text collate "C" not null',
  },
  key: ['user_id', 'filter_id', 'id'],
  addedBy: { FilterKeywordSaved: keywordRow },
  changedBy: { FilterKeywordSaved: keywordRow },
  removedBy: {
    FilterKeywordRemoved: ({ filterId, id }, { user }) => ({ user_id: user, filter_id: filterId, id }),
    FilterDeleted: ({ filterId }, { user }) => ({ user_id: user, filter_id: filterId }),
  },
  onAccountDeletion: { deleteBy: ['user_id'] },
});

function keywordRow({ filterId, id, keyword, wholeWord }: FilterKeywordSaved, { user }: EventContext) {
  return { user_id: user, filter_id: filterId, id, keyword, whole_word: wholeWord, pattern: keywordPattern({ keyword, wholeWord }) };
}

export const filterTables = [mutedWords, filters, filterKeywords];

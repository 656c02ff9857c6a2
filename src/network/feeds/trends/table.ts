import { parseHashtag } from '../../../text/entities.ts';
import { readModelTable } from '../../model/declarations/table.ts';
import type { Trend } from './events.ts';

/** A removal covers all spellings of a hashtag. */
export const keyOf = ({ kind, name }: Trend): string => (kind === 'hashtag' ? (parseHashtag(name)?.key ?? name) : name);

export const removedTrends = readModelTable({
  name: 'removed_trends',
  columns: { kind: 'text not null', key: 'text collate "C" not null', name: 'text not null', place: 'bigint not null' },
  key: ['kind', 'key'],
  indexes: { removed_trends_by_place: '(place)' },
  addedBy: { TrendModerated: (event) => (event.removed ? { kind: event.kind, key: keyOf(event), name: event.name } : []) },
  removedBy: { TrendModerated: (event) => (event.removed ? [] : { kind: event.kind, key: keyOf(event) }) },
  onAccountDeletion: { keepBecause: 'it does not identify any user' },
});

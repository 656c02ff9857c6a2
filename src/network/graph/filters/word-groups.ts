import type { UserId } from '../../../events/ids.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { hashToNumericId } from '../../model/values/numeric-ids.ts';
import { toStablePattern } from './patterns.ts';

// Before event generation 5, a filter was a titled group of muted words, stored in `app_notes`. Such a word group keeps working until
// `unrecorded-rows.ts` turns it into a real filter with the same ids.

export interface WordGroup {
  readonly id: string;
  readonly title: string;
  readonly until: number | null;
  /** The ids of the group's muted words. See `mutedWordId`. */
  readonly words: readonly string[];
}

/** All spellings of a word have the same id. */
export const mutedWordId = (word: string): string => hashToNumericId(toStablePattern(word));

const userGroups = `starling.app_notes where user_id = $1 and kind = 'filter'`;

export async function findWordGroups(db: Queryable, user: UserId): Promise<WordGroup[]> {
  const text = `select value from ${userGroups} order by name`;
  return (await db.query<{ value: WordGroup }>({ name: 'word-groups', text, values: [user] })).map(({ value }) => value);
}

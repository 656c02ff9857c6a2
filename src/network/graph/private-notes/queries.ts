import type { UserId } from '../../../events/ids.ts';
import { plainArray, type Queryable } from '../../../projections/postgres/database.ts';
import { live } from '../../model/sql/live-schema.ts';

/** Returns the author's note about each user, in the order of `otherIds`. */
export async function findPrivateNotes(db: Queryable, authorId: UserId, otherIds: readonly UserId[]): Promise<(string | null)[]> {
  const rows = await db.query<{ other_id: UserId; text: string }>({
    name: 'private notes',
    text: `select other_id, text from ${live}.private_notes where user_id = $1 and other_id = any($2::uuid[])`,
    values: [authorId, plainArray(otherIds)],
  });
  const notes = new Map(rows.map((row) => [row.other_id, row.text]));
  return otherIds.map((id) => notes.get(id) ?? null);
}

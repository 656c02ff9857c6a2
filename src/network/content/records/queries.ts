import type { UserId } from '../../../events/ids.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { RecordId, RecordKey } from './keys.ts';

export async function findRecordId(db: Queryable, userId: UserId, { collection, key }: RecordKey): Promise<RecordId | undefined> {
  const [found] = await db.query<{ id: RecordId }>({
    name: 'record id',
    text: `select id from ${live}.records where user_id = $1 and collection = $2 and key = $3`,
    values: [userId, collection, key],
  });
  return found?.id;
}

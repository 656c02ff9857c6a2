import type { UserId } from '../../../events/ids.ts';
import type { Database } from '../../../projections/postgres/database.ts';
import { live } from '../../model/sql/live-schema.ts';
import { userColumns, userRow, type UserColumns, type UserRow } from '../../model/rows/user-row.ts';

/** Unlike other user lookups, this includes suspended users, who still own their data. */
export async function findOwner(database: Database, id: UserId): Promise<UserRow | undefined> {
  const [found] = await database.query<UserColumns>({
    text: `select ${userColumns} from ${live}.users where id = $1
      and not exists (select from ${live}.absences where user_id = $1 and state <> 'suspended')`,
    values: [id],
  });
  return found && userRow(found);
}

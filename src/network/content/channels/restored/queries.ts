import { limits } from '../../../../config/limits.ts';
import type { UserId } from '../../../../events/ids.ts';
import { packEventPosition } from '../../../../events/position.ts';
import type { Queryable } from '../../../../projections/postgres/database.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { doesFollow, isInactive } from '../../../visibility/accounts-sql.ts';

/** Omits suspended channels, whose members a manager can neither see nor change. */
export async function findManagedPrivateChannels(db: Queryable, manager: UserId, beforeCommit: number): Promise<UserId[]> {
  const text = `select id from ${live}.channel_managers join ${live}.channels on id = channel_id
    where user_id = $1 and channels.place < $2 and access <> 'OPEN' and ${doesFollow('$1', 'channels.id')}
      and ${isInactive('channels.id')} is not true
    order by channels.place limit ${limits.pageSizeMax}`;
  return (await db.query<{ id: UserId }>({ text, values: [manager, packEventPosition(beforeCommit, 0)] })).map(({ id }) => id);
}

import type { UserId } from '../../../../events/ids.ts';
import { plainArray, type Queryable } from '../../../../projections/postgres/database.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { isBlocked } from '../../../visibility/accounts-sql.ts';
import { roleSql, type ChannelRole } from '../role-queries.ts';

/** Checks only that the viewer can see each user. The result has the order of `users`. */
export function findRoles(db: Queryable, channel: UserId, users: readonly UserId[], viewer: UserId | null) {
  return db.query<{ id: UserId; role: ChannelRole }>({
    name: 'channel-roles',
    text: `select wanted.id, ${roleSql('wanted.id')} as role from ${live}.channels, unnest($2::uuid[]) with ordinality as wanted (id, number)
      where channels.id = $1 and not ${isBlocked('$3::uuid', 'wanted.id')} order by number`,
    values: [channel, plainArray(users), viewer],
  });
}

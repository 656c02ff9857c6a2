import type { UserId } from '../../../events/ids.ts';
import { type Queryable, plainArray } from '../../../projections/postgres/database.ts';
import { isChannel } from '../../model/values/channel.ts';
import { live } from '../../model/sql/live-schema.ts';
import { doesFollow, isInactive } from '../../visibility/accounts-sql.ts';

/** Those of `others` who are in a private channel with the user. Anyone can join an open one, so it says nothing about them. */
export async function findFellowMembers(db: Queryable, user: UserId, others: readonly UserId[]): Promise<UserId[]> {
  if (others.length === 0) return [];
  const text = `select other.id from unnest($2::uuid[]) other (id) where exists (
    select from ${live}.follows own join ${live}.channels on channels.id = own.followee
    where own.follower = $1 and ${isChannel('own.followee')} and access <> 'OPEN' and not ${isInactive('own.followee')}
      and ${doesFollow('other.id', 'own.followee')} offset 0)`;
  return (await db.query<{ id: UserId }>({ name: 'fellow-members', text, values: [user, plainArray(others)] })).map(({ id }) => id);
}

import type { UserId } from '../../../../events/ids.ts';
import { plainArray, type Queryable } from '../../../../projections/postgres/database.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { isBlocked } from '../../../visibility/accounts-sql.ts';
import { roleSql, type ChannelRole } from '../role-queries.ts';
import { isListedFor, isShownFollow } from '../../../identity/privacy/listing.ts';

const isListed = `exists (select from ${live}.channel_managers where (channel_id, user_id) = ($1, wanted.id)) or ${isListedFor('$3::uuid', 'wanted.id')}`;

/** Those whom a member list could hide are left out even if they are not members, because the difference would reveal them. */
const filters = {
  followers: 'true',
  listedFollowers: isListed,
  shownFollowers: `${isListed} or exists (select from ${live}.follows
    where (follower, followee) = (wanted.id, $1) and ${isShownFollow('$3::uuid')} offset 0)`,
};

/** Checks only that the viewer can see each user. The result has the order of `users`. */
export function findRoles(db: Queryable, channel: UserId, users: readonly UserId[], viewer: UserId | null, list: keyof typeof filters) {
  return db.query<{ id: UserId; role: ChannelRole }>({
    name: `channel-roles ${list}`,
    text: `select wanted.id, ${roleSql('wanted.id')} as role from ${live}.channels, unnest($2::uuid[]) with ordinality as wanted (id, number)
      where channels.id = $1 and not ${isBlocked('$3::uuid', 'wanted.id')} and (${filters[list]}) order by number`,
    values: [channel, plainArray(users), viewer],
  });
}

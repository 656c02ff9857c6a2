import type { DomainEvent } from '../../../events/event-types.ts';
import type { LogId, UserId } from '../../../events/ids.ts';
import { positionParameter, positionOrNull, type Position } from '../../../events/position.ts';
import { plainArray, type Queryable } from '../../../projections/postgres/database.ts';
import type { UserSql } from '../../visibility/accounts-sql.ts';
import { live } from '../../model/sql/live-schema.ts';

/** An SQL condition: a follow request is pending. */
export const hasRequested = (follower: UserSql, followee: UserSql): string =>
  `exists (select from ${live}.follow_requests where (follower, followee) = (${follower}, ${followee}) offset 0)`;

export interface LoggedEvent {
  readonly event: DomainEvent;
  readonly user: UserId;
  readonly position: Position;
}

/**
 * For each event, returns the users whose follows took effect with it. For accepted requests, the result omits follows that have ended
 * since, and may include some that were already in effect.
 */
export async function findNewFollowers(db: Queryable, logId: LogId, events: readonly LoggedEvent[]) {
  const found = await db.query<{ read_at: string | null; followers: UserId[] }>({
    name: 'follows-begun',
    text: `
      select (select place from starling.checkpoints where projection = '${live}') as read_at, case
          when change.is_request then array(select change.follower::text where held.place is null)
          when change.follower is null then array(select follower::text from ${live}.follows
            where followee = change.followee and place between held.place and change.place)
          else array(select follower::text from (select * from ${live}.follows where (follower, followee) = (change.follower, change.followee) offset 0) one
            where place between held.place and change.place)
        end as followers
      from unnest($1::boolean[], $2::uuid[], $3::uuid[], $4::bigint[]) with ordinality as change (is_request, follower, followee, place, number)
      left join lateral (select place from ${live}.locks
        where user_id = change.followee and place < change.place and (ended is null or ended >= change.place) limit 1) held on true
      order by number`,
    values: [
      events.map(({ event }) => event.type === 'UserFollowed'),
      events.map(({ event, user }) => (event.type === 'UserFollowed' ? user : event.type === 'FollowerAccepted' ? event.followerId : null)),
      events.map(({ event, user }) => (event.type === 'UserFollowed' ? event.followeeId : user)),
      events.map(({ position }) => positionParameter(position)),
    ].map((column) => plainArray(column)),
  });
  return { position: positionOrNull(logId, found[0]?.read_at ?? null), followers: found.map(({ followers }) => followers) };
}

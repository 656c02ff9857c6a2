import type { UserId } from '../../../../events/ids.ts';
import type { Queryable } from '../../../../projections/postgres/database.ts';
import { live } from '../../../model/sql/live-schema.ts';

export const followsAndRequests = `(select follower, followee, place, followed_at from ${live}.follows
  union all select follower, followee, place, followed_at from ${live}.follow_requests) pair`;

/** The position and time of the event that began a follow or a pending request. */
export async function findCurrentFollow(db: Queryable, follower: UserId, followee: UserId) {
  const text = `select place::float8, followed_at::float8 as time from ${followsAndRequests} where follower = $1 and followee = $2`;
  return (await db.query<{ place: number; time: number }>({ name: 'current-follow', text, values: [follower, followee] }))[0];
}

export async function hasLaterFollow(db: Queryable, follower: UserId, followee: UserId, place: number): Promise<boolean> {
  return ((await findCurrentFollow(db, follower, followee))?.place ?? 0) > place;
}

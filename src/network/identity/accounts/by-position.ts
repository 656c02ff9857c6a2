import { positionParameter, type Position } from '../../../events/position.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import type { Context } from '../../model/context.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { UserRow } from '../../model/rows/user-row.ts';

// These lookups serve APIs that identify users by the log position of their registration, as the Mastodon API does.

export async function getUserAt({ services, loaders }: Context, position: Position): Promise<UserRow | null> {
  const user = await findUserAt(services.database, position);
  return user ? loaders.users.load(user.id) : null;
}

/**
 * Also finds suspended and deleted accounts, with an empty profile, for actions such as blocking and reporting. The use case decides
 * whether it accepts them.
 */
export async function getAnyUserAt({ services, loaders }: Context, position: Position): Promise<UserRow | null> {
  const user = await findUserAt(services.database, position);
  if (user === undefined) return null;
  return (await loaders.users.load(user.id)) ?? { ...user, name: '', bio: '', postCount: 0, followerCount: 0, followingCount: 0 };
}

async function findUserAt(db: Queryable, position: Position) {
  const [found] = await db.query<Pick<UserRow, 'id' | 'handle' | 'createdAt'>>({
    name: 'user-at',
    text: `select id, handle, created_at::float8 as "createdAt" from ${live}.users where place = $1`,
    values: [positionParameter(position)],
  });
  return found;
}

import type { UserId } from '../../../events/ids.ts';
import { plainArray, type Queryable } from '../../../projections/postgres/database.ts';
import { live } from '../../model/sql/live-schema.ts';
import { doesFollow, type UserSql } from '../../visibility/accounts-sql.ts';
import { hasRequested } from '../follow-requests/queries.ts';
import { followOptionNames, type FollowOptions } from './events.ts';

/** Selects the fields of `FollowOptions`. */
export function followOptionColumns(follower: UserSql, followee: UserSql): string {
  const chosen = `select from ${live}.follow_options where (follower, followee) = (${follower}, ${followee})`;
  return followOptionNames.map((option) => `exists (${chosen} and option = '${option}' offset 0) as "${option}"`).join(', ');
}

/** Selects the users whose reposts the viewer hides, as `followee`. */
export const selectHiddenRepostersAndChannels = (viewer: string): string =>
  `select followee from ${live}.follow_options where follower = ${viewer} and option = 'hideReposts'`;

/** Returns one result per followee, with null if there is neither a follow nor a request. */
export async function findFollowOptions(db: Queryable, follower: UserId, followees: readonly UserId[]): Promise<(FollowOptions | null)[]> {
  const found = await db.query<FollowOptions & { applies: boolean }>({
    name: 'follow-options',
    text: `select ${doesFollow('$1', 'other.id')} or ${hasRequested('$1', 'other.id')} as applies, ${followOptionColumns('$1', 'other.id')}
      from unnest($2::uuid[]) with ordinality as other (id, number) order by number`,
    values: [follower, plainArray(followees)],
  });
  return found.map(({ applies, ...options }) => (applies ? options : null));
}

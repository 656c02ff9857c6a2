import type { UserId } from '../../../events/ids.ts';
import { plainArray, type Queryable } from '../../../projections/postgres/database.ts';
import { live } from '../../model/sql/live-schema.ts';

/** When the viewer's mute of each user expires. Null if the mute is permanent or does not exist. */
export async function findMuteExpiries(db: Queryable, viewer: UserId, others: readonly UserId[]): Promise<(number | null)[]> {
  const found = await db.query<{ until: number | null }>({
    name: 'mute-ends',
    text: `select (select until::float8 from ${live}.mute_ends where (muter, muted) = ($1, other.id)) as until
      from unnest($2::uuid[]) with ordinality as other (id, number) order by number`,
    values: [viewer, plainArray(others)],
  });
  return found.map(({ until }) => until);
}

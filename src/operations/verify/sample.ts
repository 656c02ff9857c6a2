import type { Handle } from '../../platform/handle.ts';
import type { UserId } from '../../events/ids.ts';
import type { Queryable } from '../../projections/postgres/database.ts';
import { seededRandom } from '../../platform/random.ts';
import { networkProjection } from '../../network/tables.ts';

export interface Sample {
  /** The maximum sample size. */
  readonly users: number;
  readonly seed: number;
}

export interface Viewer {
  readonly id: UserId;
  readonly handle: Handle;
}

/** Samples active users. The same seed yields the same users. */
export async function sampleViewers(db: Queryable, { users, seed }: Sample): Promise<Viewer[]> {
  const activeUsers = `${networkProjection.schema}.users where not exists (select from ${networkProjection.schema}.absences where user_id = id)`;
  const [all] = await db.query<{ count: number }>({ text: `select count(*)::int from ${activeUsers}` });
  if (all!.count <= users) return db.query<Viewer>({ text: `select id, handle from ${activeUsers} order by id` });
  const text = `select id, handle from (select id, handle, row_number() over (order by id) - 1 as rank from ${activeUsers}) ranked
    join unnest($1::bigint[]) with ordinality drawn (rank, turn) using (rank) order by turn`;
  return db.query<Viewer>({ text, values: [sampleRanks(users, all!.count, seed)] });
}

/** A partial Fisher-Yates shuffle that stores only the swapped entries. */
function sampleRanks(count: number, total: number, seed: number): number[] {
  const random = seededRandom(seed);
  const moved = new Map<number, number>();
  return Array.from({ length: count }, (_, index) => {
    const other = index + Math.floor(random.float() * (total - index));
    const drawn = moved.get(other) ?? other;
    moved.set(other, moved.get(index) ?? index);
    return drawn;
  });
}

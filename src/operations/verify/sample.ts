import type { Handle } from '../../platform/handle.ts';
import type { UserId } from '../../events/ids.ts';
import type { Session } from '../../projections/postgres/database.ts';
import { seededRandom } from '../../platform/random.ts';
import { networkProjection } from '../../network/tables.ts';

export interface Sample {
  /** How many users, at the most. */
  readonly users: number;
  readonly seed: number;
}

export interface Viewer {
  readonly id: UserId;
  readonly handle: Handle;
}

/** Of those who are neither suspended nor deleted. The same seed draws the same users. */
export async function drawViewers(session: Session, { users, seed }: Sample): Promise<Viewer[]> {
  const present = `${networkProjection.schema}.users where not exists (select from ${networkProjection.schema}.absences where user_id = id)`;
  const [all] = await session.query<{ count: number }>({ text: `select count(*)::int from ${present}` });
  if (all!.count <= users) return session.query<Viewer>({ text: `select id, handle from ${present} order by id` });
  const text = `select id, handle from (select id, handle, row_number() over (order by id) - 1 as rank from ${present}) ranked
    join unnest($1::bigint[]) with ordinality drawn (rank, turn) using (rank) order by turn`;
  return session.query<Viewer>({ text, values: [drawRanks(users, all!.count, seed)] });
}

/** The first steps of a Fisher-Yates shuffle, which keeps only the numbers that it has moved. */
function drawRanks(count: number, of: number, seed: number): number[] {
  const random = seededRandom(seed);
  const moved = new Map<number, number>();
  return Array.from({ length: count }, (_, index) => {
    const other = index + Math.floor(random.float() * (of - index));
    const drawn = moved.get(other) ?? other;
    moved.set(other, moved.get(index) ?? index);
    return drawn;
  });
}

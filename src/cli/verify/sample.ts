import type { Handle, UserId } from '../../events/ids.ts';
import type { Session } from '../../projections/postgres/database.ts';
import { seededRandom } from '../../random.ts';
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
  const text = `select id, handle from ${networkProjection.schema}.users where not exists (select from ${networkProjection.schema}.absences where user_id = id) order by id`;
  const all = await session.query<Viewer>({ text });
  if (all.length <= users) return all;
  const random = seededRandom(seed);
  for (let index = 0; index < users; index += 1) {
    const other = index + Math.floor(random.float() * (all.length - index));
    [all[index], all[other]] = [all[other]!, all[index]!];
  }
  return all.slice(0, users);
}

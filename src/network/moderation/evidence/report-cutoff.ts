import type { Queryable } from '../../../projections/postgres/database.ts';
import { live } from '../../model/sql/live-schema.ts';
import { reportCutoff } from '../../visibility/reports-sql.ts';
import type { Case } from '../decisions/case.ts';
import type { Cutoff } from './posts.ts';

/** Returns the versions covered by the reports that were open at `place`, or are open now if it is null. Undefined if there are none. */
export async function findReportCutoff(db: Queryable, { userId, postId }: Case, place: string | null): Promise<Cutoff | undefined> {
  const [found] = await db.query<Cutoff>({
    name: 'report-cutoff',
    text: `select min(cutoff) as shown, max(cutoff) as history, min(coalesce(first_version, 0)) as "firstVersion" from (
        select ${reportCutoff} as cutoff, first_version from ${live}.reports
        where user_id = $1 and post_id = $2 and (place < $3) is not false and (closed_place is null or closed_place >= $3)) open
      having count(*) > 0`,
    values: [userId, postId, place],
  });
  return found;
}

import { limits } from '../../../config/limits.ts';
import type { Handle } from '../../../platform/handle.ts';
import type { UserId } from '../../../events/ids.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { ReportId } from '../../model/values/report-id.ts';
import { isShownToUser } from '../record/queries.ts';

export interface OwnReport {
  readonly id: ReportId;
  readonly at: number;
  /** The reported account. */
  readonly handle: Handle;
  readonly reason: string;
  readonly outcome: 'OPEN' | 'ACTED' | 'DISMISSED' | 'CLOSED';
}

/** SQL for the log positions of all notices for user `$1`: record entries about them, and the outcomes of their reports. */
const notices = `(select place from ${live}.mod_record entry where user_id = $1 and ${isShownToUser} and kind <> 'APPEAL'
  union all select closed_place from ${live}.reports where reporter_id = $1 and closed_place is not null) notices`;

export async function readUnreadCount(db: Queryable, userId: UserId): Promise<number> {
  const [found] = await db.query<{ count: number }>({
    name: 'unread-standing',
    text: `select count(*)::int from ${notices} where place > coalesce((select place from starling.standing_marks where user_id = $1), 0)`,
    values: [userId],
  });
  return found!.count;
}

export async function advanceReadMarker(db: Queryable, userId: UserId): Promise<void> {
  await db.query({
    text: `insert into starling.standing_marks select $1::uuid, max(place) from ${notices} having count(*) > 0
      on conflict (user_id) do update set place = excluded.place`,
    values: [userId],
  });
}

export function readOwnReports(db: Queryable, userId: UserId): Promise<OwnReport[]> {
  return db.query({
    text: `select reports.id, reported_at::float8 as at, handle, reason, outcome from ${live}.reports join ${live}.users on users.id = user_id
      where reporter_id = $1 order by coalesce(closed_place, reports.place) desc limit ${limits.pageSizeMax}`,
    values: [userId],
  });
}

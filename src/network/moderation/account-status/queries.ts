import { limits } from '../../../config/limits.ts';
import type { Handle } from '../../../platform/handle.ts';
import type { UserId } from '../../../events/ids.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { ReportId } from '../../model/values/report-id.ts';
import { reversalPlace } from '../decisions/reversal.ts';
import { isNotice, type ChannelChoice } from '../record/queries.ts';
import { isChannel } from '../../model/values/channel.ts';

export interface OwnReport {
  readonly id: ReportId;
  readonly at: number;
  /** The report's log position. */
  readonly place: string;
  /** The reported account or channel. */
  readonly userId: UserId;
  /** Empty for a channel. */
  readonly handle: Handle;
  readonly reason: string;
  readonly outcome: 'OPEN' | 'ACTED' | 'REVERSED' | 'DISMISSED' | 'CLOSED';
}

const isOwnReport = ({ includeChannels }: ChannelChoice) =>
  `reporter_id = $1 ${includeChannels === false ? `and not ${isChannel('user_id')}` : ''}`;

/** SQL for the log positions of all notices for user `$1`: record entries about them, and the outcomes of their reports. */
const notices = (
  choice: ChannelChoice,
) => `(select place from ${live}.mod_record entry where ${isNotice(choice, 'news')} and kind <> 'APPEAL'
  union all select coalesce(${reversalPlace}, closed_place) from ${live}.reports where ${isOwnReport(choice)} and closed_place is not null) notices`;

export async function readUnreadCount(db: Queryable, userId: UserId, choice: ChannelChoice): Promise<number> {
  const [found] = await db.query<{ count: number }>({
    name: choice.includeChannels === false ? 'unread-standing without channels' : 'unread-standing',
    text: `select count(*)::int from ${notices(choice)} where place > coalesce((select place from starling.standing_marks where user_id = $1), 0)`,
    values: [userId],
  });
  return found!.count;
}

export async function advanceReadMarker(db: Queryable, userId: UserId, choice: ChannelChoice): Promise<void> {
  await db.query({
    text: `insert into starling.standing_marks select $1::uuid, max(place) from ${notices(choice)} having count(*) > 0
      on conflict (user_id) do update set place = greatest(standing_marks.place, excluded.place)`,
    values: [userId],
  });
}

export const selectOwnReports = (choice: ChannelChoice): string =>
  `select reports.id, reports.place, reported_at::float8 as at, user_id as "userId", coalesce(handle, '') as handle, reason,
      case when reversal.place is null then outcome else 'REVERSED' end as outcome
    from ${live}.reports left join ${live}.users on users.id = user_id, lateral (select ${reversalPlace} as place offset 0) reversal
    where ${isOwnReport(choice)}`;

export function readOwnReports(db: Queryable, userId: UserId, choice: ChannelChoice): Promise<OwnReport[]> {
  return db.query({
    text: `${selectOwnReports(choice)} order by coalesce(reversal.place, closed_place, reports.place) desc limit ${limits.pageSizeMax}`,
    values: [userId],
  });
}

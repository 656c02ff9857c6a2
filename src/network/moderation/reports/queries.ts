import type { Handle } from '../../../platform/handle.ts';
import type { UserId } from '../../../events/ids.ts';
import type { MessageId } from '../../messaging/direct-messages/events.ts';
import type { PostId } from '../../model/values/post-id.ts';
import type { ReportId } from '../../model/values/report-id.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { live } from '../../model/sql/live-schema.ts';
import { reportCutoff } from '../../visibility/reports-sql.ts';
import { isDeleted } from '../../visibility/accounts-sql.ts';
import { isChannel } from '../../model/values/channel.ts';

// Queries for individual reports, as the command line shows them.

export interface ReportRow {
  readonly id: ReportId;
  /** The report's log position. */
  readonly place: string;
  readonly reportedAt: number;
  readonly closedAt: number | null;
  readonly reason: string;
  readonly reporterId: UserId;
  /** Null if the reporter's account is deleted. */
  readonly reporter: Handle | null;
  /** The reported user, or the author of the reported post. */
  readonly user: Handle | null;
  readonly userDeleted: boolean;
  /** Set if the report is about a channel. `user` is then null. */
  readonly channelId: UserId | null;
  readonly postId: PostId | null;
  /** If true, the `post…` fields describe a direct message. */
  readonly isMessage: boolean;
  /** Null if there is no post, or it was deleted. */
  readonly postText: string | null;
  /** The ids of the images that the post had up to the reported version, even if it was deleted. */
  readonly postPictures: readonly string[];
  /** The log position of the event that contains the text, even if the post was deleted. */
  readonly postPlace: string | null;
}

/** The driver returns float8 as a number, but bigint as a string. */
const reportColumns = `reports.id, reported_at::float8 as "reportedAt", closed_at::float8 as "closedAt", reason,
  reporter_id as "reporterId", reporter.handle as reporter, reported.handle as "user", ${isDeleted('reported.id')} as "userDeleted",
  case when ${isChannel('reports.user_id')} then reports.user_id end as "channelId", reports.place,
  reports.post_id as "postId", sent.id is not null as "isMessage",
  coalesce(posts.text, messages.text) as "postText",
  coalesce((select max(place) from ${live}.post_edits where post_id = reports.post_id and place < ${reportCutoff}),
    created.place, sent.place) as "postPlace",
  array(select distinct uses.id from ${live}.picture_uses uses where shown_by = reports.post_id and uses.place < ${reportCutoff}
    order by uses.id) as "postPictures"
  from ${live}.reports
    left join ${live}.users reporter on reporter.id = reporter_id and not ${isDeleted('reporter.id')}
    left join ${live}.users reported on reported.id = reports.user_id
    left join ${live}.posts on posts.id = reports.post_id and not ${isDeleted('posts.author_id')}
    left join ${live}.messages on messages.id = reports.post_id
    left join ${live}.sent_messages sent on sent.id = reports.post_id
    left join ${live}.entries created on created.post_id = reports.post_id and not reposted`;

/** Lists open reports before closed ones, each newest first. */
export async function readReports(
  db: Queryable,
  { onlyOpen, after, count }: { readonly onlyOpen: boolean; readonly after: ReportId | null; readonly count: number },
): Promise<{ readonly reports: readonly ReportRow[]; readonly open: number; readonly closed: number }> {
  const reports = await db.query<ReportRow>({
    text: `select ${reportColumns} where (closed_at is null or not $1)
      and ($2::uuid is null or (closed_at is not null, -reports.place) > (select closed_at is not null, -place from ${live}.reports where id = $2))
      order by closed_at is not null, reports.place desc limit $3`,
    values: [onlyOpen, after, count],
  });
  const [counts] = await db.query<{ open: string; closed: string }>({
    text: `select count(*) filter (where closed_at is null) as open, count(closed_at) as closed from ${live}.reports`,
  });
  return { reports, open: Number(counts!.open), closed: Number(counts!.closed) };
}

export async function isMessageDeleted(db: Queryable, id: MessageId): Promise<boolean> {
  const found = await db.query({
    text: `select from ${live}.messages where id = $1 and not ${isDeleted('messages.sender')}`,
    values: [id],
  });
  return found.length === 0;
}

export async function findReport(db: Queryable, id: ReportId): Promise<ReportRow | undefined> {
  const [found] = await db.query<ReportRow>({ text: `select ${reportColumns} where reports.id = $1`, values: [id] });
  return found;
}

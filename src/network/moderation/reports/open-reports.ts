import type { Handle, UserId } from '../../../events/ids.ts';
import { limits } from '../../../config/limits.ts';
import type { Session } from '../../../projections/postgres/database.ts';
import { live } from '../../model/live-schema.ts';
import type { PostId } from '../../model/post-id.ts';
import type { ReportId } from '../../model/report-id.ts';
import { isDeleted } from './queries.ts';

// The queue has one case for each post or person with open reports. Nobody sees those about themselves: they name who reported.

export interface Case {
  readonly userId: UserId;
  readonly postId: PostId | null;
}

interface Report {
  readonly id: ReportId;
  readonly at: number;
  readonly reason: string;
  readonly reporterId: UserId;
  /** Null for who has left. */
  readonly by: Handle | null;
}

const reportColumns = `id, reported_at::float8 as at, reason, reporter_id as "reporterId",
    (select handle from ${live}.users where users.id = reporter_id and not ${isDeleted('users.id')}) as by
  from ${live}.reports`;

/** The oldest first. */
export function readOpenReports(
  session: Session,
  { userId, postId }: Case,
  count: number = limits.reportsPerDecisionMax,
): Promise<Report[]> {
  return session.query({
    text: `select ${reportColumns} where user_id = $1 and post_id is not distinct from $2 and closed_at is null order by place limit $3`,
    values: [userId, postId, count],
  });
}

/** What else was said of the person, the newest first. */
export function readOtherReports(session: Session, { userId, postId }: Case): Promise<Report[]> {
  return session.query({
    text: `select ${reportColumns} where user_id = $1 and (post_id is distinct from $2 or closed_at is not null) order by place desc limit $3`,
    values: [userId, postId, limits.pageSizeDefault],
  });
}

import { limits } from '../../../config/limits.ts';
import type { Handle } from '../../../platform/handle.ts';
import type { UserId } from '../../../events/ids.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { ReportId } from '../../model/values/report-id.ts';
import type { Case } from '../decisions/case.ts';
import { isDeleted } from '../../visibility/accounts-sql.ts';

export interface Report {
  readonly id: ReportId;
  readonly at: number;
  readonly reason: string;
  readonly reporterId: UserId;
  /** Null if the reporter's account is deleted. */
  readonly by: Handle | null;
  readonly invitedBy: Handle | null;
}

export const reportColumns = `id, reported_at::float8 as at, reason, reporter_id as "reporterId",
    (select handle from ${live}.users where users.id = reports.invited_by) as "invitedBy",
    (select handle from ${live}.users where users.id = reporter_id and not ${isDeleted('users.id')}) as by
  from ${live}.reports`;

/** An SQL condition on a row of `reports`, in the form that `open_reports_by_case` indexes. `postId` is null for a case about an account. */
export const isOpenInCase = (userId: string, postId: string): string =>
  `user_id = ${userId} and coalesce(post_id, user_id) = coalesce(${postId}, ${userId}) and closed_at is null`;

/** Oldest first. */
export function readOpenReports(db: Queryable, { userId, postId }: Case, count: number = limits.reportsPerDecisionMax): Promise<Report[]> {
  return db.query({
    name: 'open-reports',
    text: `select ${reportColumns} where ${isOpenInCase('$1', '$2')} order by place limit $3`,
    values: [userId, postId, count],
  });
}

/** The other reports about the same account, newest first. */
export function readOtherReports(db: Queryable, { userId, postId }: Case): Promise<Report[]> {
  return db.query({
    name: 'other-reports',
    text: `select ${reportColumns} where user_id = $1 and (post_id is distinct from $2 or closed_at is not null) order by place desc limit $3`,
    values: [userId, postId, limits.pageSizeDefault],
  });
}

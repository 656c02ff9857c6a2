import { live } from '../../../src/network/model/sql/live-schema.ts';
import type { PostId } from '../../../src/network/model/values/post-id.ts';
import type { ReportClosed, ReportMade } from '../../../src/network/moderation/reports/events.ts';
import type { ReportId } from '../../../src/network/model/values/report-id.ts';
import type { UserId } from '../../../src/events/ids.ts';
import type { Queryable } from '../../../src/projections/postgres/database.ts';
import type { Findings } from '../../../src/operations/verify/findings.ts';

/** A reference model of reports, built one event at a time. */
export type ReportModel = Map<ReportId, ModelReport>;

export interface ModelReport {
  readonly reporter: UserId;
  readonly userId: UserId;
  readonly postId: PostId | null;
  readonly reason: string;
  readonly place: string;
  readonly time: number;
  closedAt: number | null;
}

/** Applies one event. Returns a description of the problem if the event is impossible. */
export function applyReport(
  reports: ReportModel,
  reporter: UserId,
  event: ReportMade | ReportClosed,
  { place, time }: { readonly place: string; readonly time: number },
): string | undefined {
  if (event.type === 'ReportMade') {
    const { userId, postId = null, reason } = event;
    reports.set(event.reportId, { reporter, userId, postId, reason, place, time, closedAt: null });
    return undefined;
  }
  const report = reports.get(event.reportId);
  if (report === undefined) return 'closes a report that does not exist';
  report.closedAt = time;
  return undefined;
}

export async function compareReports(session: Queryable, reports: ReportModel, findings: Findings): Promise<void> {
  const unseen = new Set(reports.keys());
  const text = `select id, place, reported_at, reporter_id, user_id, post_id, reason, closed_at from ${live}.reports`;
  for (const row of await session.query<ReportColumns>({ text })) {
    const report = reports.get(row.id);
    if (report === undefined) findings.addFault('reports', `${row.id}: unexpected, the log has no such report`);
    else if (!isSame(report, row)) findings.addFault('reports', `${row.id}: differs from the log`);
    unseen.delete(row.id);
  }
  for (const id of unseen) findings.addFault('reports', `${id}: missing`);
  findings.markChecked('read models', { reports: reports.size });
}

interface ReportColumns {
  readonly id: ReportId;
  readonly place: string;
  readonly reported_at: string;
  readonly reporter_id: UserId;
  readonly user_id: UserId;
  readonly post_id: PostId | null;
  readonly reason: string;
  readonly closed_at: string | null;
}

function isSame({ reporter, userId, postId, reason, place, time, closedAt }: ModelReport, row: ReportColumns): boolean {
  const expected = [place, `${time}`, reporter, userId, postId, reason, closedAt === null ? null : `${closedAt}`];
  const found = [row.place, row.reported_at, row.reporter_id, row.user_id, row.post_id, row.reason, row.closed_at];
  return expected.every((value, index) => value === found[index]);
}

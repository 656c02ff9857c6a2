import { parseReportId } from '../../network/reports/events.ts';
import type { ReportId } from '../../network/reports/events.ts';
import { positionOf } from '../../events/position.ts';
import type { Node } from '../../node/node.ts';
import { findReport, listReports } from '../../network/for-operators.ts';
import type { ReportRow } from '../../network/for-operators.ts';
import { JobFailed } from '../control/protocol.ts';
import type { JobContext } from '../control/server.ts';
import { numberArgument, onlyArguments, switchArgument, textArgument } from './job-arguments.ts';
import { readSideOf } from './read-side-of.ts';
import { refused, sendAsOperator } from './send-as-operator.ts';
import { operatorPageMax } from './users-job.ts';
import { waitUntilReadable } from './wait-until-readable.ts';

type Given = Readonly<Record<string, unknown>>;

/** `deletedText`: what a reported post said that is gone by now. */
export type ListedReport = Omit<ReportRow, 'postPlace'> & { readonly deletedText: string | null };

export interface ReportPage {
  readonly reports: readonly ListedReport[];
  /** How many there are in all. */
  readonly open: number;
  readonly closed: number;
  /** Where the next page begins: after this one. Null on the last page. */
  readonly next: ReportId | null;
}

export async function listReportsJob(node: Node, given: Given, context: JobContext): Promise<ReportPage> {
  onlyArguments(given, ['onlyOpen', 'after', 'count']);
  const count = numberArgument(given, 'count', 20, 1, operatorPageMax);
  const onlyOpen = switchArgument(given, 'onlyOpen');
  const { database } = readSideOf(node);
  await waitUntilReadable(node, context);
  const after = given['after'] === undefined ? null : (await reportOf(node, given, 'after')).id;
  const { reports: found, open, closed } = await listReports(database, { onlyOpen, after, count: count + 1 });
  const reports: ListedReport[] = [];
  for (const { postPlace, ...report } of found.slice(0, count)) {
    const deletedText = postPlace === null || report.postText !== null ? null : await textAt(node, postPlace);
    reports.push({ ...report, deletedText });
  }
  return { reports, open, closed, next: found.length > count ? reports.at(-1)!.id : null };
}

/** What a post said when it was written. Null where a copy of the log has forgotten it. */
async function textAt({ log }: Node, place: string): Promise<string | null> {
  const position = positionOf(log.id, place);
  const event = (await log.commitAt(position))?.events[position.index];
  return event?.type === 'PostCreated' && event.text !== '' ? event.text : null;
}

/** `changed`: false when it was closed before, maybe by another operator. */
export async function closeReportJob(node: Node, given: Given, context: JobContext): Promise<{ id: ReportId; changed: boolean }> {
  onlyArguments(given, ['id']);
  await waitUntilReadable(node, context);
  const { id, reporterId, closedAt } = await reportOf(node, given, 'id');
  if (closedAt !== null) return { id, changed: false };
  const done = await sendAsOperator(node, reporterId, { type: 'CloseReport', reportId: id, byOperator: true });
  if ('rejection' in done) throw refused(done.rejection);
  await waitUntilReadable(node, context, done.position);
  return { id, changed: true };
}

async function reportOf(node: Node, given: Given, name: string): Promise<ReportRow> {
  const typed = textArgument(given, name) ?? '';
  const id = parseReportId(typed.trim().toLowerCase());
  const report = id && (await findReport(readSideOf(node).database, id));
  if (report !== undefined) return report;
  throw new JobFailed('REPORT_NOT_FOUND', `there is no report ${JSON.stringify(typed)}: "starling report list" shows their ids`);
}

import type { CommandLine } from '../../../identity/roles/caller.ts';
import { parseReportId, type ReportId } from '../../../model/values/report-id.ts';
import { toResult, type Result } from '../../../model/result.ts';
import { isErasedContent } from '../../evidence/posts.ts';
import { findReport, readReports, type ReportRow } from '../queries.ts';
import { decodeData, type Data } from '../../../model/values/data.ts';
import type { DomainEvent } from '../../../../events/event-types.ts';
import { findChannelName } from '../../../content/channels/former-name.ts';
import { readEventAt } from '../../../model/read-event.ts';

// The command line handles reports one by one. Moderators handle them as cases.

export interface ListReportsInput {
  readonly onlyOpen: boolean;
  /** The last report of the previous page. */
  readonly after: ReportId | null;
  readonly count: number;
}

export interface ListedReport extends Omit<ReportRow, 'place' | 'postPlace' | 'channelId'> {
  /** Set if a channel is reported, with its name at that time. */
  readonly channel?: { readonly id: string; readonly name: string };
  /** The reported text of a post that has been deleted since. */
  readonly deletedText: string | null;
  /** Set if the reported post or message has been erased. */
  readonly erased?: true;
  /** The reported version's data, if it has any. */
  readonly postData?: Data;
}

export interface ReportPage {
  readonly reports: readonly ListedReport[];
  readonly open: number;
  readonly closed: number;
  readonly next: ReportId | null;
}

export async function getReport(caller: CommandLine, id: string): Promise<ReportRow | undefined> {
  await caller.waitForLogTail();
  const reportId = parseReportId(id);
  return reportId && findReport(caller.services.database, reportId);
}

/** Shows the text of each post as it was when it was reported. */
export async function listReports(caller: CommandLine, input: ListReportsInput): Promise<ReportPage> {
  const { services } = caller;
  await caller.waitForLogTail();
  const { reports: rows, open, closed } = await readReports(services.database, { ...input, count: input.count + 1 });
  const reports: ListedReport[] = [];
  for (const { place, postPlace, channelId, ...row } of rows.slice(0, input.count)) {
    const event = postPlace === null ? undefined : await readEventAt(services, postPlace);
    const [text, postData] = [textOf(event), dataOf(event)];
    const channel = channelId && { id: channelId, name: await findChannelName(services, channelId, place) };
    const report = {
      ...row,
      ...(channel && { channel }),
      ...(postData && { postData }),
      ...(event && isErasedContent(event) && { erased: true as const }),
    };
    reports.push(report.postText === null ? { ...report, deletedText: text } : { ...report, postText: text ?? '', deletedText: null });
  }
  return { reports, open, closed, next: rows.length > reports.length ? reports.at(-1)!.id : null };
}

export async function closeReport(
  caller: CommandLine,
  { id, reporterId, closedAt, channelId }: ReportRow,
): Promise<Result<{ readonly changed: boolean }>> {
  if (closedAt !== null) return { ok: true, changed: false };
  const command = { type: 'CloseReport', reportId: id, ...(channelId && { ofChannel: true as const }), byOperator: true } as const;
  return toResult(await caller.send(reporterId, command), 'id', { changed: true });
}

function textOf(event: DomainEvent | undefined): string | null {
  const hasText = event?.type === 'PostCreated' || event?.type === 'PostEdited' || event?.type === 'MessageSent';
  return hasText && event.text !== '' ? event.text : null;
}

function dataOf(event: DomainEvent | undefined): Data | null {
  return event?.type === 'PostCreated' || event?.type === 'PostEdited' ? decodeData(event.details?.data) : null;
}

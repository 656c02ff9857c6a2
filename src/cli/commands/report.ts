import { parseReportId } from '../../network/model/report-id.ts';
import { positionOf } from '../../events/position.ts';
import { findReport, listReports } from '../../network/moderation/reports/queries.ts';
import type { ReportRow } from '../../network/moderation/reports/queries.ts';
import type { Node } from '../../node/node.ts';
import { answer, jsonOption, moderated, systemSettings } from '../command.ts';
import type { CommandGroup, CommandModule } from '../command.ts';
import { sendAsOperator, waitUntilReadable } from '../control/as-operator.ts';
import { aNumber, aSwitch, aText, job, optional, readSideOf } from '../control/job.ts';
import { JobFailed } from '../control/protocol.ts';
import { counted } from '../terminal/counted.ts';
import { jsonDocument, minuteOf, onOneLine } from '../terminal/users-text.ts';
import { wholeNumber } from '../terminal/whole-number.ts';

/** Reports that one call shows. */
const countDefault = 20;
const countMax = 10_000;

/** `deletedText`: what a reported post said that is gone by now. */
type ListedReport = Omit<ReportRow, 'postPlace'> & { readonly deletedText: string | null };

const list: CommandModule = {
  spec: {
    ...systemSettings,
    name: 'report list',
    summary: 'List what users have reported: open reports first, and the newest first.',
    options: {
      open: { says: 'without those that are closed' },
      count: { placeholder: 'NUMBER', says: `how many, up to ${countMax} (default ${countDefault})` },
      after: { placeholder: 'ID', says: 'go on after this one, the last of the page before' },
      ...jsonOption,
    },
  },
  async run(given, context) {
    const count = wholeNumber(given, 'count', countDefault, 1, countMax);
    const wanted = { count, onlyOpen: given.switches.has('open'), after: given.text['after'] };
    const page = await context.doJob(listReportsJob, wanted, await moderated(given));
    const { terminal } = context;
    if (given.switches.has('json')) {
      terminal.print(jsonDocument({ ...page, reports: page.reports.map(forPrograms) }));
      return 0;
    }
    for (const report of page.reports) for (const line of describe(report)) terminal.print(line);
    terminal.say(`${page.open} open, ${page.closed} closed${page.next === null ? '' : `; go on with --after ${page.next}`}`);
    return 0;
  },
};

const filter = { onlyOpen: aSwitch, after: optional(aText), count: aNumber(countDefault, 1, countMax) };
export const listReportsJob = job('list-reports', filter, async (node, { onlyOpen, after: typed, count }, context) => {
  const { database } = readSideOf(node);
  await waitUntilReadable(node, context);
  const after = typed === undefined ? null : (await reportOf(node, typed)).id;
  const { reports: found, open, closed } = await listReports(database, { onlyOpen, after, count: count + 1 });
  const reports: ListedReport[] = [];
  for (const { postPlace, ...report } of found.slice(0, count)) {
    const reported = postPlace === null ? null : await textAt(node, postPlace);
    const deletedText = report.postText === null ? reported : null;
    if (report.postText !== null) report.postText = reported ?? '';
    reports.push({ ...report, deletedText });
  }
  return { reports, open, closed, next: found.length > count ? reports.at(-1)!.id : null };
});

const close: CommandModule = {
  spec: {
    ...systemSettings,
    name: 'report close',
    summary: 'Close a report that needs nothing more. Closing it again changes nothing.',
    positionals: [{ name: 'ID', says: 'of the report, as "starling report list" shows it' }],
    options: jsonOption,
  },
  async run(given, context) {
    const result = await context.doJob(closeReportJob, { id: given.positionals[0] }, await moderated(given));
    return answer(given, context, result, result.changed ? 'The report is closed.' : 'The report was closed before.');
  },
};

export const closeReportJob = job('close-report', { id: aText }, async (node, { id: typed }, context) => {
  await waitUntilReadable(node, context);
  const { id, reporterId, closedAt } = await reportOf(node, typed);
  if (closedAt === null) await sendAsOperator(node, reporterId, { type: 'CloseReport', reportId: id, byOperator: true }, context);
  return { id, changed: closedAt === null };
});

export const group: CommandGroup = {
  name: 'report',
  summary: 'See and close what users have reported.',
  actions: { list, close },
};

async function reportOf(node: Node, typed: string): Promise<ReportRow> {
  const id = parseReportId(typed.trim().toLowerCase());
  const report = id && (await findReport(readSideOf(node).database, id));
  if (report !== undefined) return report;
  throw new JobFailed('REPORT_NOT_FOUND', `there is no report ${JSON.stringify(typed)}: "starling report list" shows their ids`);
}

/** What a post said when it was reported. Null where a copy of the log has forgotten it. */
async function textAt({ log }: Node, place: string): Promise<string | null> {
  const position = positionOf(log.id, place);
  const event = (await log.commitAt(position))?.events[position.index];
  return (event?.type === 'PostCreated' || event?.type === 'PostEdited' || event?.type === 'MessageSent') && event.text !== ''
    ? event.text
    : null;
}

function forPrograms(report: ListedReport) {
  const { reportedAt, closedAt } = report;
  return {
    ...report,
    reportedAt: new Date(reportedAt).toISOString(),
    closedAt: closedAt === null ? null : new Date(closedAt).toISOString(),
  };
}

function describe(report: ListedReport): string[] {
  const { id, reportedAt, closedAt, reporter, user, userDeleted, postId, postText, deletedText } = report;
  const who = `${user ?? 'a user who is gone'}${userDeleted ? ', who has left' : ''}`;
  const kind = report.isMessage ? 'message' : 'post';
  const what = postId === null ? who : `a ${kind} of ${who}`;
  const text = postText === null ? `(deleted) ${onOneLine(deletedText ?? '')}`.trim() : onOneLine(postText).trim() || '(none)';
  const post = postId === null ? [] : [`  ${kind.padEnd(8)} ${postId}`, `  text     ${text}`];
  return [
    `${id}  ${closedAt === null ? 'open' : `closed ${minuteOf(closedAt)} UTC`}`,
    `  ${minuteOf(reportedAt)} UTC: ${reporter ?? 'a user who is gone'} reports ${what}`,
    `  reason   ${onOneLine(report.reason)}`,
    ...post,
    ...describePictures(report),
    '',
  ];
}

/** A node of an earlier version tells of none. */
function describePictures({ postText, isMessage, postPictures = [] }: Partial<ListedReport>): string[] {
  if (postPictures.length === 0) return [];
  const count = counted(postPictures.length, 'picture');
  if (postText === null) return [`  had      ${count}`];
  if (isMessage) return [`  has      ${count}, shown at /moderation`];
  return [`  has      ${count}`, ...postPictures.map((id) => `           /media/${id}/original`)];
}

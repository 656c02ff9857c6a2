import type { ListedReport } from '../../network/moderation/reports/service/review.ts';
import { answer, jsonOption, moderated, systemSettings } from '../command.ts';
import type { CommandGroup, CommandModule } from '../command.ts';
import { counted } from '../../text/counted.ts';
import { jsonDocument, onOneLine } from '../../text/control-characters.ts';
import { minuteOf } from '../../text/minute.ts';
import { wholeNumber } from '../terminal/whole-number.ts';
import { countDefault, countMax, listReportsJob, closeReportJob } from '../../operations/admin/moderation.ts';

const list: CommandModule = {
  spec: {
    ...systemSettings,
    name: 'report list',
    summary: 'List what users have reported: open reports first, and the newest first.',
    options: {
      open: { description: 'without those that are closed' },
      count: { placeholder: 'NUMBER', description: `how many, up to ${countMax} (default ${countDefault})` },
      after: { placeholder: 'ID', description: 'go on after this one, the last of the page before' },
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

const close: CommandModule = {
  spec: {
    ...systemSettings,
    name: 'report close',
    summary: 'Close a report that needs nothing more. Closing it again changes nothing.',
    positionals: [{ name: 'ID', description: 'of the report, as "starling report list" shows it' }],
    options: jsonOption,
  },
  async run(given, context) {
    const result = await context.doJob(closeReportJob, { id: given.positionals[0] }, await moderated(given));
    return answer(given, context, result, result.changed ? 'The report is closed.' : 'The report was closed before.');
  },
};

export const group: CommandGroup = {
  name: 'report',
  summary: 'See and close what users have reported.',
  actions: { list, close },
};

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

/** A node of an earlier version sends no pictures. */
function describePictures({ postText, isMessage, postPictures = [] }: Partial<ListedReport>): string[] {
  if (postPictures.length === 0) return [];
  const count = counted(postPictures.length, 'picture');
  if (postText === null) return [`  had      ${count}`];
  if (isMessage) return [`  has      ${count}, shown at /moderation`];
  return [`  has      ${count}`, ...postPictures.map((id) => `           /media/${id}/original`)];
}

import type { ListedReport } from '../../network/moderation/reports/service/review.ts';
import { printResult, jsonOption, adminOperationTarget, systemSettings, type CommandGroup, type CommandModule } from '../command.ts';
import { counted } from '../../text/counted.ts';
import { jsonDocument, sanitizeLine } from '../../text/control-characters.ts';
import { formatMinute } from '../../text/minute.ts';
import { wholeNumber } from '../terminal/whole-number.ts';
import { defaultPageSize, pageSizeMax, listReportsOperation, closeReportOperation } from '../../operations/admin/moderation.ts';

const list: CommandModule = {
  spec: {
    ...systemSettings,
    name: 'report list',
    summary: 'List reports, newest first. Open reports come before closed ones.',
    options: {
      open: { description: 'list only open reports' },
      count: { placeholder: 'NUMBER', description: `number of reports to list, up to ${pageSizeMax} (default ${defaultPageSize})` },
      after: { placeholder: 'ID', description: 'start after this report, to get the next page' },
      ...jsonOption,
    },
  },
  async run(args, context) {
    const count = wholeNumber(args, 'count', defaultPageSize, 1, pageSizeMax);
    const request = { count, onlyOpen: args.switches.has('open'), after: args.text['after'] };
    const page = await context.doOperation(listReportsOperation, request, await adminOperationTarget(args));
    const { terminal } = context;
    if (args.switches.has('json')) {
      terminal.print(jsonDocument({ ...page, reports: page.reports.map(toJson) }));
      return 0;
    }
    for (const report of page.reports) for (const line of describe(report)) terminal.print(line);
    terminal.notice(`${page.open} open, ${page.closed} closed${page.next === null ? '' : `; next page: --after ${page.next}`}`);
    return 0;
  },
};

const close: CommandModule = {
  spec: {
    ...systemSettings,
    name: 'report close',
    summary: 'Close a report without taking any action. Closing it again has no effect.',
    positionals: [{ name: 'ID', description: 'the report id, as shown by "starling report list"' }],
    options: jsonOption,
  },
  async run(args, context) {
    const result = await context.doOperation(closeReportOperation, { id: args.positionals[0] }, await adminOperationTarget(args));
    return printResult(args, context, result, result.changed ? 'Closed the report.' : 'The report was already closed.');
  },
};

export const group: CommandGroup = {
  name: 'report',
  summary: 'List and close reports.',
  actions: { list, close },
};

function toJson(report: ListedReport) {
  const { reportedAt, closedAt } = report;
  return {
    ...report,
    reportedAt: new Date(reportedAt).toISOString(),
    closedAt: closedAt === null ? null : new Date(closedAt).toISOString(),
  };
}

function describe(report: ListedReport): string[] {
  const { id, reportedAt, closedAt, reporter, user, userDeleted, postId, postText, deletedText, channel } = report;
  const account = `${user ?? 'a deleted user'}${userDeleted ? ' (account deleted)' : ''}`;
  const kind = report.isMessage ? 'message' : 'post';
  const whole = channel ? `the channel "${sanitizeLine(channel.name)}" (${channel.id})` : account;
  const subject = postId === null ? whole : `a ${kind} by ${account}`;
  const text =
    postText === null
      ? `(${report.erased ? 'erased' : 'deleted'}) ${sanitizeLine(deletedText ?? '')}`.trim()
      : sanitizeLine(postText).trim() || '(none)';
  const post = postId === null ? [] : [`  ${kind.padEnd(8)} ${postId}`, `  text     ${text}`];
  return [
    `${id}  ${closedAt === null ? 'open' : `closed ${formatMinute(closedAt)} UTC`}`,
    `  ${formatMinute(reportedAt)} UTC: ${reporter ?? 'a deleted user'} reported ${subject}`,
    `  reason   ${sanitizeLine(report.reason)}`,
    ...post,
    ...(report.postData ? [`  data     ${sanitizeLine(JSON.stringify(report.postData))}`] : []),
    ...describeImages(report),
    '',
  ];
}

function describeImages({ postText, isMessage, postPictures }: ListedReport): string[] {
  if (postPictures.length === 0) return [];
  const count = counted(postPictures.length, 'image');
  if (postText === null) return [`  had      ${count}`];
  if (isMessage) return [`  has      ${count}, shown at /moderation`];
  return [`  has      ${count}`, ...postPictures.map((id) => `           /media/${id}/original`)];
}

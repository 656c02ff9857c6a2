import { deleteAnyPost } from '../../network/moderation/administration/service/posts.ts';
import type { CommandLine } from '../../network/identity/roles/caller.ts';
import type { ReportRow } from '../../network/moderation/reports/queries.ts';
import { closeReport, getReport, listReports } from '../../network/moderation/reports/service/review.ts';
import { asOperator, toOperationError } from './as-operator.ts';
import { integerArg, booleanArg, textArg, defineOperation, optional } from '../runtime/operation.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';

export const defaultPageSize = 20;
export const pageSizeMax = 10_000;

const filter = { onlyOpen: booleanArg, after: optional(textArg), count: integerArg(defaultPageSize, 1, pageSizeMax) };
export const listReportsOperation = defineOperation('list-reports', filter, async (node, { onlyOpen, after: rawId, count }, context) => {
  const caller = asOperator(node, context);
  const after = rawId === undefined ? null : (await requireReport(caller, rawId)).id;
  return listReports(caller, { onlyOpen, after, count });
});

export const closeReportOperation = defineOperation('close-report', { id: textArg }, async (node, { id: rawId }, context) => {
  const caller = asOperator(node, context);
  const report = await requireReport(caller, rawId);
  const result = await closeReport(caller, report);
  if (!result.ok) throw toOperationError(result);
  return { id: report.id, changed: result.changed };
});

async function requireReport(caller: CommandLine, rawId: string): Promise<ReportRow> {
  const report = await getReport(caller, rawId.trim().toLowerCase());
  if (report !== undefined) return report;
  throw new OperationFailed('REPORT_NOT_FOUND', `there is no report ${JSON.stringify(rawId)}: "starling report list" shows their ids`);
}

export const deletePostOperation = defineOperation('delete-post', { id: textArg }, async (node, { id }, context) => {
  const result = await deleteAnyPost(asOperator(node, context), id.trim().toLowerCase());
  if (result.ok) return { id: result.postId, author: result.author };
  throw toOperationError(result, { 'post-not-found': `there is no post ${JSON.stringify(id)}: it may already have been deleted` });
});

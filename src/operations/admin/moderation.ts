import { deleteAnyPost } from '../../network/moderation/administration/service/posts.ts';
import type { CommandLine } from '../../network/identity/roles/caller.ts';
import type { ReportRow } from '../../network/moderation/reports/queries.ts';
import { closeReport, getReport, listReports } from '../../network/moderation/reports/service/review.ts';
import { asOperator, jobFailureOf } from './as-operator.ts';
import { aNumber, aSwitch, aText, job, optional } from '../jobs/job.ts';
import { JobFailed } from '../jobs/job-failed.ts';

/** Reports that one call shows. */
export const countDefault = 20;
export const countMax = 10_000;

const filter = { onlyOpen: aSwitch, after: optional(aText), count: aNumber(countDefault, 1, countMax) };
export const listReportsJob = job('list-reports', filter, async (node, { onlyOpen, after: typed, count }, context) => {
  const caller = asOperator(node, context);
  const after = typed === undefined ? null : (await reportOf(caller, typed)).id;
  return listReports(caller, { onlyOpen, after, count });
});

export const closeReportJob = job('close-report', { id: aText }, async (node, { id: typed }, context) => {
  const caller = asOperator(node, context);
  const report = await reportOf(caller, typed);
  const result = await closeReport(caller, report);
  if (!result.ok) throw jobFailureOf(result);
  return { id: report.id, changed: result.changed };
});

async function reportOf(caller: CommandLine, typed: string): Promise<ReportRow> {
  const report = await getReport(caller, typed.trim().toLowerCase());
  if (report !== undefined) return report;
  throw new JobFailed('REPORT_NOT_FOUND', `there is no report ${JSON.stringify(typed)}: "starling report list" shows their ids`);
}

export const deletePostJob = job('delete-post', { id: aText }, async (node, { id }, context) => {
  const result = await deleteAnyPost(asOperator(node, context), id.trim().toLowerCase());
  if (result.ok) return { id: result.postId, author: result.author };
  throw jobFailureOf(result, { 'post-not-found': `there is no post ${JSON.stringify(id)}: is it deleted already?` });
});

import type { Handle } from '../../../../platform/handle.ts';
import type { UserId } from '../../../../events/ids.ts';
import { findRole, type Role } from '../../../identity/roles/roles.ts';
import type { Context } from '../../../model/context.ts';
import { parsePostId } from '../../../model/values/post-id.ts';
import { findAccount, findAccountByHandle, type ModeratedAccount } from '../../decisions/accounts.ts';
import type { Case } from '../../decisions/case.ts';
import type { DecisionId } from '../../decisions/events.ts';
import { findEvidence, findRelated, readAncestors, type Evidence } from '../../evidence/posts.ts';
import { readReportedProfiles, type ReportedProfile } from '../../evidence/profiles.ts';
import { findCaseEvidence } from '../../evidence/service.ts';
import type { RecordEntry } from '../../record/entry.ts';
import { findDecision, findLastDecision, readAppealsBy, readHistory, readNotices } from '../../record/queries.ts';
import { readOpenReports, readOtherReports, type Report } from '../../reports/open-reports.ts';
import { findAppealRejection, hasSuspensionAuthority } from '../authority.ts';
import { isKnownToStaff, recordCaseView } from '../queries.ts';
import { requireCurrentModerator, requireReviewer } from './access.ts';

export interface CaseInput {
  readonly handle: string;
  readonly postId?: string | null;
}

/**
 * A case needs no report. If the viewer may not read the post, this returns the case of its author, unless that would reveal who writes in a
 * private channel.
 */
export async function getCase(context: Context, input: CaseInput): Promise<Case | undefined> {
  return findCase(context, await requireReviewer(context), input);
}

/** Announces that the viewer has the case open, and returns the other moderators who do. */
export async function viewCase(context: Context, input: CaseInput): Promise<Handle[]> {
  const viewerId = await requireCurrentModerator(context);
  const found = await findCase(context, viewerId, input);
  return found ? recordCaseView(context.services.database, viewerId, found) : [];
}

export async function getCaseAccount(context: Context, { userId }: Case): Promise<ModeratedAccount> {
  await requireReviewer(context);
  // Even a deleted account keeps its row.
  return (await findAccount(context.services.database, userId))!;
}

export async function listOpenReports(context: Context, subject: Case): Promise<Report[]> {
  await requireReviewer(context);
  return readOpenReports(context.services.database, subject);
}

export async function listOtherReports(context: Context, subject: Case): Promise<Report[]> {
  await requireReviewer(context);
  return readOtherReports(context.services.database, subject);
}

export async function listCaseAppeals(context: Context, { userId }: Case): Promise<RecordEntry[]> {
  await requireReviewer(context);
  return readAppealsBy(context.services.database, userId);
}

export async function getCasePost(context: Context, subject: Case): Promise<Evidence | undefined> {
  await requireReviewer(context);
  // The ancestors and the quote need it too.
  return context.loaders.once(`evidence ${subject.userId} ${subject.postId}`, () => findCaseEvidence(context, subject));
}

export async function listCaseAncestors(context: Context, subject: Case): Promise<Evidence[]> {
  const post = await getCasePost(context, subject);
  return post ? readAncestors(context.services, post) : [];
}

export async function getCaseQuote(context: Context, subject: Case): Promise<Evidence | undefined> {
  const post = await getCasePost(context, subject);
  return post && findRelated(context.services, post, post.quotedId);
}

export async function listCaseProfiles(context: Context, { userId, postId }: Case, count?: number): Promise<ReportedProfile[]> {
  await requireReviewer(context);
  return postId ? [] : readReportedProfiles(context.services, userId, count);
}

export async function getAppealedDecision(context: Context, { userId, decisionId }: RecordEntry): Promise<RecordEntry> {
  await requireReviewer(context);
  return (await findDecision(context.services.database, userId, decisionId!))!;
}

export async function canDecideAppeal(context: Context, { userId, decisionId }: RecordEntry): Promise<boolean> {
  const viewerId = await requireReviewer(context);
  return (await findAppealRejection(context.services, viewerId, userId, decisionId!)) === undefined;
}

export async function canChangeSuspension(context: Context, userId: UserId): Promise<boolean> {
  const viewerId = await requireReviewer(context);
  return hasSuspensionAuthority(context.services, viewerId, userId);
}

export async function getAccountRole(context: Context, userId: UserId): Promise<Role | null> {
  await requireReviewer(context);
  return findRole(context.services, userId);
}

export async function getLastDecisionId(context: Context, userId: UserId): Promise<DecisionId | null> {
  const viewerId = await requireReviewer(context);
  return userId === viewerId ? null : ((await findLastDecision(context.services.database, userId))?.decisionId ?? null);
}

/** Moderators see no more of their own history than any other user does. */
export async function listAccountHistory(context: Context, userId: UserId): Promise<RecordEntry[]> {
  const viewerId = await requireReviewer(context);
  const { database } = context.services;
  return userId === viewerId ? readNotices(database, userId, { includeChannels: false }) : readHistory(database, userId);
}

async function findCase(context: Context, viewerId: UserId, input: CaseInput): Promise<Case | undefined> {
  const account = await findAccountByHandle(context.services, input.handle);
  if (account === undefined || account.id === viewerId) return undefined;
  const accountCase = { userId: account.id, postId: null };
  if (input.postId == null) return accountCase;
  const postId = parsePostId(input.postId);
  const post = postId && (await findEvidence(context.services, postId));
  if (post?.authorId !== account.id) return undefined;
  const postCase = { userId: account.id, postId: post.postId };
  if (await findCaseEvidence(context, postCase)) return postCase;
  const isAuthorSecret = post.channel && !post.channel.open && !(await isKnownToStaff(context.services.database, postCase));
  return isAuthorSecret ? undefined : accountCase;
}

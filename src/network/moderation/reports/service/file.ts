import { sendCommand, viewerOf } from '../../../../gateway/context.ts';
import { badUserInput } from '../../../../gateway/errors.ts';
import { limits } from '../../../../config/limits.ts';
import { hasMoreGraphemes, isVisible } from '../../../../text/visible-text.ts';
import { allowAttempt } from '../../../identity/accounts/check-password.ts';
import { findPost, readHandle } from '../../../model/lookups.ts';
import { findActiveOrSuspended } from '../../../graph/blocks/suspended.ts';
import type { Context } from '../../../model/context.ts';
import { asReported, parseMessageId } from '../../../messaging/direct-messages/events.ts';
import { findSentMessage } from '../../../messaging/direct-messages/queries/messages.ts';
import { readOpenReports } from '../open-reports.ts';
import { findEvidence } from '../../evidence/posts.ts';
import { notifyStaff } from '../../decisions/notify.ts';
import { checkStorable } from '../../../model/storable.ts';
import { payloadOf, refused } from '../../../model/payloads.ts';
import type { Payload } from '../../../model/graphql/payload.ts';
import { parsePostId } from '../../../model/post-id.ts';
import type { MakeReport } from '../commands.ts';
import { newReportId } from '../../../model/report-id.ts';
import { reportEvents } from '../events.ts';
import { findPastAccess } from '../past-access.ts';

/** With the handle of its `author`, a post can be reported even if the reporter can no longer see it. */
export type ReportTarget =
  | { readonly handle: string }
  | { readonly messageId: string }
  | { readonly postId: string; readonly author: string | null };

type Subject = Pick<MakeReport, 'userId' | 'postId' | 'versions'>;

/** Files a report by the viewer. `reason` must come from `parseReason`. @throws RATE_LIMITED */
export async function fileReport(context: Context, target: ReportTarget, reason: string, commandId?: string | null): Promise<Payload> {
  const viewerId = viewerOf(context);
  const { services } = context;
  // Failed attempts count too, because checking past access reads from the event log.
  allowAttempt(await services.attempts.report(viewerId));
  const subject = await findSubject(target, context);
  if ('userErrors' in subject) return subject;
  const reportId = newReportId(services.clock, services.random);
  const [earlier] = await readOpenReports(services.database, { postId: null, ...subject }, 1);
  const result = await sendCommand(context, { type: 'MakeReport', reportId, ...subject, reason }, commandId);
  // All reports about one post form one case, so only the first notifies the staff.
  if (result.accepted && !result.repeated && !earlier) await notifyStaff(services, 'A report is waiting.', [viewerId, subject.userId]);
  return payloadOf(result, 'commandId');
}

/** Validates what the reporter typed. A `category` is prepended and does not count as characters. @throws BAD_USER_INPUT */
export function parseReason(text: string, category = ''): string {
  const { reportReasonGraphemesMax: graphemesMax, reportReasonBytesMax: bytesMax } = limits;
  const comment = text.trim();
  const reason = [category, comment].filter((part) => part !== '').join(': ');
  checkStorable(reason, 'reason');
  if (Buffer.byteLength(reason) <= bytesMax && !hasMoreGraphemes(comment, graphemesMax) && isVisible(reason)) return reason;
  throw badUserInput(`The reason of a report has 1 to ${graphemesMax} characters, and at most ${bytesMax} bytes.`);
}

async function findSubject(target: ReportTarget, context: Context): Promise<Subject | Payload> {
  if ('handle' in target) {
    const userId = await findActiveOrSuspended(target.handle, context);
    return userId ? { userId } : refused('user-not-found', 'input', 'handle');
  }
  if ('messageId' in target) {
    const id = parseMessageId(target.messageId);
    const userId = id && (await findSentMessage(context.services.database, viewerOf(context), id))?.sender;
    return id && userId ? { userId, postId: asReported(id) } : refused('message-not-found', 'input', 'messageId');
  }
  return (await findPostSubject(target.postId, target.author, context)) ?? refused('post-not-found', 'input', 'postId');
}

async function findPostSubject(id: string, author: string | null, context: Context): Promise<Subject | undefined> {
  const visible = await findPost(id, context);
  if (visible) {
    const subject = { userId: visible.author.id, postId: visible.id };
    return (visible.closed && visible.edited && (await withReadableVersions(subject, context))) ?? subject;
  }
  const postId = parsePostId(id);
  const post = postId && author && (await findEvidence(context.services, postId));
  if (!post || post.isMessage || post.handle !== readHandle(author)) return undefined;
  const subject = { userId: post.authorId, postId };
  return post.closed ? withReadableVersions(subject, context) : subject;
}

/** For a followers-only post. Undefined if the viewer never had access to it. */
async function withReadableVersions(subject: Required<Omit<Subject, 'versions'>>, context: Context): Promise<Subject | undefined> {
  const { services, loaders } = context;
  const reader = await loaders.users.load(viewerOf(context));
  if (reader === null) return undefined;
  const query = { postId: subject.postId, authorId: subject.userId, readerId: reader.id, readerHandle: reader.handle };
  const access = await findPastAccess(services.evidenceLog, query);
  if (access === undefined) return undefined;
  if (access.coversAllVersions) return subject;
  // During a rolling upgrade, older nodes cannot store the versions. Reporting the post would reveal all of them, so the account is reported.
  const canStoreVersions = services.cluster.understands?.(reportEvents.ReportMade.generation) ?? true;
  return canStoreVersions ? { ...subject, versions: access.versions } : { userId: subject.userId };
}

import { limits } from '../../../../config/limits.ts';
import type { Position } from '../../../../events/position.ts';
import { sendCommand } from '../../../../gateway/send-command.ts';
import { viewerOf } from '../../../../gateway/context.ts';
import { badUserInput } from '../../../../gateway/errors.ts';
import { hasMoreGraphemes, isVisible } from '../../../../text/visible-text.ts';
import { enforceAttemptLimit } from '../../../identity/accounts/check-password.ts';
import type { Context } from '../../../model/context.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import { newReportId } from '../../../model/values/report-id.ts';
import { toResult, type IdempotentInput, type Result } from '../../../model/result.ts';
import { checkStorable } from '../../../model/values/storable.ts';
import { notifyStaff } from '../../decisions/notify.ts';
import { readOpenReports } from '../open-reports.ts';
import { findSubject, type ReportTarget } from '../subject.ts';
import { lengthMessage } from '../../../model/values/length-message.ts';
import { isSiteFederating } from '../../../instance/members-only/federating.ts';
import { findConcerned } from '../../channel-cases/concerned.ts';

/** Needs exactly one of `postId`, `messageId`, `channelId` and `handle`. */
export interface ReportInput extends IdempotentInput {
  readonly postId?: string | null;
  /** The handle of the post's author. Needed to report a post that the viewer can no longer see. */
  readonly author?: string | null;
  readonly messageId?: string | null;
  readonly channelId?: string | null;
  readonly handle?: string | null;
  readonly reason: string;
  /** Also sends the report to the server of a remote user. */
  readonly forward?: boolean | null | undefined;
}

/** A post by its id, or the post or message that was written at a position in the log. */
export type ReportedItem = PostId | Position;

export interface ReportItemsInput extends Pick<ReportInput, 'forward'> {
  readonly handle: string;
  readonly items: readonly ReportedItem[];
  readonly category: string;
  readonly comment: string;
}

/**
 * @throws BAD_USER_INPUT
 * @throws RATE_LIMITED
 */
export async function fileReport(context: Context, input: ReportInput): Promise<Result> {
  viewerOf(context);
  const reason = parseReason(input.reason);
  return submitReport(context, parseTarget(input), { ...input, reason });
}

/**
 * Files one report for each item, and skips those that the viewer never had access to. If none remains, it reports the account, so that the
 * complaint is not lost. The result has the position of the first report.
 * @throws BAD_USER_INPUT
 * @throws RATE_LIMITED
 */
export async function reportItems(
  context: Context,
  { handle, items, category, comment, forward }: ReportItemsInput,
): Promise<Result<{ readonly reported: readonly ReportedItem[] }>> {
  viewerOf(context);
  const reason = parseReason(comment, category);
  const reported: ReportedItem[] = [];
  let first: Result | undefined;
  for (const item of items) {
    const target = await findTarget(context, item, handle);
    const result = target && (await submitReport(context, target, { reason, forward }));
    if (!result?.ok) continue;
    first ??= result;
    reported.push(item);
  }
  first ??= await submitReport(context, { handle }, { reason, forward });
  return first.ok ? { ...first, reported } : first;
}

async function submitReport(context: Context, target: ReportTarget, { reason, forward, commandId }: ReportInput): Promise<Result> {
  const viewerId = viewerOf(context);
  const { services } = context;
  // Failed attempts count too, because checking past access reads from the event log.
  enforceAttemptLimit(await services.attempts.report(viewerId));
  const subject = await findSubject(target, context);
  if ('error' in subject) return subject;
  const reportId = newReportId(services.clock, services.random);
  const [earlier] = await readOpenReports(services.database, { postId: null, ...subject }, 1);
  const isForwarded = forward && isSiteFederating(services) && (await context.loaders.users.load(subject.userId))?.remote;
  const reply = await sendCommand(
    context,
    { type: 'MakeReport', reportId, ...subject, reason, ...(isForwarded && { forward }) },
    commandId,
  );
  // All reports about one post form one case, so only the first notifies the staff.
  if (reply.accepted && !reply.repeated && !earlier)
    await notifyStaff(services, 'reports.pending', [viewerId, ...(await findConcerned(services.database, subject.userId))]);
  return toResult(reply, 'commandId');
}

/**
 * Validates the reporter's comment. `category` is prepended, and counts toward the byte limit but not the character limit.
 * @throws BAD_USER_INPUT
 */
function parseReason(text: string, category = ''): string {
  const { reportReasonGraphemesMax: graphemesMax, reportReasonBytesMax: bytesMax } = limits;
  const comment = text.trim();
  const reason = [category, comment].filter((part) => part !== '').join(': ');
  checkStorable(reason, 'reason');
  if (Buffer.byteLength(reason) <= bytesMax && !hasMoreGraphemes(comment, graphemesMax) && isVisible(reason)) return reason;
  throw badUserInput(lengthMessage('error.reportReasonInvalid', { max: graphemesMax, bytes: bytesMax }, reason));
}

/** @throws BAD_USER_INPUT unless the input names exactly one target. */
function parseTarget({ postId, messageId, channelId, author = null, handle }: ReportInput): ReportTarget {
  if (channelId != null) {
    if ((postId ?? messageId ?? handle) != null) throw badUserInput('To report a channel, specify only "channelId".');
    return { channelId };
  }
  if (messageId != null) {
    if ((postId ?? handle) != null)
      throw badUserInput('To report a direct message, specify only "messageId", without "postId" or "handle".');
    return { messageId };
  }
  if (postId != null && handle == null) return { postId, author };
  if (handle != null && postId == null) return { handle };
  throw badUserInput('Specify either "postId" to report a post or "handle" to report a user.');
}

async function findTarget({ services }: Context, item: ReportedItem, author: string): Promise<ReportTarget | undefined> {
  if (typeof item === 'string') return { postId: item, author };
  const event = (await services.evidenceLog.commitAt(item))?.events[item.index];
  if (event?.type === 'MessageSent') return { messageId: event.messageId };
  return event?.type === 'PostCreated' || event?.type === 'PostReposted' ? { postId: event.postId, author } : undefined;
}

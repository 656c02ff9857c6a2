import { parsePostId } from '../posts/events.ts';
import type { PostId } from '../posts/events.ts';
import type { UserId } from '../../events/ids.ts';
import { newReportId } from './events.ts';
import { limits } from '../../limits.ts';
import { hasMoreGraphemes, isVisible } from '../../visible-text.ts';
import type { Context } from '../context.ts';
import { badUserInput } from '../../gateway/errors.ts';
import { checkStorable, payloadOf, refused } from '../payloads.ts';
import { sendCommand, viewerOf } from '../../gateway/context.ts';
import type { Payload } from '../payloads.ts';
import { allowAttempt } from '../accounts/check-password.ts';
import { findOther, findPost, readHandle } from '../accounts/names.ts';
import { asReported, parseMessageId } from '../messages/events.ts';
import { findSender } from '../messages/messages.ts';
import { readOpenReports } from '../moderation/cases.ts';
import { wasMeantFor } from '../posts/closed-evidence.ts';
import { findEvidence } from '../moderation/evidence.ts';
import { tellStaff } from '../moderation/tell.ts';

interface ReportInput {
  readonly postId?: string | null;
  readonly messageId?: string | null;
  readonly author?: string | null;
  readonly handle?: string | null;
  readonly reason: string;
  readonly commandId?: string | null;
}

/** What users tell the moderators. */
export const reports = {
  Mutation: {
    async report(_: unknown, { input }: { input: ReportInput }, context: Context): Promise<Payload> {
      const viewerId = viewerOf(context);
      const { services } = context;
      const reason = parseReason(input.reason);
      const about = await findReported(input, context);
      if ('userErrors' in about) return about;
      allowAttempt(await services.attempts.report(viewerId));
      const reportId = newReportId(services.clock, services.random);
      const command = { type: 'MakeReport', reportId, ...about, reason } as const;
      const [earlier] = await readOpenReports(services.database, { postId: null, ...about }, 1);
      const result = await sendCommand(context, command, input.commandId);
      // Twelve reports of one post are one case, and one mail.
      if (result.accepted && !result.repeated && !earlier) await tellStaff(services, 'A report is waiting.', [viewerId, about.userId]);
      return payloadOf(result, 'commandId');
    },
  },
};

/** Who, or whose post, is reported; or why nobody is. @throws BAD_USER_INPUT unless the input names exactly one. */
async function findReported(
  { postId, messageId, author, handle }: ReportInput,
  context: Context,
): Promise<{ readonly userId: UserId; readonly postId?: PostId } | Payload> {
  if (typeof messageId === 'string') {
    if ((postId ?? handle) != null) throw badUserInput('A report of a message has "messageId" alone, without "postId" and "handle".');
    const id = parseMessageId(messageId);
    const userId = id && (await findSender(context.services.database, viewerOf(context), id));
    return id && userId ? { userId, postId: asReported(id) } : refused('message-not-found', 'input', 'messageId');
  }
  if (typeof postId === 'string' && typeof handle !== 'string') {
    const post = await findPost(postId, context);
    if (post !== undefined) return { userId: post.author.id, postId: post.id };
    const id = parsePostId(postId);
    const gone = id && author && (await findEvidence(context.services, id));
    return gone && !gone.isMessage && gone.handle === readHandle(author) && (await wasMeantFor(gone, context))
      ? { userId: gone.authorId, postId: id }
      : refused('post-not-found', 'input', 'postId');
  }
  if (typeof handle === 'string' && typeof postId !== 'string') {
    const userId = await findOther(handle, context);
    return userId === undefined ? refused('user-not-found', 'input', 'handle') : { userId };
  }
  throw badUserInput('A report is about either a post or a user: give "postId" or "handle".');
}

/** @throws BAD_USER_INPUT */
function parseReason(text: string): string {
  checkStorable(text, 'reason');
  const reason = text.trim();
  const isShort = Buffer.byteLength(reason) <= limits.reportReasonBytesMax && !hasMoreGraphemes(reason, limits.reportReasonGraphemesMax);
  if (isShort && isVisible(reason)) return reason;
  throw badUserInput(
    `The reason of a report has 1 to ${limits.reportReasonGraphemesMax} characters, and at most ${limits.reportReasonBytesMax} bytes.`,
  );
}

import { viewerOf } from '../../../gateway/context.ts';
import { badUserInput } from '../../../gateway/errors.ts';
import type { Context } from '../../model/context.ts';
import type { Payload } from '../../model/graphql/payload.ts';
import { fileReport, parseReason } from './service/file.ts';
import type { ReportTarget } from './service/file.ts';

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
      viewerOf(context);
      const reason = parseReason(input.reason);
      return fileReport(context, targetOf(input), reason, input.commandId);
    },
  },
};

/** @throws BAD_USER_INPUT unless the input names exactly one target. */
function targetOf({ postId, messageId, author = null, handle }: ReportInput): ReportTarget {
  if (messageId != null) {
    if ((postId ?? handle) != null) throw badUserInput('A report of a message has "messageId" alone, without "postId" and "handle".');
    return { messageId };
  }
  if (postId != null && handle == null) return { postId, author };
  if (handle != null && postId == null) return { handle };
  throw badUserInput('A report is about either a post or a user: give "postId" or "handle".');
}

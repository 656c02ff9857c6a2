import type { Draft } from '../../../../bin/extension.d.ts';
import { viewerOf } from '../../../gateway/context.ts';
import { apiError, hasCode, isApiError, retryAfterMs } from '../../../gateway/errors.ts';
import { serverMessage } from '../../../i18n/server-message.ts';
import type { PostDraft, PostRule } from '../../content/posts/rule.ts';
import type { Context } from '../../model/context.ts';
import { decodeData } from '../../model/values/data.ts';
import { callExtension, type Guard } from '../context/call.ts';
import { WrongUsage, describeValue } from '../context/failures.ts';
import { createReadContext, errorCodes } from '../context/read-context.ts';
import { ExtensionRequest } from '../context/request.ts';
import type { LoadedExtension } from '../module/load.ts';
import { audienceNameOf } from '../../content/posts/details.ts';
import { toDraftMedia } from './draft-media.ts';

/** The rule fails closed: a post that could not be checked is refused with an error that tells the client to retry. */
export function createBeforePost(extension: LoadedExtension): PostRule {
  return async (context, draft) => {
    const request = new ExtensionRequest(extension, context, 'mutation');
    try {
      return await callExtension(request, 'beforePost', async (guard) =>
        toMessage(await extension.beforePost?.(toPublicDraft(context, draft, guard), createReadContext(request, guard))),
      );
    } catch (error) {
      if (!isApiError(error)) throw error;
      if (errorCodes.some((code) => hasCode(error, code))) return error.message;
      // An error without an id, such as tables that are still being built, has not been logged yet.
      const errorId =
        (error.extensions['errorId'] as string | undefined) ?? request.logFailure('beforePost', error, 'the extension failed');
      throw apiError('OVERLOADED', serverMessage('error.postCheckFailed'), { retryAfterMs, errorId });
    }
  };
}

function toPublicDraft(context: Context, { id, inReplyTo, quotedId, text, details }: PostDraft, guard: Guard): Draft {
  return {
    id,
    userId: viewerOf(context),
    text,
    contentWarning: details.contentWarning ?? null,
    pollOptions: [...(details.poll?.options ?? [])],
    altTexts: details.media?.map(({ description }) => description ?? '') ?? [],
    media: details.media?.map((image) => toDraftMedia(context, image, guard)) ?? [],
    data: decodeData(details.data),
    visibility: audienceNameOf(details),
    channelId: details.channel?.id ?? null,
    topics: [...(details.topics ?? [])],
    inReplyTo,
    quotedPostId: quotedId,
  };
}

/** A boolean is an error, because `false` could mean either "not allowed" or "no objection". */
function toMessage(result: unknown): string | undefined {
  if (result === undefined || result === null) return undefined;
  if (typeof result === 'string' && result !== '') return result;
  throw new WrongUsage(`it returned ${describeValue(result)}; return a message to reject the post, or undefined to accept it`);
}

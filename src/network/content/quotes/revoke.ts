import { sendCommand, viewerOf } from '../../../gateway/context.ts';
import { limits } from '../../../config/limits.ts';
import { findPost } from '../../model/lookups.ts';
import { waitForLogTail } from '../../model/read-your-writes.ts';
import type { Context } from '../../model/context.ts';
import { payloadOf, refused } from '../../model/payloads.ts';
import type { Payload } from '../../model/graphql/payload.ts';
import { parsePostId } from '../../model/post-id.ts';
import type { PostId } from '../../model/post-id.ts';
import { findOwnQuotedPost, listHiddenQuotes } from './queries.ts';

/** Removes the viewer's post from the post `id` that quotes it, whether or not the viewer can see that post. */
export async function revokeQuote(context: Context, id: string, commandId?: string | null): Promise<Payload & { postId?: PostId }> {
  const viewerId = viewerOf(context);
  const [postId, visible] = [parsePostId(id), await findPost(id, context)];
  const quotedId = visible ? visible.quotedId : postId && (await findOwnQuotedPost(context.services.database, viewerId, postId));
  if (!postId || !quotedId) return refused(visible ? 'not-quoted' : 'post-not-found', 'input', 'id');
  const result = await sendCommand(context, { type: 'RevokeQuote', postId, quotedId }, commandId);
  return { ...payloadOf(result, 'id'), ...(result.accepted && { postId }) };
}

/** Removes the viewer's post `id` from all quoting posts that the viewer cannot see. The result does not reveal whether there were any. */
export async function revokeHiddenQuotes(context: Context, id: string): Promise<Payload> {
  const viewerId = viewerOf(context);
  await waitForLogTail(context.services);
  const post = await findPost(id, context);
  if (post?.author.id !== viewerId) return refused('post-not-found', 'id');
  const remaining = await listHiddenQuotes(context.services.database, viewerId, post.id);
  while (remaining.length > 0) {
    const batch = remaining.splice(0, limits.commandsTogetherMax);
    const results = await Promise.all(
      batch.map((postId) => sendCommand(context, { type: 'RevokeQuote', postId, quotedId: post.id }, null)),
    );
    for (const result of results) if (!result.accepted) return refused(result.rejection, 'id');
  }
  return { userErrors: [] };
}

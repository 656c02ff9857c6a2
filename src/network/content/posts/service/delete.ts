import { sendCommand } from '../../../../gateway/send-command.ts';
import { viewerOf } from '../../../../gateway/context.ts';
import type { Context } from '../../../model/context.ts';
import { parsePostId, type PostId } from '../../../model/values/post-id.ts';
import { loadOrWait } from '../../../model/read-your-writes.ts';
import { fail, toResult, type Result } from '../../../model/result.ts';
import type { PostActionInput } from '../input.ts';

/** Deletes one of the viewer's posts. Deleting it again succeeds and changes nothing. */
export async function deletePost(context: Context, { id, commandId }: PostActionInput): Promise<Result<{ readonly deletedId: PostId }>> {
  const viewerId = viewerOf(context);
  const postId = parsePostId(id);
  if (postId === undefined) return fail('post-not-found', 'id');
  const post = await loadOrWait(context, context.loaders.posts, postId);
  // Only the viewer's actor knows whether a missing post is one that the viewer has already deleted.
  const authorId = post?.author.id ?? viewerId;
  return toResult(await sendCommand(context, { type: 'DeletePost', postId, authorId }, commandId), 'id', { deletedId: postId });
}

import { viewerOf } from '../../../gateway/context.ts';
import { parsePostId } from '../../model/values/post-id.ts';
import type { Context } from '../../model/context.ts';
import { waitForLogTail } from '../../model/read-your-writes.ts';
import { fail, toResult } from '../../model/result.ts';
import type { PostActionInput } from '../posts/input.ts';
import type { PostResult } from '../posts/result.ts';
import { sendCommand } from '../../../gateway/send-command.ts';

/** Permanently removes the preview from one of the viewer's posts. This is not an edit: the post keeps its version. */
export async function removeLinkPreview(context: Context, { id, commandId }: PostActionInput): Promise<PostResult> {
  const viewerId = viewerOf(context);
  const postId = parsePostId(id);
  if (postId === undefined) return fail('post-not-found', 'id');
  await waitForLogTail(context.services);
  const post = await context.loaders.posts.clear(postId).load(postId);
  if (post && post.author.id !== viewerId) return fail('cannot-edit-others', 'id');
  const seen = { version: post?.edited?.count ?? 0, hasPreview: post?.linkPreview !== undefined };
  return toResult(await sendCommand(context, { type: 'RemoveLinkPreview', postId, ...seen }, commandId), 'id', { postId });
}

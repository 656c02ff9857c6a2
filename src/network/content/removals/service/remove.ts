import { findTarget, sendToAuthor } from './send.ts';
import type { Context } from '../../../model/context.ts';
import type { PostActionInput } from '../../posts/input.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import { type Result, fail } from '../../../model/result.ts';
import { checkManagedPost } from '../../channels/service/posts.ts';
import { removalNoticeGeneration } from '../events.ts';
import { findRemovals } from '../queries.ts';
import { isProduct } from '../../../../gateway/context.ts';
import { loadRemovedPost } from './read.ts';
import { managerOf } from '../../channels/service/send.ts';
import { parseModerationText } from '../../../model/values/moderation-text.ts';
import { setChannelRole } from '../../channels/service/roles.ts';
import { viewerIsOperator } from './access.ts';
import { serverKeyModerator } from '../../../model/values/server-key-moderator.ts';
import { requireScope } from '../../../identity/external-users/scopes.ts';

interface RemovalInput extends PostActionInput {
  readonly reason?: string | null | undefined;
  readonly ban?: boolean | null | undefined;
}

type DeletionResult = Result<{ readonly deletedId: PostId }>;

/**
 * Removes a post for a manager of its channel, or any post for a server key.
 * @throws UNAUTHENTICATED, BAD_USER_INPUT
 */
export async function removePost(context: Context, input: RemovalInput, { onlyInChannel = false } = {}): Promise<DeletionResult> {
  const reason = parseModerationText(input.reason, 'reason');
  const post = await findTarget(context, input.id);
  if (post === undefined) return fail('post-not-found', 'id');
  if (onlyInChannel || input.ban || !isProduct(context)) {
    const refusal = await checkManagedPost(context, post.channelId);
    if (refusal) return refusal;
  }
  const { id: postId, authorId, channelId } = post;
  const { by } = managerOf(context);
  // The ban is the only step that can still be refused, so it comes first.
  if (input.ban) {
    const banned = await setChannelRole(context, { id: channelId!, user: authorId, role: 'BANNED', commandId: input.commandId });
    if (!banned.ok) return banned;
  }
  const notifies = !channelId && context.services.cluster.understands(removalNoticeGeneration);
  const notice = { ...(channelId && { channelId }), ...(reason && { reason }), ...(notifies && { notifies }) };
  const command =
    by === authorId
      ? ({ type: 'RemoveChannelPost', postId, managerId: by } as const)
      : ({ type: 'RemovePost', postId, authority: by ? 'MANAGER' : 'SERVER', ...(by && { by }), ...notice } as const);
  const result = await sendToAuthor(context, post, { ...command, byOperator: true }, input);
  return result.ok ? { ...result, deletedId: postId } : result;
}

/**
 * Makes a removal final. Repeating it succeeds.
 * @throws UNAUTHENTICATED
 */
export async function deleteRemovedPost(context: Context, input: PostActionInput): Promise<DeletionResult> {
  const post = await findTarget(context, input.id);
  if (post === undefined) return fail('post-not-found', 'id');
  const isOwn = post.authorId === context.viewerId;
  if (!isOwn && !isProduct(context) && !viewerIsOperator(context))
    return fail((await loadRemovedPost(context, post.id)) ? 'not-the-author' : 'post-not-found', 'id');
  if (!isOwn) requireScope(context, 'MODERATION');
  const [removal] = isOwn ? [] : await findRemovals(context.services.database, [post.id], context.services.clock.now());
  if (removal?.removedBy === 'STAFF' && isProduct(context) && removal.removerId !== serverKeyModerator) return fail('post-not-found', 'id');
  // The record shows its posts to all staff, who may not read what a manager removed.
  const isRecorded = removal?.removedBy === 'STAFF';
  const result = await sendToAuthor(
    context,
    post,
    { type: 'PurgePost', postId: post.id, byOperator: true, ...(isRecorded && { isRecorded }) },
    input,
  );
  return result.ok ? { ...result, deletedId: post.id } : result;
}

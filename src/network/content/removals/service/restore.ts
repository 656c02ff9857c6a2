import { findTarget, sendToAuthor } from './send.ts';
import { type Removal, type PostOwners, findRemovals, hasExpired } from '../queries.ts';
import type { Context } from '../../../model/context.ts';
import { type Failure, type Result, fail } from '../../../model/result.ts';
import type { PostActionInput } from '../../posts/input.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import { checkManagedPost } from '../../channels/service/posts.ts';
import { findAuthorities } from './access.ts';
import { loadChannel } from '../../channels/service/access.ts';
import { serverKeyModerator } from '../../../model/values/server-key-moderator.ts';
import { mayRestore } from '../authority.ts';
import { requireScope } from '../../../identity/external-users/scopes.ts';

/**
 * Brings a removed post back. Restoring a live post succeeds and changes nothing.
 * @throws UNAUTHENTICATED
 */
export async function restorePost(context: Context, input: PostActionInput): Promise<Result<{ readonly postId: PostId }>> {
  const { database, clock } = context.services;
  const post = await findTarget(context, input.id);
  if (post === undefined) return fail('post-not-found', 'id');
  const { id: postId, channelId } = post;
  const [removal] = await findRemovals(database, [postId], clock.now());
  const held = await findAuthorities(context, removal ?? post);
  const authority = held.find((each) => removal && mayRestore(each, removal.removedBy)) ?? held[0];
  if (authority === undefined) return explainRefusal(context, post, removal);
  if (authority === 'STAFF') requireScope(context, 'MODERATION');
  if (channelId && (await loadChannel(context, channelId))?.status === 'DELETED') return fail('channel-not-found', 'id');
  if (removal && hasExpired(removal, clock.now())) return fail('post-not-restorable', 'id');
  const by = context.viewerId ?? (authority === 'STAFF' ? serverKeyModerator : undefined);
  const command = { type: 'RestorePost', postId, authority, ...(by && { by }), ...(channelId && { channelId }), byOperator: true } as const;
  const result = await sendToAuthor(context, post, command, input);
  return result.ok ? { ...result, postId } : result;
}

/** Only the author may learn from the error that the post was removed rather than deleted. */
async function explainRefusal(context: Context, { authorId, channelId }: PostOwners, removal: Removal | undefined): Promise<Failure> {
  const isOwn = authorId === context.viewerId;
  if (isOwn && removal && removal.removedBy !== 'MANAGER') return fail('removed-by-staff', 'id');
  const ownRefusal = removal ? 'cannot-restore-own-post' : 'post-not-restorable';
  return (await checkManagedPost(context, channelId)) ?? fail(isOwn ? ownRefusal : 'post-not-found', 'id');
}

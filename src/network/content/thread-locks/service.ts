import { limits } from '../../../config/limits.ts';
import type { UserId } from '../../../events/ids.ts';
import { isProduct } from '../../../gateway/context.ts';
import { parseClientCommandId, sendCommand } from '../../../gateway/send-command.ts';
import { requireScope } from '../../identity/external-users/scopes.ts';
import type { Context } from '../../model/context.ts';
import { waitForAtLeast } from '../../model/read-your-writes.ts';
import { fail, toResult, type Failure } from '../../model/result.ts';
import type { PostRow } from '../../model/rows/post-row.ts';
import { parsePostId, type PostId } from '../../model/values/post-id.ts';
import { isStaff, loadMembership } from '../channels/service/access.ts';
import { managerOf, scopedCommandId } from '../channels/service/send.ts';
import type { PostActionInput } from '../posts/input.ts';
import type { PostResult } from '../posts/result.ts';
import { loadThreadState } from '../threads/state.ts';
import type { LockAuthority } from './events.ts';
import { findLockTarget, isLockedAgainst } from './queries.ts';
import { rankOf } from '../removals/authority.ts';

/**
 * Locks or unlocks the thread that contains a post.
 * @throws UNAUTHENTICATED, FORBIDDEN, RATE_LIMITED
 */
export async function lockThread(context: Context, input: PostActionInput & { readonly locked: boolean }): Promise<PostResult> {
  const { services, viewerId } = context;
  const { id, locked, commandId } = input;
  const actor = managerOf(context);
  await waitForAtLeast(context, ['network'], await services.logTail());
  const postId = parsePostId(id);
  const post = postId && (await findLockTarget(services.database, viewerId, postId));
  if (!postId || !post) return fail('post-not-found', 'id');
  const { authorId, channelId, isVisible, isOpen } = post;
  const own = await findAuthorities(context, channelId);
  // Blocking a moderator does not put a public thread out of their reach.
  if (!isVisible && !own.some((each) => each !== 'STAFF' || isOpen)) return fail('post-not-found', 'id');
  if (own.length === 0) return fail('cannot-lock-thread', 'id');

  const { threadId, lockedBy } = await loadThreadState(postId, context);
  const authority = own.find((each) => locked || rankOf(each) >= rankOf(lockedBy));
  if (authority === undefined) return fail('locked-by-staff', 'id');
  if (!locked && (await isOwnCase(context, threadId, channelId, lockedBy))) return fail('own-thread-locked', 'id');
  if (authority === 'STAFF') requireScope(context, 'MODERATION');
  const changesNothing = locked ? rankOf(lockedBy) >= rankOf(authority) : lockedBy === null;
  const lock = { threadId, authority, ...actor, ...(channelId && { channelId }) };
  const command = { type: 'LockThread', ...lock, locked, ...(changesNothing && { changesNothing }) } as const;
  const reply = await sendCommand(context, command, scopedCommandId(context, commandId), channelId ?? authorId);
  // Gateways enforce the lock as soon as the read model has it.
  if (reply.accepted) await services.caughtUp.waitFor(['network'], reply.position, limits.caughtUpTimeoutMs);
  return { ...toResult(reply, 'id', { postId }), ...parseClientCommandId(commandId) };
}

/** Whether the viewer can lock the post's thread or, if it is locked, unlock it. */
export async function canChangeLock(context: Context, { id, channel }: Pick<PostRow, 'id' | 'channel'>): Promise<boolean> {
  const [own, { threadId, lockedBy }] = await Promise.all([findAuthorities(context, channel?.id ?? null), loadThreadState(id, context)]);
  return own.some((each) => rankOf(each) >= rankOf(lockedBy)) && !(await isOwnCase(context, threadId, channel?.id ?? null, lockedBy));
}

/** Returns the reason why the viewer cannot reply to the post, if there is one. Whoever can lift a lock can reply under it, to explain it. */
export async function checkMayReply(context: Context, post: Pick<PostRow, 'id' | 'channel'>): Promise<Failure | undefined> {
  const { mayReply, lockedBy } = await loadThreadState(post.id, context);
  if (lockedBy && !(await canChangeLock(context, post))) return fail('thread-locked', 'inReplyTo');
  return mayReply ? undefined : fail('answers-closed', 'inReplyTo');
}

/** A role does not let a thread's author lift someone else's lock, unless there is nobody above them to ask. */
async function isOwnCase(context: Context, threadId: PostId, channelId: UserId | null, lockedBy: LockAuthority | null): Promise<boolean> {
  const { services, viewerId, loaders } = context;
  if (lockedBy === null || viewerId === null || services.operators.named.includes(viewerId)) return false;
  if (lockedBy === 'MANAGER' && channelId && (await loadMembership(context, channelId))?.ownerId === viewerId) return false;
  return loaders.once(`own case ${threadId}`, () => isLockedAgainst(services.database, threadId, viewerId));
}

/** In rising rank, so that staff act as managers in their own channel wherever that is enough. */
async function findAuthorities(context: Context, channelId: UserId | null): Promise<LockAuthority[]> {
  if (context.viewerId === null) return isProduct(context) ? ['SERVER'] : [];
  const [membership, hasRole] = await Promise.all([channelId && loadMembership(context, channelId), isStaff(context)]);
  const own: LockAuthority[] = membership?.role === 'MANAGER' ? ['MANAGER'] : [];
  return hasRole ? [...own, 'STAFF'] : own;
}

import type { UserId } from '../../../events/ids.ts';
import { viewerOf } from '../../../gateway/context.ts';
import type { Context } from '../../model/context.ts';
import { parsePostId } from '../../model/values/post-id.ts';
import { loadOrWait } from '../../model/read-your-writes.ts';
import { fail, type Failure, type IdempotentInput, type Result } from '../../model/result.ts';
import { findReplyAddressees, type Mentioning } from '../threads/addressees.ts';
import { checkMayReply } from '../thread-locks/service.ts';
import type { CreatePost } from './commands.ts';
import type { PostDetails } from './details.ts';
import { canQuote } from '../quotes/policy.ts';
import { checkReach } from '../../identity/privacy/reach.ts';
import { type PostChannel, parseChannelId } from '../../model/values/channel.ts';
import { checkBlockInChannel, checkMembership, checkReader, findChannelToPostIn } from '../channels/service/access.ts';
import type { PostRow } from '../../model/rows/post-row.ts';
import { serverMessage } from '../../../i18n/server-message.ts';
import { type RestrictedAudience, isCustomAudience } from '../../model/values/audience.ts';
import type { PostOptions } from './input.ts';

/** A post that a new post replies to or quotes. It has no fields if the new post does neither. */
interface Target<Reference> {
  readonly reference?: Reference;
  /**
   * Set if the post is unavailable. A retry must still return its original result, and only the actor can recognize one. So the command is sent
   * anyway, in a form that the actor rejects with `post-not-found` unless it is a retry.
   */
  readonly failureUnlessRetry?: Failure;
}

interface ReplyTarget extends Target<CreatePost['inReplyTo']> {
  /** The other participants of the thread to notify, if there are any. */
  readonly addressees?: readonly UserId[];
  readonly restrictedTo?: RestrictedAudience | undefined;
  readonly channel?: PostChannel | undefined;
}

interface ReplyInput extends IdempotentInput {
  readonly inReplyTo?: string | null;
  readonly without?: readonly string[] | null;
}

/** Checks that the viewer can see the parent post and may reply in its thread. */
export async function resolveReplyTarget(
  context: Context,
  { inReplyTo, without, commandId }: ReplyInput,
  reply: Mentioning,
): Promise<Result<ReplyTarget>> {
  if (typeof inReplyTo !== 'string') return { ok: true };
  const postId = parsePostId(inReplyTo);
  if (postId === undefined) return fail('post-not-found', 'inReplyTo');
  const unlessRetry = (failure: Failure): Result<ReplyTarget> =>
    typeof commandId === 'string' ? { ok: true, reference: { postId }, failureUnlessRetry: failure } : failure;

  const parent = await loadOrWait(context, context.loaders.posts, postId);
  if (parent === null) return unlessRetry(fail('post-not-found', 'inReplyTo'));
  const unreachable = await checkReach(context, parent.author, 'inReplyTo');
  if (unreachable) return unlessRetry(unreachable);
  const excluded =
    parent.channel &&
    ((await checkMembership(context, parent.channel.id, 'inReplyTo')) ?? (await checkBlockInChannel(context, parent, 'inReplyTo')));
  if (excluded) return unlessRetry(excluded);
  const [closed, addressees] = await Promise.all([
    checkMayReply(context, parent),
    findReplyAddressees(parent, reply, without ?? [], context),
  ]);
  if (closed) return unlessRetry(closed);
  return {
    ok: true,
    reference: { postId, authorId: parent.author.id },
    restrictedTo: parent.restrictedTo,
    channel: parent.channel,
    ...(addressees.length > 0 && { addressees }),
  };
}

/** Finds the channel of a new post, if it has one, and checks that the viewer may post there. */
export async function resolveChannelTarget(
  context: Context,
  { channel: wanted, visibility, commandId }: IdempotentInput & Pick<PostDetails, 'visibility'> & { readonly channel?: string | null },
  parent: ReplyTarget,
): Promise<Result<Target<PostChannel>>> {
  if (parent.failureUnlessRetry || (wanted == null && !parent.channel)) return { ok: true };
  if (parent.reference && wanted != null && wanted !== parent.channel?.id) return fail('channel-audience-differs', 'channel');
  const id = parseChannelId(wanted ?? parent.channel!.id);
  if (id === undefined) return fail('channel-not-found', 'channel');
  const found = parent.channel ? ({ ok: true, channel: parent.channel } as const) : await findChannelToPostIn(context, id);
  if (!found.ok) return typeof commandId === 'string' ? { ok: true, reference: { id }, failureUnlessRetry: found } : found;
  // Any other visibility is at least as wide as the channel's. Apps send one with every reply.
  if (isCustomAudience(visibility) || (found.channel.open && visibility === 'followers'))
    return fail('channel-audience-differs', 'visibility');
  return { ok: true, reference: found.channel };
}

/**
 * Clients know a custom audience as `FOLLOWERS`, and repeat that in a reply. Such a reply, and one that states no visibility, therefore gets
 * its parent's audience. `resolveChannelTarget` does the same for a channel.
 */
export function inheritAudience(
  { restrictedTo, channel }: ReplyTarget,
  stated: PostOptions['visibility'],
): Pick<PostDetails, 'visibility'> {
  return isCustomAudience(restrictedTo) && !channel && (stated ?? 'FOLLOWERS') === 'FOLLOWERS' ? { visibility: restrictedTo } : {};
}

/** Checks that the viewer may like, repost or vote in a post that they can see. */
export async function checkReaction(context: Context, post: PostRow, field: string): Promise<Failure | undefined> {
  return (await checkReach(context, post.author, field)) ?? checkReader(context, post, field);
}

/** The reason why a restricted post cannot be reposted or quoted. */
export function failToShare({ channel }: PostRow, field: string): Failure {
  return { ok: false, error: { code: 'post-closed', field: [field], ...(channel && { message: serverMessage('error.postInChannel') }) } };
}

/** Checks that the viewer can see the post, and may quote it. */
export async function resolveQuoteTarget(context: Context, id: string | null | undefined): Promise<Result<Target<PostDetails['quote']>>> {
  if (typeof id !== 'string') return { ok: true };
  const postId = parsePostId(id);
  if (postId === undefined) return fail('post-not-found', 'quote');

  const post = await loadOrWait(context, context.loaders.posts, postId);
  // The command requires an author id. The viewer's id is a placeholder that is never recorded.
  if (post === null)
    return { ok: true, reference: { postId, authorId: viewerOf(context) }, failureUnlessRetry: fail('post-not-found', 'quote') };
  if (post.restrictedTo) return failToShare(post, 'quote');
  const unreachable = await checkReach(context, post.author, 'quote');
  if (unreachable) return unreachable;
  const isAllowed = await canQuote(context, post, { exact: true });
  return {
    ok: true,
    reference: { postId, authorId: post.author.id },
    ...(!isAllowed && { failureUnlessRetry: fail('quote-not-allowed', 'quote') }),
  };
}

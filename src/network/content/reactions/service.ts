import DataLoader from 'dataloader';
import { toConnection, pageRange, type Connection, type PageArguments } from '../../../gateway/connections.ts';
import { sendCommand } from '../../../gateway/send-command.ts';
import { viewerOf } from '../../../gateway/context.ts';
import type { MaybePromise } from '../../../platform/maybe-promise.ts';
import { userConnection } from '../../graph/relationships/service.ts';
import type { Context } from '../../model/context.ts';
import { postEdge } from '../../model/rows/edges.ts';
import { findPost } from '../../model/lookups.ts';
import { parsePostId, type PostId } from '../../model/values/post-id.ts';
import { waitForAtLeast, type AtLeast } from '../../model/read-your-writes.ts';
import { fail, toResult } from '../../model/result.ts';
import type { PostRow } from '../../model/rows/post-row.ts';
import type { UserRow } from '../../model/rows/user-row.ts';
import type { ViewerReactions } from '../../model/rows/viewer-state.ts';
import type { PostActionInput } from '../posts/input.ts';
import { getPost } from '../posts/service/read.ts';
import type { PostResult } from '../posts/result.ts';
import type { ReactionType } from './commands.ts';
import { readReactedPosts, findAuthorIfReacted, findRepostPosition, findRepostTimes, type ReactionTable } from './queries.ts';
import { positionParameter, type Position } from '../../../events/position.ts';
import type { UserId } from '../../../events/ids.ts';
import { listForbiddenInteractions } from '../interaction-policies/service.ts';
import { checkReaction, failToShare } from '../posts/targets.ts';
import type { RepostTime } from '../../model/values/repost-time.ts';
import { channelOfReaction } from './channel.ts';
import { describeOfferedEmojis, findOfferedEmoji } from './emojis.ts';

/** Without an emoji, a new like is a heart, and an existing one keeps its emoji. */
export async function likePost(
  context: Context,
  input: PostActionInput & { readonly emoji?: string | null | undefined },
): Promise<PostResult> {
  if (typeof input.emoji !== 'string') return react(context, 'LikePost', input);
  viewerOf(context);
  const emoji = findOfferedEmoji(context, input.emoji);
  if (emoji !== undefined) return react(context, 'LikePost', input, emoji);
  return { ok: false, error: { code: 'emoji-not-allowed', message: describeOfferedEmojis(context), field: ['emoji'] } };
}

export function unlikePost(context: Context, input: PostActionInput): Promise<PostResult> {
  return react(context, 'UnlikePost', input);
}

export function repost(context: Context, input: PostActionInput): Promise<PostResult> {
  return react(context, 'Repost', input);
}

export function undoRepost(context: Context, input: PostActionInput): Promise<PostResult> {
  return react(context, 'UndoRepost', input);
}

export function bookmarkPost(context: Context, input: PostActionInput): Promise<PostResult> {
  return react(context, 'BookmarkPost', input);
}

export function removeBookmark(context: Context, input: PostActionInput): Promise<PostResult> {
  return react(context, 'RemoveBookmark', input);
}

export function listLikedPosts(context: Context, args: PageArguments & AtLeast): Promise<Connection<PostRow>> {
  return listReactedPosts(context, 'likes', args);
}

export function listBookmarkedPosts(context: Context, args: PageArguments & AtLeast): Promise<Connection<PostRow>> {
  return listReactedPosts(context, 'bookmarks', args);
}

export function listReposters(context: Context, postId: PostId, args: PageArguments): Promise<Connection<UserRow>> {
  return userConnection(context, 'repostedBy', postId, args);
}

export function hasReacted({ viewerId, loaders }: Context, post: PostRow, reaction: keyof ViewerReactions): MaybePromise<boolean> {
  return viewerId !== null && loaders.shownReaction(post, reaction);
}

/** Returns undefined if the viewer has not reposted the post. */
export async function getOwnRepostPosition(context: Context, post: PostRow): Promise<Position | undefined> {
  return findRepostPosition(context.services.database, context.services.logId, viewerOf(context), post.id);
}

/** Returns null if the repost was undone, or has not reached the read model yet. */
export function getRepostTime({ loaders, services }: Context, reposter: UserId, position: Position): MaybePromise<RepostTime | null> {
  const cached = loaders.cache?.repostTime(reposter, position);
  if (cached !== undefined) return cached;
  return loaders
    .once('repost times', () => new DataLoader((places: readonly string[]) => findRepostTimes(services.database, places)))
    .load(positionParameter(position));
}

async function react(context: Context, type: ReactionType, { id, commandId }: PostActionInput, emoji?: string): Promise<PostResult> {
  viewerOf(context);
  // A reaction can overtake a deletion or a block either way, so the cache may let it pass. Only PostgreSQL refuses one.
  const post = (await getPost(context, { id })) ?? (await findPost(id, context));
  if (post === undefined) return undoUnseen(context, type, { id, commandId });
  if (type === 'Repost' && post.restrictedTo) return failToShare(post, 'id');
  const interaction = type === 'Repost' ? 'repost' : type === 'LikePost' && 'like';
  const refusal = interaction && (await checkReaction(context, post, 'id'));
  if (refusal) return refusal;
  if (interaction && (await listForbiddenInteractions(context, post)).includes(interaction))
    return fail(`${interaction}-not-allowed`, 'id');
  const command = {
    type,
    postId: post.id,
    authorId: post.author.id,
    ...(type === 'LikePost' && channelOfReaction(post)),
    ...(emoji && { emoji }),
  };
  const reply = await sendCommand(context, command, commandId);
  if (reply.accepted && post.channel) await context.services.markReadByReaction(context, post);
  return toResult(reply, 'id', { postId: post.id });
}

const tablesByUndo: Partial<Record<ReactionType, ReactionTable>> = {
  UnlikePost: 'likes',
  UndoRepost: 'reposts',
  RemoveBookmark: 'bookmarks',
};

/** A user can take back their own reaction after a block, or after losing access to the post. Anything else must not reveal that it exists. */
async function undoUnseen(context: Context, type: ReactionType, { id, commandId }: PostActionInput): Promise<PostResult> {
  const [table, postId] = [tablesByUndo[type], parsePostId(id)];
  const authorId = table && postId && (await findAuthorIfReacted(context.services.database, table, viewerOf(context), postId));
  if (!authorId) return fail('post-not-found', 'id');
  return toResult(await sendCommand(context, { type, postId, authorId }, commandId), 'id', { postId });
}

async function listReactedPosts(
  context: Context,
  kind: 'likes' | 'bookmarks',
  args: PageArguments & AtLeast,
): Promise<Connection<PostRow>> {
  const { database, logId } = context.services;
  const viewerId = viewerOf(context);
  const range = pageRange(args, kind, logId);
  await waitForAtLeast(context, ['network'], args.atLeast);
  return toConnection(await readReactedPosts(database, logId, kind, viewerId, range), logId, (row) => postEdge(kind, row));
}

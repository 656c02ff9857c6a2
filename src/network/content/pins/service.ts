import DataLoader from 'dataloader';
import type { UserId } from '../../../events/ids.ts';
import { sendCommand } from '../../../gateway/send-command.ts';
import { viewerOf } from '../../../gateway/context.ts';
import type { Context } from '../../model/context.ts';
import { findPost } from '../../model/lookups.ts';
import type { PostId } from '../../model/values/post-id.ts';
import { fail, toResult } from '../../model/result.ts';
import type { PostRow } from '../../model/rows/post-row.ts';
import { findPins } from './queries.ts';
import type { PostActionInput } from '../posts/input.ts';
import type { PostResult } from '../posts/result.ts';
import { failToShare } from '../posts/targets.ts';

export function pinPost(context: Context, input: PostActionInput): Promise<PostResult> {
  return changePin(context, 'PinPost', input);
}

export function unpinPost(context: Context, input: PostActionInput): Promise<PostResult> {
  return changePin(context, 'UnpinPost', input);
}

/** A user's pinned posts that the viewer can see, most recently pinned first. */
export async function listPinnedPosts(context: Context, userId: UserId): Promise<PostRow[]> {
  const posts = await Promise.all((await loadPins(context, userId)).map((postId) => context.loaders.posts.load(postId)));
  return posts.filter((post) => post !== null);
}

export async function isPinned(context: Context, post: PostRow): Promise<boolean> {
  return (await loadPins(context, post.author.id)).includes(post.id);
}

async function changePin(context: Context, type: 'PinPost' | 'UnpinPost', { id, commandId }: PostActionInput): Promise<PostResult> {
  viewerOf(context);
  const post = await findPost(id, context);
  if (post === undefined) return fail('post-not-found', 'id');
  if (post.channel && type === 'PinPost') return failToShare(post, 'id');
  return toResult(await sendCommand(context, { type, postId: post.id }, commandId), 'id', { postId: post.id });
}

function loadPins({ loaders, services }: Context, userId: UserId): Promise<PostId[]> {
  return loaders.once('pins', () => new DataLoader((users: readonly UserId[]) => findPins(services.database, users))).load(userId);
}

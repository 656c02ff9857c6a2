import type { Context } from '../../model/context.ts';
import type { PostRow } from '../../model/rows/post-row.ts';
import type { PostActionInput } from '../posts/input.ts';
import type { PostResult } from '../posts/result.ts';
import { changeThread } from '../threads/service/settings.ts';
import { loadThreadFollow } from './queries.ts';

export function followThread(context: Context, input: PostActionInput): Promise<PostResult> {
  return changeThread(context, input, (threadId) => ({ type: 'FollowThread', threadId }));
}

export function unfollowThread(context: Context, input: PostActionInput): Promise<PostResult> {
  return changeThread(context, input, (threadId) => ({ type: 'UnfollowThread', threadId }));
}

/** False while the viewer has muted the thread. */
export async function followsThread(context: Context, { id }: PostRow): Promise<boolean> {
  return context.viewerId !== null && (await loadThreadFollow(id, context)).follows;
}

import type { Context } from '../../model/context.ts';
import type { PostRow } from '../../model/rows/post-row.ts';
import type { PostActionInput } from '../posts/input.ts';
import type { PostResult } from '../posts/result.ts';
import { changeThread } from '../threads/service/settings.ts';
import { loadThreadState } from './thread-state.ts';

export function followThread(context: Context, input: PostActionInput): Promise<PostResult> {
  return changeThread(context, input, (threadId) => ({ type: 'FollowThread', threadId }));
}

export function unfollowThread(context: Context, input: PostActionInput): Promise<PostResult> {
  return changeThread(context, input, (threadId) => ({ type: 'UnfollowThread', threadId }));
}

export async function followsThread(context: Context, { id }: PostRow): Promise<boolean> {
  return context.viewerId !== null && (await loadThreadState(context, id)).follows;
}

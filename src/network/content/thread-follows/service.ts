import { when, type MaybePromise } from '../../../platform/maybe-promise.ts';
import type { Context } from '../../model/context.ts';
import type { PostRow } from '../../model/rows/post-row.ts';
import type { PostActionInput } from '../posts/input.ts';
import type { PostResult } from '../posts/result.ts';
import { changeThread } from '../threads/service/settings.ts';
import { getThreadChoices } from './thread-state.ts';

export function followThread(context: Context, input: PostActionInput): Promise<PostResult> {
  return changeThread(context, input, (threadId) => ({ type: 'FollowThread', threadId }));
}

export function unfollowThread(context: Context, input: PostActionInput): Promise<PostResult> {
  return changeThread(context, input, (threadId) => ({ type: 'UnfollowThread', threadId }));
}

export function followsThread(context: Context, { id }: PostRow): MaybePromise<boolean> {
  return when(getThreadChoices(context, id), ({ isFollowed, isMuted }) => isFollowed && !isMuted);
}

import { isRecord } from '../../../platform/json.ts';
import { timeOfUndatedPosts } from '../../model/post-id.ts';
import type { PostId } from '../../model/post-id.ts';
import type { PostHistory } from '../../model/post-row.ts';
import { timestampOfId } from '../../model/post-id.ts';

export function isPostHistory(history: unknown): history is PostHistory {
  if (!isRecord(history)) return false;
  const { editedAt = 0, parentUnavailable = true, ...unknown } = history;
  const isTime = typeof editedAt === 'number' && new Date(editedAt).getTime() === editedAt;
  return isTime && parentUnavailable === true && Object.keys(unknown).length === 0;
}

/** The time that read models keep for a new post: when it was recorded, or for history when it was written. */
export function createdAtOf(postId: PostId, history: PostHistory | undefined, recorded: number): number {
  return history && timestampOfId(postId) !== timeOfUndatedPosts ? Math.min(timestampOfId(postId), recorded) : recorded;
}

import { isRecord } from '../../../platform/json.ts';
import { undatedPostTime } from '../../model/post-id.ts';
import type { PostId } from '../../model/post-id.ts';
import type { PostHistory } from '../../model/post-row.ts';
import { idTimestamp } from '../../model/post-id.ts';

export function isPostHistory(history: unknown): history is PostHistory {
  if (!isRecord(history)) return false;
  const { editedAt = 0, parentUnavailable = true, ...unknown } = history;
  const isTime = typeof editedAt === 'number' && new Date(editedAt).getTime() === editedAt;
  return isTime && parentUnavailable === true && Object.keys(unknown).length === 0;
}

/** The creation time that read models store: the commit time, or the original date for imported history. */
export function createdAtOf(postId: PostId, history: PostHistory | undefined, committedAt: number): number {
  return history && idTimestamp(postId) !== undatedPostTime ? Math.min(idTimestamp(postId), committedAt) : committedAt;
}

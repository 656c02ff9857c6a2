import { isRecord } from '../../../platform/json.ts';
import { undatedPostTime, idTimestamp, postTime, type PostId } from '../../model/values/post-id.ts';
import type { PostHistory } from '../../model/rows/post-row.ts';
import type { PostDetails } from './details.ts';

interface PostOrigin {
  readonly postId: PostId;
  readonly details?: PostDetails | undefined;
  readonly history?: PostHistory | undefined;
}

export function isPostHistory(history: unknown): history is PostHistory {
  if (!isRecord(history)) return false;
  const { editedAt = 0, publishedAt = 0, parentUnavailable = true, ...unknown } = history;
  const isTime = typeof editedAt === 'number' && new Date(editedAt).getTime() === editedAt;
  return isTime && Number.isSafeInteger(publishedAt) && parentUnavailable === true && Object.keys(unknown).length === 0;
}

/** The creation time that read models store: the commit time, or the original date for imported history. */
export function createdAtOf({ postId, details, history }: PostOrigin, committedAt: number): number {
  if (history?.publishedAt !== undefined) return Math.min(history.publishedAt, committedAt);
  // A migrated post always has a date, even if it is the one that marks other ids as undated.
  return history && (details?.migratedId !== undefined || idTimestamp(postId) !== undatedPostTime)
    ? Math.min(idTimestamp(postId), committedAt)
    : committedAt;
}

/** The time to show for a new post, as in `Post.createdAt`. */
export function writtenAtOf({ postId, details, history }: PostOrigin, committedAt: number): number {
  return details?.remote?.publishedAt ?? postTime(postId, createdAtOf({ postId, details, history }, committedAt), details?.migratedId);
}

/** The time of the edit that produced this version elsewhere: before an import or a migration, or on another server. */
export function editedElsewhereAt({ details, history }: Omit<PostOrigin, 'postId'>, committedAt: number): number | undefined {
  const updatedAt = details?.remote?.updatedAt;
  return updatedAt === undefined ? (history?.editedAt ?? details?.editedAt) : Math.min(updatedAt, committedAt);
}

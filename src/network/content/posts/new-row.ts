import type { PostCreated } from './events.ts';
import type { Position } from '../../../events/position.ts';
import type { PostRow } from '../../model/rows/post-row.ts';
import type { UserRow } from '../../model/rows/user-row.ts';
import { isPublic, restrictionOf } from './details.ts';
import type { Complete } from '../../model/sql/selection.ts';
import { editedElsewhereAt } from './history.ts';

/**
 * Builds the row that the read model will have for a new post, with zero counts. It does not support imported posts, which are always read
 * from PostgreSQL.
 */
export function toNewPostRow(
  { postId, text, inReplyTo, details }: PostCreated,
  author: UserRow,
  position: Position,
  time: number,
): PostRow {
  const editedAt = editedElsewhereAt({ details }, time);
  const restrictedTo = restrictionOf(details);
  const row = {
    id: postId,
    text,
    createdAt: time,
    position,
    author,
    inReplyTo: inReplyTo?.postId ?? null,
    parentAuthorId: inReplyTo?.authorId ?? null,
    contentWarning: details?.contentWarning ?? null,
    sensitive: details?.sensitive ?? false,
    language: details?.language ?? null,
    unlisted: !isPublic(details),
    replyCount: 0,
    repostCount: 0,
    likeCount: 0,
    ...(restrictedTo && { restrictedTo }),
    ...(details?.channel && { channel: details.channel }),
    ...(details?.topics && { topics: details.topics }),
    ...(details?.media && { media: details.media }),
    ...(details?.quote && { quotedId: details.quote.postId }),
    ...(details?.quotePolicy && { quotePolicy: details.quotePolicy }),
    ...(details?.poll && { poll: details.poll }),
    ...(details?.data && { data: details.data }),
    ...(details?.mentions && { mentions: details.mentions }),
    ...(details?.resolvedNames && { resolvedNames: details.resolvedNames }),
    ...(details?.remote && { remote: details.remote }),
    ...(details?.migratedId && { migratedId: details.migratedId }),
    ...(details?.externalId && { externalId: details.externalId }),
    ...(editedAt !== undefined && { edited: { at: editedAt, count: 0 } }),
  } satisfies PostRow;
  return row satisfies Complete<typeof row, Omit<PostRow, 'emojiCounts' | 'history' | 'linkPreview' | 'limited' | 'entry'>>;
}

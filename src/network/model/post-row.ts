import type { LogId, UserId } from '../../events/ids.ts';
import type { PostId } from './post-id.ts';
import { positionOf } from '../../events/position.ts';
import type { Picture } from './picture.ts';
import type { Poll } from './poll.ts';
import type { Position } from '../../events/position.ts';
import { userColumns, userRow } from './user-row.ts';
import type { UserRow, UserColumns, UserCounts } from './user-row.ts';

export interface PostRow extends PostCounts {
  readonly id: PostId;
  readonly text: string;
  readonly createdAt: number;
  readonly position: Position;
  readonly author: UserRow;
  readonly inReplyTo: PostId | null;
  /** Also of a parent that is gone. */
  readonly parentAuthorId: UserId | null;
  readonly contentWarning: string | null;
  readonly sensitive: boolean;
  /** BCP 47. */
  readonly language: string | null;
  readonly unlisted: boolean;
  /** For followers. It is `unlisted` too. */
  readonly closed?: true;
  /** It was imported from a personal archive. */
  readonly history?: Pick<PostHistory, 'parentUnavailable'>;
  readonly media?: readonly Picture[];
  readonly edited?: { readonly at: number; readonly count: number };
  /** Also when the quote is revoked. */
  readonly quotedId?: PostId;
  readonly poll?: Poll;
  /** Its author is limited. Only rows that are read for pushes say so. */
  readonly limited?: true;
  /** Where it stands in the list that was read, if that is not the place of the post itself: it was reposted, liked or bookmarked there. */
  readonly entry?: { readonly position: Position; readonly repostedBy: UserId | null };
}

/** Also if the parent was deleted, or never was on this server. */
export function isReply({ inReplyTo, history }: PostRow): boolean {
  return inReplyTo !== null || history?.parentUnavailable === true;
}
export const postCountColumns = 'post.reply_count, post.repost_count, post.like_count';

export interface PostCountColumns {
  readonly reply_count: string;
  readonly repost_count: string;
  readonly like_count: string;
}

export function postCounts(found: PostCountColumns): PostCounts {
  return { replyCount: Number(found.reply_count), repostCount: Number(found.repost_count), likeCount: Number(found.like_count) };
}

export interface PostColumns extends UserColumns, PostCountColumns {
  readonly post_id: PostId;
  readonly text: string;
  readonly post_created_at: string;
  readonly post_place: string;
  readonly in_reply_to: PostId | null;
  readonly parent_author_id: UserId | null;
  readonly content_warning: string | null;
  readonly sensitive: boolean;
  readonly language: string | null;
  readonly unlisted: boolean;
  readonly closed: boolean;
  readonly history: boolean;
  readonly parent_unavailable: boolean;
  readonly media: string | null;
  readonly edited_at: string | null;
  readonly edit_count: number | null;
  readonly quoted_id: PostId | null;
  readonly poll: string | null;
}

/** Of a post from `post`, an alias, and its author from `users`. */
export const postColumns = `post.id as post_id, post.text, post.created_at as post_created_at, post.place as post_place,
  post.in_reply_to, post.parent_author_id, post.content_warning, post.sensitive, post.language, post.unlisted, post.closed, post.media,
  post.edited_at, post.edit_count, post.quoted_id, post.poll, post.history, post.parent_unavailable, ${postCountColumns}, ${userColumns}`;

export function postRow(logId: LogId, found: PostColumns): PostRow {
  return {
    id: found.post_id,
    text: found.text,
    createdAt: Number(found.post_created_at),
    position: positionOf(logId, found.post_place),
    author: userRow(found),
    inReplyTo: found.in_reply_to,
    parentAuthorId: found.parent_author_id,
    contentWarning: found.content_warning,
    sensitive: found.sensitive,
    language: found.language,
    unlisted: found.unlisted,
    ...(found.closed && { closed: true }),
    ...(found.history && { history: found.parent_unavailable ? { parentUnavailable: true } : {} }),
    ...postCounts(found),
    ...(found.edit_count !== null && { edited: { at: Number(found.edited_at), count: found.edit_count } }),
    ...(found.quoted_id !== null && { quotedId: found.quoted_id }),
    ...(found.poll !== null && { poll: JSON.parse(found.poll) as Poll }),
    ...(found.media !== null && { media: JSON.parse(found.media) as Picture[] }),
  };
}

/** Field by field, so that all rows of a page have one shape. */
export function countedRow(row: PostRow, { replyCount, repostCount, likeCount }: PostCounts, author: UserRow): PostRow {
  const counted: Record<keyof PostRow, unknown> = {
    id: row.id,
    text: row.text,
    createdAt: row.createdAt,
    position: row.position,
    author,
    inReplyTo: row.inReplyTo,
    parentAuthorId: row.parentAuthorId,
    contentWarning: row.contentWarning,
    sensitive: row.sensitive,
    language: row.language,
    unlisted: row.unlisted,
    closed: row.closed,
    history: row.history,
    media: row.media,
    edited: row.edited,
    quotedId: row.quotedId,
    poll: row.poll,
    limited: row.limited,
    entry: row.entry,
    replyCount,
    repostCount,
    likeCount,
  };
  return counted as PostRow;
}

export interface PostCounts {
  readonly replyCount: number;
  readonly repostCount: number;
  readonly likeCount: number;
}

export interface CountsOfPost {
  readonly post: PostCounts;
  readonly author: UserCounts;
}

/**
 * Marks a post as history: it was imported from a personal archive, and its id carries the time it was written. History appears in profiles, threads
 * and search. It is never new in a timeline and notifies nobody.
 */
export interface PostHistory {
  /** When it was last edited before the import, in milliseconds since the epoch. */
  readonly editedAt?: number;
  /** It replies to a post that is not on this server. Never set together with `inReplyTo`. */
  readonly parentUnavailable?: true;
}

import type { LogId, UserId } from '../../../events/ids.ts';
import { unpackPosition, type Position } from '../../../events/position.ts';
import type { DataJson } from '../values/data.ts';
import type { Image } from '../values/image.ts';
import type { Poll } from '../values/poll.ts';
import type { LinkPreview } from '../values/link-preview.ts';
import { userColumns, userRow, type UserRow, type UserColumns, type UserCounts } from './user-row.ts';
import { live } from '../sql/live-schema.ts';
import { column, selectList, type Complete, type Selected } from '../sql/selection.ts';
import type { QuoteRestriction } from '../values/quote-policy.ts';
import { postTime, type PostId } from '../values/post-id.ts';
import type { RemoteContent } from '../values/remote.ts';
import type { PostChannel } from '../values/channel.ts';
import { restrictedToSql, type RestrictedAudience } from '../values/audience.ts';
import type { ResolvedName } from '../values/resolved-names.ts';

/** The number of a post's likes with each emoji, except the heart. It has no count of 0. */
export type EmojiCounts = Readonly<Record<string, number>>;

/** A post with its author. If you add a field, the compiler points at each function that has to set it. */
export interface PostRow extends PostCounts {
  readonly id: PostId;
  readonly text: string;
  readonly createdAt: number;
  readonly position: Position;
  readonly author: UserRow;
  readonly inReplyTo: PostId | null;
  /** Set even if the parent was deleted. */
  readonly parentAuthorId: UserId | null;
  readonly contentWarning: string | null;
  readonly sensitive: boolean;
  /** BCP 47. */
  readonly language: string | null;
  /** Left out of public timelines, hashtags and search. That includes every restricted post. */
  readonly unlisted: boolean;
  /** Set if the audience is not simply everyone, as in any channel, even an open one. `canViewPost` decides who is in it. */
  readonly restrictedTo?: RestrictedAudience;
  readonly channel?: PostChannel;
  readonly topics?: readonly string[];
  /** Set if the post was imported from a personal archive. */
  readonly history?: Pick<PostHistory, 'parentUnavailable'>;
  readonly media?: readonly Image[];
  readonly edited?: {
    /** Null if a migration made all the changes, which are not shown as edits. */
    readonly at: number | null;
    readonly count: number;
  };
  /** Set even if the quote was revoked. */
  readonly quotedId?: PostId;
  /** Use `quotePolicyOf` or `canQuote`, which also consider the visibility. */
  readonly quotePolicy?: QuoteRestriction;
  readonly poll?: Poll;
  readonly data?: DataJson;
  readonly linkPreview?: LinkPreview;
  /** As in `PostDetails`. */
  readonly mentions?: readonly string[];
  readonly resolvedNames?: readonly ResolvedName[];
  readonly remote?: RemoteContent;
  /** As in `PostDetails`. */
  readonly migratedId?: string;
  readonly externalId?: string;
  /** The author's account is limited. Set only in rows that are read for subscriptions. */
  readonly limited?: true;
  /** The repost, like or bookmark that put the post into the list that was read. */
  readonly entry?: { readonly position: Position; readonly repostedBy: UserId | null };
}

export interface PostCounts {
  readonly replyCount: number;
  readonly repostCount: number;
  readonly likeCount: number;
  /** Absent if every like is a heart. */
  readonly emojiCounts?: EmojiCounts | undefined;
}

export interface PostAndAuthorCounts {
  readonly post: PostCounts;
  readonly author: UserCounts;
}

/** True even if the parent was deleted, or was never on this server. */
export function isReply({ inReplyTo, history }: PostRow): boolean {
  return inReplyTo !== null || history?.parentUnavailable === true;
}

/** The time to show. A remote post is ordered by its arrival, but shows its own date. */
export const writtenAt = ({ id, createdAt, remote, migratedId }: PostRow): number =>
  remote?.publishedAt ?? postTime(id, createdAt, migratedId);

const countSelection = {
  reply_count: column<string>('post.reply_count'),
  repost_count: column<string>('post.repost_count'),
  like_count: column<string>('post.like_count'),
  emoji_counts: column<string | null>(
    `case when post.like_count > 0 then (select json_object_agg(emoji, total)::text from ${live}.reaction_totals where post_id = post.id) end`,
  ),
};

const selection = {
  post_id: column<PostId>('post.id'),
  text: column<string>('post.text'),
  post_created_at: column<string>('post.created_at'),
  post_place: column<string>('post.place'),
  in_reply_to: column<PostId | null>('post.in_reply_to'),
  parent_author_id: column<UserId | null>('post.parent_author_id'),
  content_warning: column<string | null>('post.content_warning'),
  sensitive: column<boolean>('post.sensitive'),
  language: column<string | null>('post.language'),
  unlisted: column<boolean>('post.unlisted'),
  restricted_to: column<RestrictedAudience | null>(restrictedToSql('post')),
  channel_id: column<UserId | null>('post.channel_id'),
  in_open_channel: column<boolean>('post.in_open_channel'),
  topics: column<string | null>('post.topics'),
  media: column<string | null>('post.media'),
  edited_at: column<string | null>('post.edited_at'),
  edit_count: column<number | null>('post.edit_count'),
  quoted_id: column<PostId | null>('post.quoted_id'),
  quote_policy: column<QuoteRestriction | null>('post.quote_policy'),
  poll: column<string | null>('post.poll'),
  data: column<DataJson | null>('post.data'),
  link_preview: column<string | null>('post.link_preview'),
  listed_mentions: column<string | null>('post.listed_mentions'),
  resolved_names: column<string | null>('post.resolved_names'),
  remote: column<string | null>('post.remote'),
  migrated_id: column<string | null>('post.migrated_id'),
  post_external_id: column<string | null>('post.external_id'),
  history: column<boolean>('post.history'),
  parent_unavailable: column<boolean>('post.parent_unavailable'),
  ...countSelection,
};

/** Selects a post from the alias `post`, and its author from `users`. */
export const postColumns = `${selectList(selection)}, ${userColumns}`;
export type PostColumns = Selected<typeof selection> & UserColumns;

export const postCountColumns = selectList(countSelection);
export type PostCountColumns = Selected<typeof countSelection>;

export function postCounts(found: PostCountColumns): PostCounts {
  return {
    replyCount: Number(found.reply_count),
    repostCount: Number(found.repost_count),
    likeCount: Number(found.like_count),
    ...(found.emoji_counts !== null && { emojiCounts: JSON.parse(found.emoji_counts) as EmojiCounts }),
  };
}

export function postRow(logId: LogId, found: PostColumns): PostRow {
  const row = {
    id: found.post_id,
    text: found.text,
    createdAt: Number(found.post_created_at),
    position: unpackPosition(logId, found.post_place),
    author: userRow(found),
    inReplyTo: found.in_reply_to,
    parentAuthorId: found.parent_author_id,
    contentWarning: found.content_warning,
    sensitive: found.sensitive,
    language: found.language,
    unlisted: found.unlisted,
    ...(found.restricted_to !== null && { restrictedTo: found.restricted_to }),
    ...(found.channel_id !== null && { channel: { id: found.channel_id, ...(found.in_open_channel && { open: true }) } }),
    ...(found.topics !== null && { topics: found.topics.split(' ') }),
    ...(found.history && { history: found.parent_unavailable ? { parentUnavailable: true } : {} }),
    ...postCounts(found),
    ...(found.edit_count !== null && {
      edited: { at: found.edited_at === null ? null : Number(found.edited_at), count: found.edit_count },
    }),
    ...(found.quoted_id !== null && { quotedId: found.quoted_id }),
    ...(found.quote_policy !== null && { quotePolicy: found.quote_policy }),
    ...(found.poll !== null && { poll: JSON.parse(found.poll) as Poll }),
    ...(found.data !== null && { data: found.data }),
    ...(found.link_preview !== null && { linkPreview: JSON.parse(found.link_preview) as LinkPreview }),
    ...(found.listed_mentions !== null && { mentions: JSON.parse(found.listed_mentions) as string[] }),
    ...(found.resolved_names !== null && { resolvedNames: JSON.parse(found.resolved_names) as ResolvedName[] }),
    ...(found.remote !== null && { remote: JSON.parse(found.remote) as RemoteContent }),
    ...(found.migrated_id !== null && { migratedId: found.migrated_id }),
    ...(found.post_external_id !== null && { externalId: found.post_external_id }),
    ...(found.media !== null && { media: JSON.parse(found.media) as Image[] }),
  } satisfies PostRow;
  return row satisfies Complete<typeof row, Omit<PostRow, 'limited' | 'entry'>>;
}

/** Copies field by field, so that all rows of a page have the same hidden class in V8. */
export function rowWithCounts(row: PostRow, { replyCount, repostCount, likeCount, emojiCounts }: PostCounts, author: UserRow): PostRow {
  const copy: Record<keyof PostRow, unknown> = {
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
    restrictedTo: row.restrictedTo,
    channel: row.channel,
    topics: row.topics,
    history: row.history,
    media: row.media,
    edited: row.edited,
    quotedId: row.quotedId,
    quotePolicy: row.quotePolicy,
    poll: row.poll,
    data: row.data,
    linkPreview: row.linkPreview,
    mentions: row.mentions,
    resolvedNames: row.resolvedNames,
    remote: row.remote,
    migratedId: row.migratedId,
    externalId: row.externalId,
    limited: row.limited,
    entry: row.entry,
    replyCount,
    repostCount,
    likeCount,
    emojiCounts,
  };
  return copy as PostRow;
}

/**
 * Marks a post as history: it was imported from a personal archive or migrated late, and its id carries the time it was written. History
 * appears in profiles, channels, threads and search, and under its tags if it was migrated. It is never new in a timeline and notifies nobody.
 */
export interface PostHistory {
  /** The date of a remote post that was fetched instead of delivered, which is history too. Its id carries no time. */
  readonly publishedAt?: number;
  /** When it was last edited before the import, in milliseconds since the epoch. */
  readonly editedAt?: number;
  /** It replies to a post that is not on this server. Never set together with `inReplyTo`. */
  readonly parentUnavailable?: true;
}

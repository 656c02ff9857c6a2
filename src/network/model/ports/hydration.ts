import type { UserId } from '../../../events/ids.ts';
import type { Position } from '../../../events/position.ts';
import type { MaybePromise } from '../../../platform/maybe-promise.ts';
import type { PostId } from '../values/post-id.ts';
import type { PublicCandidate } from '../rows/candidate-facts.ts';
import type { PostRow } from '../rows/post-row.ts';
import type { ThreadLine } from '../rows/thread-line.ts';
import type { Holder, UserRow } from '../rows/user-row.ts';
import type { ViewerReactions, Relation } from '../rows/viewer-state.ts';
import type { ResolvedPost } from '../rows/resolved-post.ts';
import type { AccountSummary, PostSummary, ThreadIdentity, ThreadSummary } from '../rows/summaries.ts';
import type { ChannelRow } from '../values/channel.ts';
import type { RepostTime } from '../values/repost-time.ts';

/**
 * The gateway's cache of what is displayed with a post: its counts, its author, the viewer's reactions, and the posts that it replies to or quotes.
 * Methods return synchronously on a hit. It is meant for display: only the database may refuse a command.
 */
export interface HydrationCache {
  readonly threads: CachedThreads;
  /** Null if the account does not exist or is inactive. */
  user(id: UserId): MaybePromise<UserRow | null>;
  /** Null if no rename has touched the name. */
  holder(nameId: UserId): MaybePromise<Holder | null>;
  /** Does not check visibility. */
  channel(id: UserId): MaybePromise<ChannelRow | null>;
  /** Null if the post does not exist or the viewer may not see it. */
  post(viewer: UserId | null, id: PostId): MaybePromise<PostRow | null>;
  /** The post at a position, which `author` helps to find. Checks neither its author nor visibility. Undefined if the caller has to query the database. */
  postIdAt(author: UserId, position: Position): MaybePromise<PostId | undefined>;
  /** The post with its current counts and author. Null if it was deleted. */
  withCounts(row: PostRow): MaybePromise<PostRow | null>;
  /** Does not check visibility. */
  uncheckedPost(id: PostId): MaybePromise<CachedPost | null>;
  /** Like `uncheckedPost`, with everything up to date that this viewer's access depends on. */
  postToCheck(viewerId: UserId | null, id: PostId): MaybePromise<CachedPost | null>;
  /** Whether a feed may show the post as the ancestor of a reply. */
  showsAsAncestor(viewer: UserId | null, post: CachedPost): boolean;
  /** `id` is the quoting post. */
  quoteState(viewer: UserId | null, id: PostId): MaybePromise<'SHOWN' | 'REVOKED' | 'UNAVAILABLE'>;
  /** Use `Loaders.cachedViewer`, which calls this once per request. */
  viewer(id: UserId): MaybePromise<CachedViewer>;
  /** Undefined if the caller has to query the database. */
  relation(viewer: UserId | null, other: UserId, name: keyof Relation): MaybePromise<boolean | undefined>;
  /** The options of a follow or request that exists. Undefined if the caller has to query the database. */
  followOptions(follower: UserId, followee: UserId): { readonly notify: boolean; readonly hideReposts: boolean } | undefined;
  /** The mentioned users whom the viewer may see, in the order of the text. */
  mentionedUsers(viewer: UserId | null, id: PostId): MaybePromise<UserRow[]>;
  /** Undefined if the caller has to query the database. */
  repostTime(reposter: UserId, position: Position): RepostTime | undefined;
  /** Null if a feed may not show the post to a visitor. */
  publicCandidate(id: PostId): MaybePromise<PublicCandidate | null>;
  accountSummary(id: UserId): MaybePromise<AccountSummary>;
  /** Undefined if the caller has to query the database. */
  postSummary(viewer: CachedViewer | undefined, post: PostRow): MaybePromise<PostSummary | undefined>;
}

export type PostSet = keyof ViewerReactions | 'pinned';

/** `possiblyRequested` has every account with a pending follow request from the viewer, and may have others. */
export type ViewerSet = PostSet | 'followedThreads' | 'mutedThreads' | 'possiblyRequested';

/** The sets of ids that are cached for one viewer. */
export interface CachedViewer {
  /** Undefined if the caller has to query the database. */
  hasPost(set: PostSet, post: PostRow): boolean | undefined;
  /** Undefined if the caller has to query the database. */
  has(set: Exclude<ViewerSet, 'reposted'>, id: PostId | UserId): boolean | undefined;
  /** See `ViewerMarks.emoji`. Undefined if the caller has to query the database. */
  emojiOf(id: PostId): string | null | undefined;
  /** False if the set may have members. */
  isEmpty(set: ViewerSet): boolean;
}

/** Each method returns undefined if the caller has to query the database. */
export interface CachedThreads {
  /** Ends with the parent. */
  ancestorIds(id: PostId, count: number): MaybePromise<PostId[] | undefined>;
  /** Depth first, with older replies before newer ones. */
  descendantIds(viewer: UserId | null, id: PostId, count: number): MaybePromise<PostId[] | undefined>;
  line(viewer: UserId | null, id: PostId): MaybePromise<ThreadLine | undefined>;
  /** `id` is any post of the thread. */
  identify(id: PostId): MaybePromise<ThreadIdentity>;
  /** `id` is any post of the thread. */
  summary(viewer: UserId | null, id: PostId): MaybePromise<ThreadSummary | undefined>;
}

/** The row's counts and its author's profile may be stale. */
export interface CachedPost extends ResolvedPost {
  readonly isHiddenReply: boolean;
  /** Null if the post has no quote, or the quote was revoked. */
  readonly quotedAuthorId: UserId | null;
}

/** The loaders of a request. */
export interface CacheConsumer {
  /** The cache reflects every event up to `position`. */
  useCache(cache: HydrationCache, position: Position): void;
}

export interface Hydration {
  /** Lets a request read from the cache. Waits briefly for the cache to catch up with the read model, and does nothing if it cannot. */
  attachCache(loaders: CacheConsumer): Promise<void>;
}

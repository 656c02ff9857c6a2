import type { Handle, PostId, RunId, UserId } from '../events/ids.ts';
import type { Position } from '../events/position.ts';
import type { Credentials } from './accounts/credentials.ts';
import type { FindMostFollowed } from '../projections/most-followed.ts';
import type { WantedPost } from './posts/wanted-post.ts';
import type { CountsOfPost, PostCounts, UserCounts } from './counts.ts';
import type { Picture } from './media/picture.ts';

// What can be read: the queries that the gateway asks. Rows are plain and immutable; times are milliseconds since the epoch.

export const projectionNames = ['network', 'statistics'] as const;
export type ProjectionName = (typeof projectionNames)[number];

export interface UserRow extends UserCounts {
  readonly id: UserId;
  readonly handle: Handle;
  readonly name: string;
  readonly bio: string;
  readonly avatar?: Picture | null;
  readonly header?: Picture | null;
  readonly createdAt: number;
}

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
  readonly media?: readonly Picture[];
  /** Where it stands in the list that was read, if that is not the place of the post itself: it was reposted, liked or bookmarked there. */
  readonly entry?: { readonly position: Position; readonly repostedBy: UserId | null };
}

/** Lists of users that a user or a post has. */
export type UserList = 'followers' | 'following' | 'likedBy' | 'repostedBy' | 'blocked' | 'muted';

/** A user in such a list. `position` and `relatedAt` are those of the event that brought the user there; of blocks and mutes no time is kept. */
export interface RelatedUserRow {
  readonly user: UserRow;
  readonly relatedAt: number | null;
  readonly position: Position;
}

/** How one user stands to another. */
export interface Relation {
  readonly follows: boolean;
  readonly followedBy: boolean;
  readonly blocks: boolean;
  readonly blockedBy: boolean;
  readonly mutes: boolean;
}

/** What a user did with a post. */
export interface Marks {
  readonly liked: boolean;
  readonly reposted: boolean;
  readonly bookmarked: boolean;
}

/** What of a profile to read besides its plain posts. */
export interface ProfileFilter {
  readonly replies: boolean;
  readonly reposts: boolean;
}

export type NotificationKind = 'FOLLOW' | 'MENTION' | 'REPLY' | 'REPOST' | 'LIKE';

export interface NotificationRow {
  readonly recipient: UserId;
  readonly kind: NotificationKind;
  readonly actor: UserRow;
  /** What it is about; null for a follow. */
  readonly postId: PostId | null;
  readonly createdAt: number;
  readonly position: Position;
}

export interface RunRow {
  readonly id: RunId;
  readonly label: string;
  readonly startedAt: number;
  /** Null while it is open. */
  readonly endedAt: number | null;
  readonly position: Position;
  readonly amount: number;
  readonly elapsedSeconds: number;
  readonly byType: readonly {
    readonly type: string;
    readonly amount: number;
    readonly perSecond: number;
    readonly peakPerSecond: number;
  }[];
}

/** Part of a list that stands newest first. `after` and `before` are exclusive, in the sense of Relay: after = older. */
export interface PageRange {
  readonly after?: Position;
  readonly before?: Position;
  /** `first`: from the newest on; `last`: from the oldest on. Rows come newest first in both cases. */
  readonly take: 'first' | 'last';
  readonly count: number;
}

export interface Page<Row> {
  readonly rows: readonly Row[];
  readonly hasNextPage: boolean;
  readonly hasPreviousPage: boolean;
  /** The state that the page was read at, from the same snapshot; null before the first event. */
  readonly position: Position | null;
}

/** What is best among all that was found, the best first. */
export interface Best<Row> {
  readonly rows: readonly Row[];
  readonly position: Position | null;
}

export interface HashtagRow {
  readonly tag: string;
  /** Public posts that have it. */
  readonly postCount: number;
}

export interface PostsAsOf {
  readonly position: Position | null;
  readonly posts: readonly (PostRow | null)[];
}

/** One user may be told of the event at a position. */
export interface MaybeNotified {
  readonly recipient: UserId;
  readonly position: Position;
}

export interface NotificationsAsOf {
  readonly position: Position | null;
  readonly notifications: readonly (NotificationRow | null)[];
}

/** A post or a repost that stands in timelines no more. */
export interface GoneEntry {
  readonly postId: PostId;
  /** Who posted or reposted it. */
  readonly ownerId: UserId;
  /** Where it stood. */
  readonly position: Position;
  readonly endedAt: Position;
}

/** What a live subscription starts from, read in one snapshot (see "hand-over" in gateway/live). */
export interface HandOver {
  /** R: the position of the read model in this snapshot. */
  readonly position: Position | null;
  /** How the viewer stood to others. */
  readonly followees: readonly UserId[];
  readonly blocked: readonly UserId[];
  readonly blockedBy: readonly UserId[];
  readonly muted: readonly UserId[];
  /** Entries after the cursor up to R, oldest first; at most `limit + 1`, so that the caller sees when it is too many. */
  readonly entries: readonly PostRow[];
}

export interface ChangesHandOver extends HandOver {
  /** What went after the cursor, up to R; at most `limit + 1`. */
  readonly gone: readonly GoneEntry[];
  /** Has anything changed since the cursor in whom the viewer follows, mutes or blocks, or is blocked by, or in who is there at all? */
  readonly reset: boolean;
}

export interface ReadModel {
  /** The checkpoint of a projection: every event up to it is applied; null before the first. */
  position(projection: ProjectionName): Promise<Position | null>;

  usersById(ids: readonly UserId[]): Promise<(UserRow | null)[]>;
  userByHandle(handle: Handle): Promise<UserRow | null>;
  /** For log-in alone. */
  credentials(handle: Handle): Promise<Credentials | null>;
  // `viewer`: who looks, null for nobody. What a block or mute hides from the viewer is left out.

  postsById(wanted: readonly WantedPost[]): Promise<readonly (PostRow | null)[]>;
  /** The post whose creation stands there. */
  postIdAt(position: Position): Promise<PostId | null>;
  /** With the position of that snapshot. It tells a post that is gone from one that is not there again yet, after a crash of the database. */
  postsAsOf(ids: readonly PostId[]): Promise<PostsAsOf>;
  /** The same, also of authors who are suspended. */
  postsOfAllAsOf(ids: readonly PostId[]): Promise<PostsAsOf>;
  /** Those that are gone are left out. */
  countsOfPosts(ids: readonly PostId[]): Promise<ReadonlyMap<PostId, CountsOfPost>>;
  /** Is the repost of each of these events in force? One that was made again stands at its first place alone. */
  repostsAsOf(reposts: readonly Position[]): Promise<{ readonly position: Position | null; readonly inForce: readonly boolean[] }>;
  /** Those whom each post mentions. */
  mentions(viewer: UserId | null, posts: readonly PostId[]): Promise<UserRow[][]>;
  relations(viewer: UserId, others: readonly UserId[]): Promise<Relation[]>;
  marks(viewer: UserId, posts: readonly PostId[]): Promise<Marks[]>;

  /** `own`: false leaves out what the viewer wrote and reposted. */
  homeTimeline(viewer: UserId, range: PageRange, own?: boolean): Promise<Page<PostRow>>;
  publicTimeline(viewer: UserId | null, range: PageRange): Promise<Page<PostRow>>;
  /** `tag`: the key of a hashtag. */
  hashtagTimeline(viewer: UserId | null, tag: string, range: PageRange): Promise<Page<PostRow>>;
  likedPosts(viewer: UserId, range: PageRange): Promise<Page<PostRow>>;
  bookmarkedPosts(viewer: UserId, range: PageRange): Promise<Page<PostRow>>;
  notifications(recipient: UserId, range: PageRange): Promise<Page<NotificationRow>>;
  /** For each of them, what the recipient's list has at that position; null if nothing. */
  notificationsAt(wanted: readonly MaybeNotified[]): Promise<NotificationsAsOf>;
  /** Entries of these posts that went. */
  goneEntries(posts: readonly PostId[]): Promise<{ readonly position: Position | null; readonly entries: readonly GoneEntry[] }>;
  countNotifications(recipient: UserId, after: Position | null, max: number): Promise<number>;
  /** Above a post, the one that it answers last; at most `count`. */
  ancestors(viewer: UserId | null, post: PostId, count: number): Promise<readonly PostRow[]>;
  /** Below a post, depth first: `count` of them after the first `skip`. */
  thread(viewer: UserId | null, post: PostId, skip: number, count: number): Promise<readonly PostRow[]>;

  /** `words` as `searchWordsOf` gives them. An author or a prefix that is null has nothing. */
  searchPosts(
    viewer: UserId | null,
    search: { readonly words: readonly string[]; readonly authors: readonly (UserId | null)[] },
    range: PageRange,
  ): Promise<Page<PostRow>>;
  /** `findMostFollowed` makes it faster where very many fit. */
  searchUsers(
    viewer: UserId | null,
    search: { readonly words: readonly string[]; readonly handle: Handle | null },
    findMostFollowed: FindMostFollowed,
  ): Promise<Best<UserRow>>;
  searchHashtags(prefix: string | null): Promise<Best<HashtagRow>>;

  // The same range of the lists of many, in their order, from one snapshot.

  userTimelines(viewer: UserId | null, users: readonly UserId[], filter: ProfileFilter, range: PageRange): Promise<Page<PostRow>[]>;
  replies(viewer: UserId | null, posts: readonly PostId[], range: PageRange): Promise<Page<PostRow>[]>;
  userLists(viewer: UserId | null, list: UserList, owners: readonly (UserId | PostId)[], range: PageRange): Promise<Page<RelatedUserRow>[]>;

  /** Over all runs. */
  statistics(): Promise<{ readonly amount: number; readonly elapsedSeconds: number; readonly position: Position | null }>;
  runs(range: PageRange): Promise<Page<RunRow>>;
  runsById(ids: readonly RunId[]): Promise<(RunRow | null)[]>;

  /** One REPEATABLE READ snapshot. `after` undefined: no entries. */
  homeHandOver(viewer: UserId, after: Position | undefined, limit: number): Promise<HandOver>;
  homeChangesHandOver(viewer: UserId, after: Position, limit: number): Promise<ChangesHandOver>;
  userHandOver(viewer: UserId | null, owner: UserId, after: Position | undefined, limit: number): Promise<HandOver>;
  /** `tag`: null for all public posts. */
  publicHandOver(viewer: UserId | null, tag: string | null, after: Position | undefined, limit: number): Promise<HandOver>;
}

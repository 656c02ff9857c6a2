// The types of an extension module. This API is experimental. See docs/building/extensions.md.

// oxlint-disable typescript/no-explicit-any -- SQL and SDL determine these types, and `unknown` would need casts in JavaScript.

/**
 * The default export of an extension module. In JavaScript, annotate it with the JSDoc type `import('starling/extension').Extension`. In
 * TypeScript, write `export default { … } satisfies Extension`.
 */
export interface Extension {
  /** The version of this API. */
  readonly apiVersion: 1;
  /** Lowercase letters, digits and underscores, such as `running`. */
  readonly name: string;
  /** A positive integer. Increment it whenever you change a table's `map`, so that the tables are rebuilt from the event log. */
  readonly version: number;
  /** Read models, by table name. */
  readonly tables?: Readonly<Record<string, Table>>;
  /** Ranked feeds for the query `feed`, by name. A name has lowercase letters, digits and hyphens, and can replace a built-in feed. */
  readonly feeds?: Readonly<Record<string, Feed>>;
  /** GraphQL SDL. New types are named like `ExtRank`. Fields that you add to core types are named like `extRank`, and must be nullable. */
  readonly typeDefs?: string;
  readonly resolvers?: Resolvers;
  /** Runs before a post is created or edited. Return a message for the author to reject the post, or nothing to accept it. */
  readonly beforePost?: (post: Draft, context: ReadContext) => MaybePromise<string | null | undefined | void>;
}

type MaybePromise<Value> = Value | PromiseLike<Value>;

/** A JSON object that your product attached to a post or a record. */
export type Data = Readonly<Record<string, any>>;

/** `CHANNEL` is for a post in any channel. Treat an unknown value as private. */
export type Visibility = 'PUBLIC' | 'UNLISTED' | 'FOLLOWERS' | 'CHANNEL';

/** Each row derives from one post or record. Starling adds the columns `id`, `user_id`, `post_id` and `created_at`. */
export type Table = PostTable | RecordTable;

export interface PostTable extends TableOptions {
  readonly from: 'posts';
  /** Returns the post's row, or null for no row. It runs again after an edit. It must be synchronous and depend only on its argument. */
  readonly map: (post: SourcePost) => Row | null | undefined;
}

export interface RecordTable extends TableOptions {
  /** `records:` and the name of a collection. */
  readonly from: `records:${string}`;
  /** Returns the record's row, or null for no row. It must be synchronous and depend only on its argument. */
  readonly map: (record: SourceRecord) => Row | null | undefined;
}

interface TableOptions {
  /** PostgreSQL types, by column name. Every column is nullable. */
  readonly columns: Readonly<Record<string, ColumnType>>;
  /** Each index is a list of columns, such as `['user_id', 'created_at']`. */
  readonly indexes?: readonly (readonly string[])[];
  /**
   * Also includes unlisted and followers-only posts, the records on them, and private and limited accounts. Your resolvers are then
   * responsible for not revealing them.
   */
  readonly includeNonPublic?: boolean;
  /** Also includes posts in channels, and the records on them. It requires `includeNonPublic`. */
  readonly includeChannels?: boolean;
}

export type ColumnType = 'text' | 'integer' | 'bigint' | 'double precision' | 'boolean' | 'timestamptz' | 'uuid' | 'jsonb';

/** Values by column name. An omitted column is null. */
export type Row = Readonly<Record<string, unknown>>;

export interface SourcePost {
  readonly id: string;
  readonly userId: string;
  readonly text: string;
  readonly data: Data | null;
  readonly visibility: Visibility;
  readonly channelId: string | null;
  readonly topics: readonly string[];
}

export interface SourceRecord {
  readonly userId: string;
  readonly key: string;
  readonly postId: string | null;
  readonly data: Data | null;
}

/** A ranked feed. See docs/building/feeds.md. */
export interface Feed<Loaded = any> {
  /** The lists from which the feed takes its candidates, unless the request names another. */
  readonly sources: readonly FeedSource[];
  /** Includes only posts that were written in this period, unless the request names another. */
  readonly period?: FeedPeriod;
  /** The most posts by one author among any 20 consecutive ones. Other posts move down, and are dropped if no other authors are left. */
  readonly postsPerAuthor?: number;
  /** Runs once for each ranking, with all candidates. Its result is passed to `score`. */
  readonly load?: (posts: readonly FeedPost[], context: ReadContext) => MaybePromise<Loaded>;
  /** Returns a finite number, which is higher for a better post, or null to leave the post out. It must be synchronous and quick. */
  readonly score: (post: FeedPost, loaded: Loaded) => number | null;
}

/** `home` is the viewer's home timeline, `liked` has what the users they follow have liked, and `popular` has the site's public posts. */
export type FeedSource = 'home' | 'liked' | 'popular' | { readonly channel: string } | { readonly tag: string } | { readonly user: string };

export type FeedPeriod = 'DAY' | 'WEEK' | 'MONTH';

export type FeedReason = 'FOLLOWED' | 'REPOSTED' | 'LIKED' | 'POPULAR' | 'RECENT';

/** A candidate for a feed. It is never a reply. */
export interface FeedPost {
  readonly id: string;
  /** The author's id. */
  readonly userId: string;
  readonly channelId: string | null;
  /** It has a fraction, and is never negative. */
  readonly ageHours: number;
  /** The number of accounts that liked it. As in `reposts` and `replies`, its author and limited and suspended accounts do not count. */
  readonly likes: number;
  readonly reposts: number;
  /** The number of accounts that replied to it directly, except with a followers-only or hidden reply. */
  readonly replies: number;
  readonly hasMedia: boolean;
  readonly topics: readonly string[];
  readonly data: Data | null;
  /** How it became a candidate. Clients get this as `FeedEdge.reason`. */
  readonly reason: FeedReason;
  /** How many users whom the viewer follows have recently liked it. It is 0 unless the feed has the source `liked`. */
  readonly likedByFollows: number;
  /** Whether the viewer has liked it. An old like may be missed. */
  readonly viewerLikes: boolean;
  /** Whether the viewer wrote it. */
  readonly isOwn: boolean;
  /** Whether the viewer follows the author. */
  readonly viewerFollows: boolean;
  /** Whether the author follows the viewer. */
  readonly followsViewer: boolean;
}

/** A post as it would be published. */
export interface Draft {
  /** The id of the post that is being edited, or null for a new post. */
  readonly id: string | null;
  readonly userId: string;
  readonly text: string;
  readonly contentWarning: string | null;
  readonly pollOptions: readonly string[];
  /** One for each image. It is empty if the image has none. */
  readonly altTexts: readonly string[];
  /** For an edit, this includes the files that the post has already. */
  readonly media: readonly DraftMedia[];
  readonly data: Data | null;
  /** Who can read the post, after the author's default has been applied. */
  readonly visibility: Visibility;
  /** The id of the channel that the post is in. */
  readonly channelId: string | null;
  readonly topics: readonly string[];
  /** The id of the post that this one replies to. */
  readonly inReplyTo: string | null;
  /** The id of the post that this one quotes. */
  readonly quotedPostId: string | null;
}

/** An image, a video or an audio file of a post. */
export interface DraftMedia {
  /** The files of an upload never change, so you can cache the result of a check under this id. */
  readonly id: string;
  readonly type: 'IMAGE' | 'VIDEO' | 'AUDIO';
  /** In pixels, as is `height`. */
  readonly width: number;
  readonly height: number;
  readonly animated: boolean;
  /** Empty if there is none. */
  readonly altText: string;
  /**
   * Loads the file that readers would get into memory. `small` is a still preview, and the default is `original`. Resolves to null for a
   * post from another server, which keeps its own files.
   */
  readonly read: (variant?: 'original' | 'small') => Promise<MediaFile | null>;
}

export interface MediaFile {
  /** `image/jpeg`, `image/webp`, `video/mp4` or `audio/mp4`. */
  readonly contentType: string;
  readonly bytes: Uint8Array;
}

/** Resolvers by type name and field name. A field of your own type needs no resolver if its parent has a property of the same name. */
export interface Resolvers {
  readonly Query?: Readonly<Record<string, Resolver<undefined>>>;
  readonly Mutation?: Readonly<Record<string, Resolver<undefined, Context>>>;
  readonly Post?: Readonly<Record<string, Resolver<PostReference>>>;
  readonly User?: Readonly<Record<string, Resolver<UserReference>>>;
  readonly [type: `Ext${string}`]: Readonly<Record<string, Resolver>>;
}

export type Resolver<Parent = any, ResolverContext = ReadContext> = (parent: Parent, args: any, context: ResolverContext) => unknown;

/** A post that the viewer can see. Return it from a field of type `Post`. */
export interface PostReference {
  readonly id: string;
  /** The author's id. */
  readonly userId: string;
}

/** An active account. Return it from a field of type `User`. */
export interface UserReference {
  readonly id: string;
}

/** The context of every resolver and of `beforePost`. All ids are those of the GraphQL API. */
export interface ReadContext {
  /** The id of the user who made the request, or null. */
  readonly viewerId: string | null;
  /** Whether the request was made with a server key. For a scheduled post, this is the request that last saved it. */
  readonly hasServerKey: boolean;
  /** Runs one read-only statement on your tables. Refer to `values` as `$1`, `$2` and so on. */
  readonly sql: <Result = any>(text: string, values?: readonly unknown[]) => Promise<Result[]>;
  /**
   * Combines the lookups of a request, so that a page of posts needs one statement. Calls with the same `name` and field arguments share
   * one call of `load`, which returns the values by key. Resolves to the value for `key`, if there is one.
   */
  readonly batch: <Key extends string | number, Value>(
    name: string,
    key: Key,
    load: (keys: readonly Key[]) => MaybePromise<ReadonlyMap<Key, Value>>,
  ) => Promise<Value | undefined>;
  /** Resolves to null if the post does not exist or the viewer cannot see it. */
  readonly post: (id: string | null) => Promise<PostReference | null>;
  /** Resolves to null if the account does not exist, or is suspended or deleted. */
  readonly user: (id: string | null) => Promise<UserReference | null>;
  /** Resolves to your product's id for a user, or to null if the account has none. It works for every viewer, so take care whom you show it. */
  readonly externalId: (userId: string | null) => Promise<string | null>;
  /** Creates an error for you to throw. Clients see its message, whereas any other error is masked. `code` defaults to `BAD_USER_INPUT`. */
  readonly error: (message: string, code?: 'BAD_USER_INPUT' | 'UNAUTHENTICATED' | 'FORBIDDEN') => Error;
}

/** The context of a mutation. */
export interface Context extends ReadContext {
  /** Stores a record as the viewer, who can have one for each collection and key. */
  readonly createRecord: (input: NewRecord) => Promise<RecordPayload>;
  /** Deletes one of the viewer's records. */
  readonly deleteRecord: (input: RecordKey) => Promise<RecordPayload>;
}

export interface RecordKey {
  readonly collection: string;
  readonly key: string;
  /** Makes the change idempotent. Take it from an argument of your mutation. */
  readonly commandId?: string | null;
}

export interface NewRecord extends RecordKey {
  readonly postId?: string | null;
  readonly data?: Data | null;
  /** The id of a user to notify, who can then read the collection, key and data. Each key notifies them only once. */
  readonly notify?: string | null | undefined;
}

/** Return it from a field of type `RecordPayload`. */
export interface RecordPayload {
  readonly commandId: string | null;
  /** Null if the change was rejected. */
  readonly position: string | null;
  readonly userErrors: readonly { readonly code: string; readonly message: string }[];
}

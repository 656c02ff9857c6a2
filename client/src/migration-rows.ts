/**
 * A row of a migration. With `deleted`, it stands for something that your product no longer has. A newer row can restore a deleted user,
 * channel or post for 30 days, unless the deletion is `permanent`.
 */
export type MigrationRow =
  | Row<{ type: 'user'; id: Id }, { handle: string; name: string; bio: string; locked: boolean; bot: boolean; data: Data }>
  | Row<{ type: 'channel'; id: Id; name: string; access: Access }, ChannelFields>
  | Row<{ type: 'channel'; id: Id; deleted: true }, ChannelFields>
  | Row<{ type: 'block'; blocker: Id; blocked: Id }>
  | Row<{ type: 'follow'; follower: Id; followee: Id }>
  | Row<{ type: 'membership'; user: Id; channel: Id }, { role: 'MEMBER' | 'MANAGER' | 'BANNED' }>
  | Row<{ type: 'post'; id: Id; author: Id; createdAt: Time }, PostFields>
  | Row<{ type: 'post'; id: Id; deleted: true }, PostFields>
  | Row<{ type: 'repost'; user: Id; post: Id }>
  | Row<{ type: 'like'; user: Id; post: Id }, { emoji: string }>
  | Row<{ type: 'record'; user: Id; collection: string; key: string }, { data: Data }>;

export type RowOfType<Type> = MigrationRow & { readonly type: Type };

/** An id of your product. */
type Id = string | number | bigint;
/** A `Date`, or a time in ISO 8601 format. */
type Time = string | Date;
type Data = Record<string, unknown>;
type Access = 'OPEN' | 'APPROVAL' | 'INVITATION';
type Optional<Fields> = { readonly [Name in keyof Fields]?: Fields[Name] | null | undefined };
type Row<Needed, Others = unknown> = Readonly<Needed> &
  Optional<Omit<Others & { createdAt: Time; updatedAt: Time; deleted: boolean; permanent: boolean }, keyof Needed>>;

interface ChannelFields {
  name: string;
  description: string;
  access: Access;
  posting: 'MEMBERS' | 'MANAGERS';
}

interface PostFields {
  author: Id;
  text: string;
  inReplyTo: Id;
  channel: Id;
  topics: readonly string[];
  mentions: readonly Id[];
  visibility: 'PUBLIC' | 'UNLISTED' | 'FOLLOWERS';
  contentWarning: string;
  language: string;
  sensitive: boolean;
  editedAt: Time;
  whoMayAnswer: 'EVERYBODY' | 'FOLLOWED' | 'MENTIONED' | 'NOBODY';
  /** A moderator has locked the thread that this post starts. */
  locked: boolean;
  /** Its author can still read it, and a later row can undo this for 30 days. */
  removed: boolean;
  removalReason: string;
  data: Data;
}

import type { Handle } from '../../../../platform/handle.ts';
import type { PostDetails } from '../../../content/posts/details.ts';
import type { PostVisibility } from '../../../content/posts/input.ts';
import type { ChannelRules } from '../../../model/values/channel.ts';
import type { DataJson } from '../../../model/values/data.ts';
import type { ReplyRule } from '../../../content/threads/events.ts';

// The format of a migration, as docs/building/migration-rows.md describes it. Users, channels and posts are named by the product's own ids.

export type MigrationRow = UserRow | ChannelRow | BlockRow | FollowRow | MembershipRow | PostRow | RepostRow | LikeRow | RecordRow;

/** In the order in which they must be written. Posts and reposts share timelines, so they are written together. */
export const rowTypes = ['user', 'channel', 'block', 'follow', 'membership', 'post', 'repost', 'like', 'record'] as const;

export type RowType = (typeof rowTypes)[number];

export interface Common {
  readonly line: number;
  /** Both times are in milliseconds since the epoch. */
  readonly createdAt: number | undefined;
  readonly updatedAt?: number;
  /** It does not exist in the product any more. */
  readonly deleted?: true;
  /** The deletion of a user, a channel or a post cannot be undone. */
  readonly permanent?: true;
}

export interface UserRow extends Common {
  readonly type: 'user';
  readonly id: string;
  readonly handle: Handle | undefined;
  readonly name: string | undefined;
  /** An update clears a field that is null, and keeps one that is undefined. */
  readonly bio: string | null | undefined;
  readonly data: DataJson | null | undefined;
  readonly locked: boolean | undefined;
  readonly bot?: boolean | undefined;
}

export interface ChannelRow extends Common {
  readonly type: 'channel';
  readonly id: string;
  /** Only a deleted channel can lack a name and `access`. */
  readonly name: string | undefined;
  readonly access: ChannelRules['access'] | undefined;
  readonly posting: ChannelRules['posting'] | undefined;
  readonly description: string | undefined;
}

/** An update keeps a field that is undefined, except for `removed`. */
export interface PostState {
  readonly removed?: boolean | undefined;
  readonly removalReason?: string | undefined;
  readonly sensitive?: boolean | undefined;
  readonly editedAt?: number | undefined;
  /** Only the first post of a thread has these two. */
  readonly replyRule?: ReplyRule | undefined;
  readonly locked?: boolean | undefined;
}

export interface PostRow extends Common, PostState {
  readonly type: 'post';
  readonly id: string;
  /** Only a deleted post can lack an author and a date. */
  readonly author: string | undefined;
  readonly text: string;
  readonly inReplyTo: string | undefined;
  readonly channel: string | undefined;
  readonly mentions: readonly string[];
  readonly visibility: PostVisibility | undefined;
  readonly details: Pick<PostDetails, 'contentWarning' | 'sensitive' | 'language' | 'data' | 'visibility' | 'topics'>;
}

export interface FollowRow extends Common {
  readonly type: 'follow';
  readonly follower: string;
  readonly followee: string;
}

export interface BlockRow extends Common {
  readonly type: 'block';
  readonly blocker: string;
  readonly blocked: string;
}

export const memberRoles = ['MEMBER', 'MANAGER', 'BANNED'] as const;

export interface MembershipRow extends Common {
  readonly type: 'membership';
  readonly user: string;
  readonly channel: string;
  readonly role: (typeof memberRoles)[number];
}

export interface LikeRow extends Common {
  readonly type: 'like';
  readonly user: string;
  readonly post: string;
  /** Without it, a new like is a heart, and an existing one keeps its emoji. */
  readonly emoji?: string;
}

export interface RepostRow extends Omit<LikeRow, 'type' | 'emoji'> {
  readonly type: 'repost';
}

/** In a record's key, this stands for Starling's id of the record's post, which the product cannot know in advance. */
export const postIdMark = '{post}';

export interface RecordRow extends Common {
  readonly type: 'record';
  readonly user: string;
  readonly collection: string;
  readonly key: string;
  readonly post: string | undefined;
  readonly data: DataJson | undefined;
}

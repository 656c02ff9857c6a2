import { hash } from 'node:crypto';
import type { Handle } from '../../../src/platform/handle.ts';
import type { UserId } from '../../../src/events/ids.ts';
import type { PostId } from '../../../src/network/model/values/post-id.ts';
import type { ChannelKind } from '../../../src/network/feeds/notifications/notification.ts';

// The reference model's records of users, channels and posts.

export interface ModelUser {
  readonly id: UserId;
  handle: Handle;
  readonly place: string;
  readonly createdAt: number;
  /** Digests of the columns that hold texts. */
  readonly texts: UserTexts;
  /** The account status. Suspended and deleted accounts are hidden from everyone. */
  standing: 'active' | 'suspended' | 'deleted';
  followers: number;
  /** Pending follow requests, if the account is private. */
  requests?: Map<UserId, When> | undefined;
  readonly followees: Map<UserId, { readonly place: string; readonly time: number; readonly acceptedAt?: string }>;
  /** For each followee, the place at which an option was turned on. */
  readonly followOptions: Map<UserId, Partial<Record<'notify' | 'hideReposts', string | undefined>>>;
  /** Follows that a block ended or prevented. The user's actor still has them in its state, and may record an unfollow. */
  readonly lostFollows: Set<UserId>;
  readonly blocked: Set<UserId>;
  readonly blockedBy: Set<UserId>;
  readonly muted: Set<UserId>;
  /** In the order of the log. */
  readonly posts: Map<PostId, ModelPost>;
  readonly reposts: Map<PostId, When>;
}

/** Members follow a channel, and a ban is a block. Its `posts` also belong to their authors. */
export interface ModelChannel extends ModelUser {
  access: string;
  posting: string;
  readonly managers: Set<UserId>;
  /** Maps each invited user to the manager who sent the invitation, if it names one. */
  readonly invited: Map<UserId, UserId | undefined>;
  /** The notifications that its events have caused, in the order of the log. */
  notices: ModelNotice[];
  /** How often each user has asked to join since they were last accepted. */
  readonly requestCounts: Map<UserId, number>;
  notifyDefault?: { readonly setting: string; readonly place: string };
  /** The users whose last choice was not to be notified. */
  readonly optOuts: Set<UserId>;
}

export interface ModelNotice {
  readonly recipient: UserId;
  readonly kind: ChannelKind;
  readonly removedId?: PostId;
  readonly actor: UserId;
  readonly place: string;
}

export interface ModelPost {
  readonly id: PostId;
  readonly author: UserId;
  readonly channel: UserId | null;
  readonly commit: number;
  readonly place: string;
  readonly createdAt: number;
  readonly inReplyTo: PostId | null;
  readonly parentAuthor: UserId | null;
  readonly isPublic: boolean;
  readonly mentioned: readonly UserId[];
  readonly text: string;
  readonly likes: Set<UserId>;
  readonly reposters: Set<UserId>;
  replies: number;
}

export interface When {
  readonly commit: number;
  readonly place: string;
  readonly time: number;
}

/** A user's text columns. */
export interface UserTexts {
  name: string;
  bio: string;
  password_hash: string;
}

export function canReadChannel({ id, access, standing, blocked }: ModelChannel, reader: ModelUser): boolean {
  return standing === 'active' && (access === 'OPEN' ? !blocked.has(reader.id) : reader.followees.has(id));
}

/** An invitation is void while its sender is suspended. */
export function isInvited({ invited }: ModelChannel, user: UserId, users: ReadonlyMap<UserId, ModelUser>): boolean {
  const sender = invited.get(user);
  return invited.has(user) && (sender === undefined || users.get(sender)!.standing === 'active');
}

export function digestsOf({ name, bio, password_hash }: UserTexts): UserTexts {
  return { name: digestOf(name), bio: digestOf(bio), password_hash: digestOf(password_hash) };
}

export function digestOf(...texts: readonly string[]): string {
  return hash('sha256', JSON.stringify(texts), 'base64url').slice(0, 16);
}

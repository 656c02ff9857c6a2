import { customIdOf, parseUserId, uuidVersionAt, type UserId } from '../../../events/ids.ts';
import type { Image } from './image.ts';

// A channel is an account without a login. It has a stream and an actor, and reuses the events of accounts: its members follow it, a private
// one is locked, and a ban is a block. It has no row in `users`, so nothing that lists, finds or federates users can come across one.

export const channelAccesses = ['OPEN', 'APPROVAL', 'INVITATION'] as const;
export const channelPostings = ['MEMBERS', 'MANAGERS'] as const;

export interface ChannelRules {
  readonly access: (typeof channelAccesses)[number];
  readonly posting: (typeof channelPostings)[number];
}

export interface ChannelRow extends ChannelRules {
  readonly id: UserId;
  readonly name: string;
  readonly description: string;
  readonly picture: Image | null;
  readonly status: 'ACTIVE' | 'SUSPENDED' | 'DELETED';
  /** Only members may learn who they are. */
  readonly managerIds: readonly UserId[];
}

/** The channel of a post. Each post carries whether it is open, so a channel that becomes private must narrow them all. */
export interface PostChannel {
  readonly id: UserId;
  readonly open?: true;
}

/** A user's id is a UUID of version 5, and a channel's of version 8. Events and rows therefore need no lookup to tell them apart. */
export const isChannelId = (id: string): boolean => id[uuidVersionAt] === '8';

/** `isChannelId` in SQL. Partial indexes match only this exact expression. */
export const isChannel = (id: string): string => `(get_byte(uuid_send(${id}), 6) >> 4 = 8)`;

export function parseChannelId(text: string): UserId | undefined {
  return isChannelId(text) ? parseUserId(text) : undefined;
}

/** The same seed gives the same id, so that a repeated request reaches the actor of the first one. */
export function deriveChannelId(seed: string, namespace: string): UserId {
  return customIdOf(`channel ${seed}`, namespace) as UserId;
}

/** A deleted channel keeps its id, so its successor takes the next `number`. */
export const externalChannelId = (externalId: string, namespace: string, number = 0): UserId =>
  deriveChannelId(`external ${number} ${externalId}`, namespace);

export function isPostChannel(value: unknown): value is PostChannel {
  const { id, open = true, ...rest } = (value ?? {}) as Record<string, unknown>;
  return typeof id === 'string' && parseChannelId(id) !== undefined && open === true && Object.keys(rest).length === 0;
}

export const channelUrl = (publicUrl: string, id: UserId): string => `${publicUrl}/channels/${id}`;

/** Stands for a name that the viewer may not learn. */
export const unknownChannelName = '…';

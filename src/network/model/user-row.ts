import type { Handle, UserId } from '../../events/ids.ts';
import type { Picture } from './picture.ts';

export interface UserRow extends UserCounts {
  readonly id: UserId;
  readonly handle: Handle;
  readonly name: string;
  readonly bio: string;
  readonly avatar?: Picture | null;
  readonly header?: Picture | null;
  readonly createdAt: number;
}

// Counts and times come as text, like every 64-bit integer.

export const userCountColumns = 'users.post_count, users.follower_count, users.following_count';

export interface UserCountColumns {
  readonly post_count: string;
  readonly follower_count: string;
  readonly following_count: string;
}

export function userCounts(found: UserCountColumns): UserCounts {
  return {
    postCount: Number(found.post_count),
    followerCount: Number(found.follower_count),
    followingCount: Number(found.following_count),
  };
}

/** Columns of a user as queries select them from `users`. */
export const userColumns = `users.id as user_id, users.handle, users.name, users.bio, users.avatar, users.header,
  users.created_at as user_created_at, ${userCountColumns}`;

export interface UserColumns extends UserCountColumns {
  readonly user_id: UserId;
  readonly handle: Handle;
  readonly name: string;
  readonly bio: string;
  readonly avatar: string | null;
  readonly header: string | null;
  readonly user_created_at: string;
}

export function userRow(found: UserColumns): UserRow {
  return {
    id: found.user_id,
    handle: found.handle,
    name: found.name,
    bio: found.bio,
    createdAt: Number(found.user_created_at),
    ...userCounts(found),
    ...(found.avatar !== null && { avatar: JSON.parse(found.avatar) as Picture }),
    ...(found.header !== null && { header: JSON.parse(found.header) as Picture }),
  };
}

// What others change of users and posts all the time.

export interface UserCounts {
  readonly postCount: number;
  readonly followerCount: number;
  readonly followingCount: number;
}

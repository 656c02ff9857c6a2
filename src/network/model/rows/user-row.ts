import type { AccountKey, Handle } from '../../../platform/handle.ts';
import type { UserId } from '../../../events/ids.ts';
import type { Image } from '../values/image.ts';
import { column, selectList, type Complete, type Selected } from '../sql/selection.ts';
import type { RemoteProfile } from '../values/remote.ts';
import { addressOfHandle } from '../../../text/addresses.ts';
import type { DataJson } from '../values/data.ts';

/** A labeled line of plain text in a profile, such as a website or pronouns. */
export type ProfileField = { readonly name: string; readonly value: string };

export interface UserRow extends UserCounts {
  readonly id: UserId;
  readonly handle: Handle;
  /** Absent if it is the handle. Use `keyOf`. */
  readonly key?: AccountKey;
  /** Other servers know the account by an earlier handle, because they may know another account by this one. */
  readonly keepsAddress?: boolean;
  readonly name: string;
  readonly bio: string;
  readonly avatar?: Image | null;
  readonly header?: Image | null;
  readonly fields?: readonly ProfileField[];
  readonly bot?: boolean;
  readonly data?: DataJson | null;
  /** Set if the account is on another server. */
  readonly remote?: RemoteProfile;
  /** The user's new account, which may have been suspended or deleted since. */
  readonly movedTo?: UserId;
  readonly createdAt: number;
}

/** The account that a handle resolves to, for a handle that has been part of a rename. */
export interface Holder {
  readonly account: { readonly id: UserId; readonly key: AccountKey } | null;
}

export interface UserCounts {
  readonly postCount: number;
  readonly followerCount: number;
  readonly followingCount: number;
}

const countSelection = {
  post_count: column<string>('users.post_count'),
  follower_count: column<string>('users.follower_count'),
  following_count: column<string>('users.following_count'),
};

const selection = {
  user_id: column<UserId>('users.id'),
  handle: column<Handle>('users.handle'),
  user_key: column<AccountKey | null>('nullif(users.user_key, users.handle)'),
  keeps_address: column<boolean>('users.keeps_address'),
  name: column<string>('users.name'),
  bio: column<string>('users.bio'),
  avatar: column<string | null>('users.avatar'),
  header: column<string | null>('users.header'),
  profile_fields: column<string | null>('users.profile_fields'),
  bot: column<boolean>('users.bot'),
  user_data: column<DataJson | null>('users.user_data'),
  user_remote: column<string | null>('users.remote_profile'),
  moved_to: column<UserId | null>('users.moved_to'),
  user_created_at: column<string>('users.created_at'),
  ...countSelection,
};

export const userColumns = selectList(selection);
export type UserColumns = Selected<typeof selection>;

export const userCountColumns = selectList(countSelection);
export type UserCountColumns = Selected<typeof countSelection>;

export function userCounts(found: UserCountColumns): UserCounts {
  return {
    postCount: Number(found.post_count),
    followerCount: Number(found.follower_count),
    followingCount: Number(found.following_count),
  };
}

export function userRow(found: UserColumns): UserRow {
  const row = {
    id: found.user_id,
    handle: found.handle,
    name: found.name,
    bio: found.bio,
    createdAt: Number(found.user_created_at),
    ...userCounts(found),
    ...(found.user_key !== null && { key: found.user_key }),
    ...(found.keeps_address && { keepsAddress: true }),
    ...(found.avatar !== null && { avatar: JSON.parse(found.avatar) as Image }),
    ...(found.header !== null && { header: JSON.parse(found.header) as Image }),
    ...(found.profile_fields !== null && { fields: JSON.parse(found.profile_fields) as ProfileField[] }),
    ...(found.bot && { bot: true }),
    ...(found.user_data !== null && { data: found.user_data }),
    ...(found.user_remote !== null && { remote: JSON.parse(found.user_remote) as RemoteProfile }),
    ...(found.moved_to !== null && { movedTo: found.moved_to }),
  };
  return row satisfies Complete<typeof row, UserRow>;
}

export const keyOf = ({ key, handle }: Pick<UserRow, 'key' | 'handle'>): AccountKey => key ?? (handle as AccountKey);

/** The time to show. The `createdAt` of a remote user is when this site first saw them. */
export const joinedAt = ({ createdAt, remote }: UserRow): number => remote?.publishedAt ?? createdAt;

/** The `name@host` by which other servers know a remote user. */
export const remoteAddressOf = ({ handle, remote }: Pick<UserRow, 'handle' | 'remote'>): string =>
  remote?.address ?? addressOfHandle(handle);

export const profileUrl = (publicUrl: string, { handle }: UserRow): string => `${publicUrl}/@${handle}`;

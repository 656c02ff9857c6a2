import type { LogId, UserId } from '../../../events/ids.ts';
import type { PostId } from '../../model/values/post-id.ts';
import { unpackPosition, type Position } from '../../../events/position.ts';
import { readPages, type List, type Page, type PageRange, type Rows } from '../../../projections/pages.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { isInactive, isBlocked } from '../../visibility/accounts-sql.ts';
import { userColumns, userRow, type UserColumns, type UserRow } from '../../model/rows/user-row.ts';
import { live } from '../../model/sql/live-schema.ts';
import { isChannel } from '../../model/values/channel.ts';
import { isValidInvitation } from '../../visibility/invitations-sql.ts';
import { isShutOutOfChannel } from '../../visibility/sql.ts';
import { isListedFor, isShownFollow } from '../../identity/privacy/listing.ts';

/** The lists of users that belong to a user, a post or a channel. */
export type UserList = 'followers' | 'following' | 'requests' | 'likedBy' | 'repostedBy' | 'blocked' | 'muted' | 'invited' | 'managers';

/** `position` and `relatedAt` come from the event that added the user to the list. Blocks and mutes have no `relatedAt`. */
export interface RelatedUserRow {
  readonly user: UserRow;
  readonly relatedAt: number | null;
  readonly position: Position;
}

/** The directory's rules apply to all of `listedFollowers`, and to those follows of the `shown` lists that came with an account. */
type ListName = UserList | 'listedFollowers' | 'shownFollowers' | 'shownFollowing';

/** An SQL condition on a row of `likes`, for the post `owner.id` and the viewer `$4`. */
export const isListedLiker = `not ${isBlocked('$4::uuid', 'likes.user_id')} and not ${isShutOutOfChannel('$4::uuid', 'owner.id')}`;

/**
 * `ownerColumn` identifies the list's owner, and `$4` is the viewer. Users who have a block with the viewer are omitted, and their follower
 * and following lists appear empty. The list of blocked users is visible only to its owner.
 */
function defineUserList(name: ListName, table: string, ownerColumn: string, userColumn: string, timeColumn = 'null::bigint'): List {
  const other = `${table}.${userColumn}` as const;
  const defaultFilter = `and not ${isBlocked('$4::uuid', other)}`;
  const profileFilter = `${defaultFilter} and not ${isBlocked('$4::uuid', 'owner.id')}`;
  const followingFilter = `${profileFilter} and not ${isChannel(other)}`;
  const blockListFilter = `and ${ownerColumn} = $4::uuid and not ${isInactive(other)}`;
  const filters: Partial<Record<ListName, string>> = {
    blocked: blockListFilter,
    followers: profileFilter,
    listedFollowers: `and ${isListedFor('$4::uuid', other)}`,
    shownFollowers: `${profileFilter} and ${isShownFollow('$4::uuid')}`,
    following: followingFilter,
    shownFollowing: `${followingFilter} and ${isShownFollow('$4::uuid')}`,
    invited: `${defaultFilter} and ${isValidInvitation(table)} is true`,
    likedBy: `and ${isListedLiker}`,
  };
  const filter = filters[name] ?? defaultFilter;
  return {
    name,
    schema: live,
    entries: (condition) =>
      `select ${other} as other, place, ${timeColumn} as related_at from ${live}.${table} where ${ownerColumn} = owner.id ${filter} and ${condition}`,
  };
}

const lists: { readonly [Name in ListName]: List } = {
  followers: defineUserList('followers', 'follows', 'followee', 'follower', 'followed_at'),
  listedFollowers: defineUserList('listedFollowers', 'follows', 'followee', 'follower', 'followed_at'),
  following: defineUserList('following', 'follows', 'follower', 'followee', 'followed_at'),
  shownFollowers: defineUserList('shownFollowers', 'follows', 'followee', 'follower', 'followed_at'),
  shownFollowing: defineUserList('shownFollowing', 'follows', 'follower', 'followee', 'followed_at'),
  requests: defineUserList('requests', 'follow_requests', 'followee', 'follower', 'followed_at'),
  likedBy: defineUserList('likedBy', 'likes', 'post_id', 'user_id', 'reacted_at'),
  repostedBy: defineUserList('repostedBy', 'reposts', 'post_id', 'user_id', 'reacted_at'),
  blocked: defineUserList('blocked', 'blocks', 'blocker', 'blocked'),
  muted: defineUserList('muted', 'mutes', 'muter', 'muted'),
  invited: defineUserList('invited', 'channel_invitations', 'channel_id', 'user_id'),
  managers: defineUserList('managers', 'channel_managers', 'channel_id', 'user_id'),
};

export const relatedRows: Rows<UserColumns & { readonly related_at: string | null }, RelatedUserRow> = {
  columns: `page.place, page.related_at, ${userColumns}`,
  from: `page join ${live}.users on users.id = page.other`,
  toRow: (logId, found) => ({
    user: userRow(found),
    relatedAt: found.related_at === null ? null : Number(found.related_at),
    position: unpackPosition(logId, found.place),
  }),
};

/** Returns one page per owner, in the same order. Each page has the most recently added user first. */
export function readUserLists(
  db: Queryable,
  logId: LogId,
  viewer: UserId | null,
  list: ListName,
  owners: readonly (UserId | PostId)[],
  range: PageRange,
): Promise<Page<RelatedUserRow>[]> {
  return readPages(db, logId, lists[list], relatedRows, range, owners, [viewer]);
}

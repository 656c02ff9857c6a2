import type { LogId, UserId } from '../../../events/ids.ts';
import type { PostId } from '../../model/post-id.ts';
import { positionOf } from '../../../events/position.ts';
import { readPages } from '../../../projections/pages.ts';
import type { List, Page, PageRange, Rows } from '../../../projections/pages.ts';
import type { Session } from '../../../projections/postgres/database.ts';
import { isInactive, isBlocked } from '../../visibility/accounts-sql.ts';
import { userColumns, userRow } from '../../model/user-row.ts';
import type { UserColumns, UserRow } from '../../model/user-row.ts';
import { live } from '../../model/live-schema.ts';
import type { Position } from '../../../events/position.ts';

/** Lists of users that a user or a post has. */
export type UserList = 'followers' | 'following' | 'requests' | 'likedBy' | 'repostedBy' | 'blocked' | 'muted';

/** A user in such a list. `position` and `relatedAt` are those of the event that brought the user there; of blocks and mutes no time is kept. */
export interface RelatedUserRow {
  readonly user: UserRow;
  readonly relatedAt: number | null;
  readonly position: Position;
}

/**
 * `own`: the column that says whose list it is. Whom `$4` blocks, or is blocked by, is left out, and shows nobody either. The list of blocks is for its
 * owner alone.
 */
function listOf(name: UserList, table: string, own: string, column: string, at = 'null::bigint'): List {
  const other = `${table}.${column}` as const;
  const others = `and not ${isBlocked('$4::uuid', other)}`;
  const ofProfile = `${others} and not ${isBlocked('$4::uuid', 'owner.id')}`;
  const ofBlocks = `and ${own} = $4::uuid and not ${isInactive(other)}`;
  const shown = name === 'blocked' ? ofBlocks : table === 'follows' ? ofProfile : others;
  return {
    name,
    schema: live,
    entries: (condition) =>
      `select ${other} as other, place, ${at} as related_at from ${live}.${table} where ${own} = owner.id ${shown} and ${condition}`,
  };
}

const lists: { readonly [Name in UserList]: List } = {
  followers: listOf('followers', 'follows', 'followee', 'follower', 'followed_at'),
  following: listOf('following', 'follows', 'follower', 'followee', 'followed_at'),
  requests: listOf('requests', 'follow_requests', 'followee', 'follower', 'followed_at'),
  likedBy: listOf('likedBy', 'likes', 'post_id', 'user_id', 'reacted_at'),
  repostedBy: listOf('repostedBy', 'reposts', 'post_id', 'user_id', 'reacted_at'),
  blocked: listOf('blocked', 'blocks', 'blocker', 'blocked'),
  muted: listOf('muted', 'mutes', 'muter', 'muted'),
};

export const relatedRows: Rows<UserColumns & { readonly related_at: string | null }, RelatedUserRow> = {
  columns: `page.place, page.related_at, ${userColumns}`,
  from: `page join ${live}.users on users.id = page.other`,
  toRow: (logId, found) => ({
    user: userRow(found),
    relatedAt: found.related_at === null ? null : Number(found.related_at),
    position: positionOf(logId, found.place),
  }),
};

/** The lists of users or posts, in their order. Who came last stands first. */
export function readUserLists(
  session: Session,
  logId: LogId,
  viewer: UserId | null,
  list: UserList,
  owners: readonly (UserId | PostId)[],
  range: PageRange,
): Promise<Page<RelatedUserRow>[]> {
  return readPages(session, logId, lists[list], relatedRows, range, owners, [viewer]);
}

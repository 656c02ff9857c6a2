import type { LogId, UserId } from '../../../events/ids.ts';
import { readPages } from '../../../projections/pages.ts';
import type { List, PageRange } from '../../../projections/pages.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { doesFollow, isInactive } from '../../visibility/accounts-sql.ts';
import type { UserSql } from '../../visibility/accounts-sql.ts';
import { relatedRows } from '../../graph/relationships/user-lists.ts';
import { live } from '../../model/live-schema.ts';
import type { ListId, ReplyPolicy } from './events.ts';

export interface ListRow {
  readonly id: ListId;
  readonly title: string;
  readonly replyPolicy: ReplyPolicy;
  readonly memberCount: number;
}

/**
 * The FROM and WHERE clauses for a list's members. Only members that the owner still follows count, so a list cannot reveal followers-only
 * posts.
 */
export function membersOf(owner: UserSql, list: string): string {
  return `from ${live}.list_members member where member.owner_id = ${owner} and member.list_id = ${list}
    and (member.member_id = ${owner} or ${doesFollow(owner, 'member.member_id')})`;
}

export const activeMembersOf = (owner: UserSql, list: string): string =>
  `${membersOf(owner, list)} and not ${isInactive('member.member_id')}`;

/** Oldest first. */
export function findLists(db: Queryable, owner: UserId, only: { readonly id?: ListId; readonly member?: UserId } = {}) {
  return db.query<ListRow>({
    name: 'lists',
    text: `select id, title, reply_policy as "replyPolicy",
        (select count(*)::int ${activeMembersOf('$1', 'lists.id')}) as "memberCount" from ${live}.lists
      where owner_id = $1 and ($2::uuid is null or id = $2)
        and ($3::uuid is null or exists (select ${activeMembersOf('$1', 'lists.id')} and member_id = $3))
      order by place`,
    values: [owner, only.id ?? null, only.member ?? null],
  });
}

const members: List = {
  name: 'list-members',
  schema: live,
  entries: (condition) =>
    `select member_id as other, place, null::bigint as related_at ${activeMembersOf('$4::uuid', 'owner.id')} and ${condition}`,
};

/** Returns one page per list, in the same order. */
export function readMembers(db: Queryable, logId: LogId, owner: UserId, lists: readonly ListId[], range: PageRange) {
  return readPages(db, logId, members, relatedRows, range, lists, [owner]);
}

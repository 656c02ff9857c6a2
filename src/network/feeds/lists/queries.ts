import type { LogId, UserId } from '../../../events/ids.ts';
import { readPages, type List, type PageRange } from '../../../projections/pages.ts';
import { doesFollow, isInactive, type UserSql } from '../../visibility/accounts-sql.ts';
import { relatedRows } from '../../graph/relationships/user-lists.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { ListId, ReplyPolicy } from './events.ts';
import { plainArray, type Queryable } from '../../../projections/postgres/database.ts';

export interface ListRow {
  readonly id: ListId;
  readonly title: string;
  readonly replyPolicy: ReplyPolicy;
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
    text: `select id, title, reply_policy as "replyPolicy" from ${live}.lists
      where owner_id = $1 and ($2::uuid is null or id = $2)
        and ($3::uuid is null or exists (select ${activeMembersOf('$1', 'lists.id')} and member_id = $3))
      order by place`,
    values: [owner, only.id ?? null, only.member ?? null],
  });
}

/** Counts as the owner's actor does, and thus includes members who are no longer shown. */
export async function countOtherMembers(db: Queryable, owner: UserId, list: ListId, except: readonly UserId[]): Promise<number> {
  const text = `select count(*)::int from ${live}.list_members where owner_id = $1 and list_id = $2 and member_id <> all($3::uuid[])`;
  return (await db.query<{ count: number }>({ text, values: [owner, list, plainArray(except)] }))[0]!.count;
}

export interface OwnedLists {
  readonly lists: readonly Pick<ListRow, 'id' | 'replyPolicy'>[];
  /** The read model's packed position when they were read. */
  readonly readAt: string;
}

/** Has an entry for every owner. */
export async function findOwnedLists(db: Queryable, owners: readonly UserId[]): Promise<Map<UserId, OwnedLists>> {
  const found = await db.query<OwnedLists & { id: UserId }>({
    name: 'owned-lists',
    text: `select id, (select place from starling.checkpoints where projection = '${live}') as "readAt", to_json(array(
        select json_build_object('id', lists.id, 'replyPolicy', reply_policy) from ${live}.lists where owner_id = owner.id order by place
      )) as lists from unnest($1::uuid[]) as owner (id)`,
    values: [plainArray(owners)],
  });
  return new Map(found.map(({ id, ...owned }) => [id, owned]));
}

/** The members of each list, in the same order. Unlike `membersOf`, it includes those whom the owner no longer follows. */
export async function findMemberIds(db: Queryable, lists: readonly { owner: UserId; id: ListId }[]): Promise<UserId[][]> {
  const found = await db.query<{ ids: UserId[] }>({
    name: 'list-member-ids',
    text: `select to_json(array(select member_id from ${live}.list_members where owner_id = list.owner and list_id = list.id)) as ids
      from unnest($1::uuid[], $2::uuid[]) with ordinality as list (owner, id, number) order by number`,
    values: [plainArray(lists.map(({ owner }) => owner)), plainArray(lists.map(({ id }) => id))],
  });
  return found.map(({ ids }) => ids);
}

/** Returns one count per list, in the same order. */
export async function readMemberCounts(db: Queryable, owner: UserId, lists: readonly ListId[]): Promise<number[]> {
  const found = await db.query<{ count: number }>({
    name: 'list-member-counts',
    text: `select (select count(*)::int ${activeMembersOf('$1', 'list.id')}) as count
      from unnest($2::uuid[]) with ordinality as list (id, number) order by number`,
    values: [owner, plainArray(lists)],
  });
  return found.map(({ count }) => count);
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

import { limits } from '../../../config/limits.ts';
import type { LogId, UserId } from '../../../events/ids.ts';
import { unpackPosition, type Position } from '../../../events/position.ts';
import { readPage, type List, type Page, type PageRange, type Rows } from '../../../projections/pages.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { hasChosen } from '../../identity/privacy/table.ts';
import { live } from '../../model/live-schema.ts';
import { userColumns, userRow, type UserColumns, type UserRow } from '../../model/user-row.ts';
import { isHidden, isLimited } from '../../visibility/accounts-sql.ts';

// `$3` is the viewer, and `$4` is the number of entries to skip.

export type DirectoryOrder = 'ACTIVE' | 'NEW';

export interface DirectoryRow {
  readonly user: UserRow;
  /** The sort key, for cursors. */
  readonly position: Position;
}

/** `is not true` keeps these conditions lookups for each row. As joins, they could read all of the viewer's blocks. */
const isListed = `(${isHidden('$3::uuid', 'member.id')} or ${isLimited('member.id')} or ${hasChosen('member.id', 'notSuggested')}) is not true`;

/** Added to the position of a member's last post, so that one sort key puts recent authors before all other members. */
const authorsFirst = 2n ** 60n;

/** Reading the newest posts spares every new post an index update. Followers-only posts must not reveal that their author was active. */
const recentAuthors = `authors as materialized (
  select author_id as id, max(place) + ${authorsFirst} as place
  from (select author_id, place, closed from ${live}.posts where not history and remote is null order by place desc limit ${limits.directoryPostsMax}) newest
  where not closed group by 1 order by 2 desc),`;

function defineList(name: string, sources: readonly string[]): List {
  const entries = (condition: string) =>
    sources.map((source) => `(select id, place from ${source} member where ${isListed} and ${condition})`).join(' union all ');
  return {
    name,
    schema: live,
    entries,
    page: ({
      order,
      limit,
    }) => `select * from (${entries(`place < $1 and place > $2 order by place ${order} limit ${limit} + $4::int`)}) listed
      order by place ${order} limit ${limit} offset $4::int`,
  };
}

const otherMembers = `(select id, place from ${live}.users where host is null and id not in (select id from authors))`;

const lists: Readonly<Record<DirectoryOrder, List>> = {
  NEW: defineList('new-members', [`(select id, place from ${live}.users where host is null)`]),
  ACTIVE: { ...defineList('active-members', ['authors', otherMembers]), with: recentAuthors },
};

const rows: Rows<UserColumns, DirectoryRow> = {
  columns: `page.place, ${userColumns}`,
  from: `join ${live}.users using (id)`,
  toRow: (logId, found) => ({ user: userRow(found), position: unpackPosition(logId, found.place) }),
};

export function readDirectory(
  db: Queryable,
  logId: LogId,
  viewer: UserId,
  order: DirectoryOrder,
  range: PageRange,
  offset: number,
): Promise<Page<DirectoryRow>> {
  return readPage(db, logId, lists[order], rows, range, [viewer, offset]);
}

import { limits } from '../../../config/limits.ts';
import type { LogId, UserId } from '../../../events/ids.ts';
import { unpackPosition, type Position } from '../../../events/position.ts';
import { readPage, type List, type Order, type Page, type PageRange, type Rows } from '../../../projections/pages.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { isInDirectory } from '../../identity/privacy/listing.ts';
import { live } from '../../model/sql/live-schema.ts';
import { userColumns, userRow, type UserColumns, type UserRow } from '../../model/rows/user-row.ts';
import { isOnAuthorsTimeline } from '../../visibility/timelines-sql.ts';

// `$3` is the viewer, and `$4` is the number of entries to skip.

export type DirectoryOrder = 'ACTIVE' | 'NEW';

export interface DirectoryRow {
  readonly user: UserRow;
  /** The sort key, for cursors. */
  readonly position: Position;
}

const isListed = isInDirectory('$3::uuid', 'member.id');

/** Added to the position of a member's last post, so that one sort key puts recent authors before all other members. */
const authorsFirst = 2n ** 60n;

/** The authors of the newest posts, which are the same for all viewers. Both lists are SQL arrays. */
export interface RecentAuthors {
  readonly ids: string;
  readonly places: string;
  readonly postsRead: number;
}

/** Reading the newest posts spares every new post an index update. Restricted posts must not reveal that their author was active. */
export async function findRecentAuthors(db: Queryable): Promise<RecentAuthors> {
  const [found] = await db.query<RecentAuthors>({
    text: `with newest as (
        select author_id, place, closed from ${live}.posts where ${isOnAuthorsTimeline} and remote is null order by place desc limit ${limits.directoryPostsMax})
      select coalesce(array_agg(id), '{}')::text as ids, coalesce(array_agg(place), '{}')::text as places, (select count(*)::int from newest) as "postsRead"
      from (select author_id as id, max(place) + ${authorsFirst} as place from newest where not closed group by 1) authors`,
  });
  return found!;
}

/** `sources` returns parts of the list that follow each other, so a part is read only if the earlier ones do not fill the page. */
function defineList(name: string, sources: (order: Order) => readonly string[]): List {
  const entries = (condition: string, order: Order = 'desc') =>
    sources(order)
      .map((source) => `(select id, place from ${source} member where ${isListed} and ${condition})`)
      .join(' union all ');
  return {
    name,
    schema: live,
    entries,
    pageOfAnySize: (order, limit) =>
      `select * from (${entries(`place < $1 and place > $2 order by place ${order} limit ${limit} + $4::int`, order)}) listed offset $4::int`,
  };
}

const members = `select id, place from ${live}.users where host is null`;

/** `$5` and `$6` are the recent authors. They are sorted before they are checked, so that the checks stop when the page is full. */
function activeMembers(order: Order): string[] {
  const authors = `(select * from unnest($5::uuid[], $6::bigint[]) authors (id, place) order by place ${order} offset 0)`;
  const others = `(${members} and id not in (select unnest($5::uuid[])))`;
  return order === 'desc' ? [authors, others] : [others, authors];
}

const [byAge, byActivity] = [defineList('new-members', () => [`(${members})`]), defineList('active-members', activeMembers)];

const rows: Rows<UserColumns, DirectoryRow> = {
  columns: `page.place, ${userColumns}`,
  from: `join ${live}.users using (id)`,
  toRow: (logId, found) => ({ user: userRow(found), position: unpackPosition(logId, found.place) }),
};

/** Without `authors`, the order is `NEW`. */
export function readDirectory(
  db: Queryable,
  logId: LogId,
  viewer: UserId,
  authors: RecentAuthors | undefined,
  range: PageRange,
  offset: number,
): Promise<Page<DirectoryRow>> {
  if (authors === undefined) return readPage(db, logId, byAge, rows, range, [viewer, offset]);
  return readPage(db, logId, byActivity, rows, range, [viewer, offset, authors.ids, authors.places]);
}

import { limits } from '../../../../config/limits.ts';
import { comparePositions, positionOrNull, shifted } from '../../../../events/position.ts';
import type { Page, PageRange } from '../../../../projections/pages.ts';
import { causeOf, isUnread, type BareRow } from '../notification.ts';
import type { Validity } from '../queries.ts';
import type { ReadState } from '../read-markers.ts';
import { selectSpan } from './reactions-sql.ts';
import { groupKeyOf, type ReactionGroup } from './rule.ts';
import { GroupScan, type GroupList } from './scan.ts';
import { summarize, type Summary } from './summaries.ts';

// A group is listed once, at the position of its newest member. A page scans the notifications for groups, and their summaries then tell
// which of them belong to another page.

export type BareGroupPage = Page<Summary> & Validity;

/** `range.count` is a number of groups. The page does not say whether there are groups behind its cursor. */
export async function readGroups(list: GroupList, range: PageRange, findRead: () => Promise<ReadState>): Promise<BareGroupPage> {
  const { take, count, after } = range;
  const scan = new GroupScan(list, range);
  const groups: Summary[] = [];
  let settled: Summary[] = [];
  for (let size = count + 1, isDone = false; !isDone && settled.length <= count; size = Math.min(2 * size, limits.pageSizeMax)) {
    const rows = await scan.next(size);
    isDone = rows.length < size;
    const found = rows.length === 0 ? [] : await summarize(list, rows, { end: scan.end, after });
    groups.push(...found.filter(({ latest }) => !after || comparePositions(latest.position, after) < 0));
    // Reading upward, a group that has yet to be found can lie below the newest member of a known one.
    const reached = take === 'last' && !isDone ? rows.at(-1)!.position : undefined;
    settled = groups.filter(({ latest }) => !reached || comparePositions(latest.position, reached) <= 0);
  }
  const sorted = settled.toSorted((a, b) => comparePositions(b.latest.position, a.latest.position));
  const rows = take === 'first' ? sorted.slice(0, count) : sorted.slice(Math.max(0, sorted.length - count));
  const read = scan.hasMarks && (await findRead());
  const hasMore = sorted.length > count;
  return {
    ...scan.validity,
    rows: read ? rows.map((group) => ({ ...group, latest: withGroupMark(group.latest, read) })) : rows,
    hasNextPage: take === 'first' && hasMore,
    hasPreviousPage: take === 'last' && hasMore,
  };
}

/** Counts the groups whose newest member is unread, up to `max`. */
export async function countNewGroups(list: GroupList, read: ReadState, max: number): Promise<Validity & { readonly count: number }> {
  const scan = new GroupScan(list, { take: 'first', count: max, before: read.upTo });
  let count = 0;
  // Any number of threads can stand above the marker although their replies are read.
  for (let scanned = 0; count < max && scanned < limits.notificationsScannedMax;) {
    const size = scanned === 0 ? max : limits.pageSizeMax;
    const rows = await scan.next(size);
    count += rows.filter((row) => isUnread(withGroupMark(row, read), read.upTo)).length;
    scanned += rows.length < size ? Infinity : size;
  }
  return { ...scan.validity, count: Math.min(count, max) };
}

/** Marking a notification reads its group up to there. The group then stays read if that notification is undone. */
function withGroupMark(row: BareRow, { groups }: ReadState): BareRow {
  const mark = groups.get(groupKeyOf(row) ?? '');
  return mark && comparePositions(causeOf(row), mark) <= 0 ? { ...row, read: { ...row.read, isMarked: true } } : row;
}

/** Returns the bounds around all members of a group, including hidden ones. Undefined if it has none. */
export async function findGroupBounds(
  { database, logId, recipient }: Omit<GroupList, 'filter'>,
  { kind, postId, period }: ReactionGroup,
): Promise<Required<Pick<PageRange, 'after' | 'before'>> | undefined> {
  const [found] = await database.query<Record<'oldest' | 'newest', string | null>>({
    text: `select span.* from (select $2::text as kind, $3::uuid as subject, $4::bigint as period) wanted, lateral (${selectSpan('$1', 'wanted')}) span`,
    values: [recipient, kind, postId ?? recipient, period],
  });
  const [oldest, newest] = [positionOrNull(logId, found!.oldest), positionOrNull(logId, found!.newest)];
  return oldest && newest ? { after: shifted(newest, 1), before: shifted(oldest, -1) } : undefined;
}

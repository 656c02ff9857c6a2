import { comparePositions, type Position } from '../../../events/position.ts';
import { getNewestOfGroup } from '../../../network/feeds/notifications/service.ts';
import type { PageRange } from '../../../projections/pages.ts';
import type { Call } from '../route.ts';
import { groupKeyOf, parseGroupKey, type NotificationSource } from './group-key.ts';
import { findNotification, scan, selectNotifications, type Selection } from './selection.ts';

// A page of groups covers a contiguous range of notifications, which ends before the first one that would start a group too many. Pages
// therefore have neither gaps nor overlaps. As in Mastodon, a group can continue on another page, and apps merge the parts by key.

export interface Group {
  readonly key: string;
  /** The notifications on this page, newest first. There is at least one. */
  readonly rows: NotificationSource[];
  /** The notifications that are older than this page, newest first. */
  readonly older: NotificationSource[];
}

export interface GroupPage {
  /** Ordered by their newest notification. */
  readonly groups: readonly Group[];
  /** The position of the oldest notification in any group. */
  readonly oldest: Position | undefined;
  readonly continuesAt: Position | undefined;
}

const newestFirst = (a: NotificationSource, b: NotificationSource) => comparePositions(b.position, a.position);

/** `range.count` is a number of groups. Their `older` lists are empty until you call `addOlder`. */
export async function readGroups(
  { read, isWanted, numericIds }: Selection,
  range: PageRange,
  groupedTypes: readonly string[],
): Promise<GroupPage> {
  const byKey = new Map<string, Group>();
  let oldest: Position | undefined;
  const continuesAt = await scan(read, range, (row) => {
    if (!isWanted(row)) return true;
    const key = groupKeyOf(row, numericIds, groupedTypes);
    if (!byKey.has(key) && byKey.size === range.count) return false;
    if (!byKey.has(key)) byKey.set(key, { key, rows: [], older: [] });
    byKey.get(key)!.rows.push(row);
    if (range.take === 'first' || oldest === undefined) oldest = row.position;
    return true;
  });
  for (const { rows } of byKey.values()) rows.sort(newestFirst);
  return { groups: [...byKey.values()].toSorted((a, b) => newestFirst(a.rows[0]!, b.rows[0]!)), oldest, continuesAt };
}

/** An app that polls replaces the group that it has, so counts and sample accounts must include the notifications before the page. */
export async function addOlder({ read, isWanted, numericIds }: Selection, groups: readonly Group[], after: Position): Promise<void> {
  const since = Math.min(...groups.map(({ key }) => parseGroupKey(key)?.since ?? Infinity));
  if (since === Infinity) return;
  const byKey = new Map(groups.map((group) => [group.key, group]));
  await scan(read, { take: 'first', after }, (row) => {
    if (isWanted(row)) byKey.get(groupKeyOf(row, numericIds))?.older.push(row);
    // An imported message has its original date, which says nothing about its neighbors.
    return 'sender' in row || row.createdAt >= since;
  });
}

/** Undefined if the viewer has no notification with this key. */
export async function findGroup(call: Call, key: string): Promise<Group | undefined> {
  const [, id] = /^ungrouped-(\d+)$/.exec(key) ?? [];
  if (id !== undefined) {
    const row = await findNotification(id, call.context);
    return row && { key, rows: [row], older: [] };
  }
  const parsed = parseGroupKey(key);
  const newest = parsed && (await getNewestOfGroup(call.context, parsed));
  if (!newest) return undefined;
  const found: NotificationSource[] = [];
  await addOlder(await selectNotifications(call), [{ key, rows: [], older: found }], { ...newest, index: newest.index + 1 });
  return found.length > 0 ? { key, rows: found, older: [] } : undefined;
}

import { limits } from '../../../config/limits.ts';
import { comparePositions, shifted, type Position } from '../../../events/position.ts';
import { withoutCleared, type ReactionGroup } from '../../../network/feeds/notifications/filter.ts';
import type { Bounds } from '../../../network/feeds/notifications/group-queries.ts';
import { filterNotifications, getGroupBounds, getGroupSummaries, getSkippingBound } from '../../../network/feeds/notifications/service.ts';
import type { PageRange } from '../../../projections/pages.ts';
import { filterReader, fromPages, fromRows, type Reader } from '../readers.ts';
import type { Call } from '../route.ts';
import { groupedKinds, groupKeyOf, parseGroupKey, type NotificationSource } from './group-key.ts';
import { findNotification, selectNotifications, type Selection } from './selection.ts';

// A page of groups covers a contiguous range of notifications, which ends before the first one that would start a group too many. Pages
// therefore have neither gaps nor overlaps. As in Mastodon, a group can continue on another page, and apps merge the parts by key.

export interface Group {
  readonly key: string;
  /** An app that polls replaces the group that it has, so the count and the sample include the notifications before the page. */
  readonly count: number;
  /** The newest notifications, newest first. There is at least one. */
  readonly sample: readonly NotificationSource[];
  readonly oldestOnPage: Position;
}

export interface GroupPage {
  /** The first notification of each group in the order of reading, by key. */
  readonly heads: ReadonlyMap<string, NotificationSource>;
  readonly bounds: Bounds;
  /** The exclusive bound at which the page ends. Undefined if it reaches the end of the range. */
  readonly end: Position | undefined;
}

/** A smaller read would save less than its statement costs. */
const readSizeMin = 20;

/** `range.count` is a number of groups. Each read skips the groups that earlier ones have found. */
export async function findGroupPage(
  { context, filter, reader }: Selection,
  range: PageRange,
  groupedTypes: readonly string[],
): Promise<GroupPage> {
  const isNewestFirst = range.take === 'first';
  const [near, far] = isNewestFirst ? (['after', 'before'] as const) : (['before', 'after'] as const);
  const heads = new Map<string, NotificationSource>();
  const endAt = (end?: Position | null): GroupPage => ({ heads, bounds: { ...range, ...(end && { [far]: end }) }, end: end ?? undefined });
  let rest = withoutCleared(range, filter);
  let bound: Position | null | undefined;
  for (;;) {
    const known = [...heads.keys()].flatMap((key) => parseGroupKey(key) ?? []);
    if (known.length > 0 && bound === undefined) {
      const kinds = groupedKinds.filter((kind) => filter.kinds?.includes(kind));
      bound = await getSkippingBound(context, kinds, rest);
    }
    const count = Math.min(Math.max(range.count + 1 - heads.size, readSizeMin), limits.pageSizeMax);
    const { rows, continuesAt } = await reader(known)({ ...rest, count, ...(bound && { [far]: bound }) });
    for (const row of isNewestFirst ? rows : rows.toReversed()) {
      const key = groupKeyOf(row, context.services.numericIds, groupedTypes);
      if (heads.has(key)) continue;
      if (heads.size === range.count) return endAt(row.position);
      heads.set(key, row);
    }
    if (continuesAt === undefined) return endAt(bound);
    // The reader has given up its search for a notification that is wanted.
    if (rows.length === 0) return endAt(shifted(continuesAt, isNewestFirst ? -1 : 1));
    rest = { ...rest, [near]: continuesAt };
  }
}

/**
 * Like `findGroupPage`, but the bounds exclude whatever arrives later. Otherwise a summary could include a new like, and an app that
 * continues from there would miss the notification before it.
 */
export async function findSettledPage(selection: Selection, range: PageRange, groupedTypes: readonly string[]): Promise<GroupPage> {
  if (range.take === 'first') {
    const page = await findGroupPage(selection, range, groupedTypes);
    const [newest] = page.heads.values();
    return newest ? { ...page, bounds: { ...page.bounds, after: shifted(newest.position, 1) } } : page;
  }
  const { rows, continuesAt } = await selection.reader()({ ...range, take: 'first', count: 1 });
  const newest = rows[0]?.position ?? continuesAt;
  if (newest === undefined) return { heads: new Map(), bounds: range, end: undefined };
  return findGroupPage(selection, { ...range, after: shifted(newest, 1) }, groupedTypes);
}

/** Returns the groups of a page, ordered by their newest notification. */
export async function summarizePage({ context, filter }: Selection, { heads, bounds }: Omit<GroupPage, 'end'>): Promise<Group[]> {
  const keys = [...heads.keys()].filter((key) => parseGroupKey(key));
  const parsed = keys.map((key): ReactionGroup => parseGroupKey(key)!);
  const summaries = await getGroupSummaries(context, parsed, bounds, filter);
  const groups = [...heads].map(([key, head]): Group => {
    const summary = summaries[keys.indexOf(key)];
    return summary?.oldestOnPage
      ? { ...summary, key, oldestOnPage: summary.oldestOnPage }
      : { key, count: 1, sample: [head], oldestOnPage: head.position };
  });
  return groups.toSorted((a, b) => comparePositions(b.sample[0]!.position, a.sample[0]!.position));
}

/** Reads the viewer's notifications that have this key. */
export async function selectMembers(call: Call, key: string): Promise<Reader<NotificationSource>> {
  const { context } = call;
  const [, id] = /^ungrouped-(\d+)$/.exec(key) ?? [];
  if (id !== undefined) return fromRows([(await findNotification(id, context)) ?? []].flat());
  const group = parseGroupKey(key);
  const bounds = group && (await getGroupBounds(context, group));
  if (!bounds) return fromRows([]);
  const { filter } = await selectNotifications(call);
  const narrowed = { ...filter, kinds: filter.kinds!.filter((kind) => kind === group.kind), postId: group.postId };
  const read = fromPages((range) => filterNotifications(context, intersect(range, bounds), narrowed));
  // The clocks of two nodes can disagree about the period of a notification.
  return filterReader(read, (row) => groupKeyOf(row, context.services.numericIds) === key);
}

/** Undefined if the viewer has no notification with this key. */
export async function findNewestMember(call: Call, key: string): Promise<NotificationSource | undefined> {
  return (await (await selectMembers(call, key))({ take: 'first', count: 1 })).rows[0];
}

function intersect(range: PageRange, { after, before }: Required<Bounds>): PageRange {
  return {
    ...range,
    after: range.after && comparePositions(range.after, after) < 0 ? range.after : after,
    before: range.before && comparePositions(range.before, before) > 0 ? range.before : before,
  };
}

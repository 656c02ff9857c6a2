import { comparePositions, type Position } from '../../../events/position.ts';
import {
  filterGroups,
  getGroup,
  getGroupBounds,
  listActors,
  type NotificationGroup,
} from '../../../network/feeds/notifications/groups/service.ts';
import type { NotificationKind, NotificationRow } from '../../../network/feeds/notifications/notification.ts';
import { filterNotifications } from '../../../network/feeds/notifications/service.ts';
import type { MessageRow } from '../../../network/messaging/direct-messages/queries/messages.ts';
import type { Context } from '../../../network/model/context.ts';
import type { UserRow } from '../../../network/model/rows/user-row.ts';
import type { PageRange } from '../../../projections/pages.ts';
import { filterReader, fromPages, fromRows, mergeReaders, type Reader } from '../readers.ts';
import type { Call } from '../route.ts';
import { groupKeyOf, parseGroupKey } from './group-key.ts';
import { findNotification, selectNotifications, type Selection } from './selection.ts';

/** Unlike in Mastodon, a group appears on only one page. Its position and time are those of its newest member. */
export interface Group {
  readonly key: string;
  readonly position: Position;
  readonly createdAt: number;
  readonly latest: NotificationRow | MessageRow;
  readonly count: number;
  readonly actors: readonly UserRow[];
}

export function toGroupReader({ context, filter, messages }: Selection, groupedKinds: readonly NotificationKind[]): Reader<Group> {
  const groups = fromPages(async (range) => {
    const page = await filterGroups(context, range, { ...filter, groupedKinds });
    return { ...page, rows: await Promise.all(page.rows.map((group) => toGroup(group, context, groupedKinds))) };
  });
  async function readMessages(range: PageRange) {
    const slice = await messages(range);
    return { ...slice, rows: await Promise.all(slice.rows.map((message) => toGroup(message, context))) };
  }
  return mergeReaders([groups, readMessages]);
}

async function toGroup(source: NotificationGroup | MessageRow, context: Context, kinds?: readonly NotificationKind[]): Promise<Group> {
  const { latest, count, actors } =
    'sender' in source ? { latest: source, count: 1, actors: [source.sender] } : { ...source, actors: await listActors(context, source) };
  const { position, createdAt } = latest;
  return { key: groupKeyOf(latest, context.services.numericIds, kinds), position, createdAt, latest, count, actors };
}

/** Undefined if the viewer has no notification with this key. */
export async function findGroup(call: Call, key: string): Promise<Group | undefined> {
  const latest = await findNewestMember(call, key);
  if (latest === undefined || 'sender' in latest) return latest && toGroup(latest, call.context);
  const groupedKinds = parseGroupKey(key) ? [latest.kind] : [];
  const { filter } = await selectNotifications(call);
  return toGroup(await getGroup(call.context, latest, { ...filter, groupedKinds }), call.context, groupedKinds);
}

/** Reads the viewer's notifications that have this key. */
export async function selectMembers(call: Call, key: string): Promise<Reader<Group['latest']>> {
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
export async function findNewestMember(call: Call, key: string): Promise<Group['latest'] | undefined> {
  return (await (await selectMembers(call, key))({ take: 'first', count: 1 })).rows[0];
}

function intersect(range: PageRange, { after, before }: Record<'after' | 'before', Position>): PageRange {
  return {
    ...range,
    after: range.after && comparePositions(range.after, after) < 0 ? range.after : after,
    before: range.before && comparePositions(range.before, before) > 0 ? range.before : before,
  };
}

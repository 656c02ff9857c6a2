import { expect } from 'vitest';
import type { UserId } from '../../../../src/events/ids.ts';
import { positionParameter, unpackPosition } from '../../../../src/events/position.ts';
import { hasMutedThread, threadOf } from '../../../../src/network/content/threads/rules.ts';
import { groupKeyOf, reactionGroupOf } from '../../../../src/network/feeds/notifications/groups/rule.ts';
import { notificationId, type NotificationRow } from '../../../../src/network/feeds/notifications/notification.ts';
import { findNotifications, readNotifications } from '../../../../src/network/feeds/notifications/queries.ts';
import { countUnread } from '../../../../src/network/feeds/web-push/message.ts';
import { live } from '../../../../src/network/model/sql/live-schema.ts';
import type { AnyData } from '../../../support/graphql-client.ts';
import type { Member } from '../../../support/moderated-site.ts';
import type { WholeSystem } from '../../../support/whole-system.ts';

export interface Entry {
  readonly cursor: string;
  readonly id: string;
  readonly isNew: boolean;
  readonly count: number;
  readonly actorCount: number;
  readonly isCountCapped: boolean;
  readonly actors: readonly { readonly handle: string }[];
  readonly latest: {
    readonly id: string;
    readonly kind: string;
    readonly groupId: string;
    readonly post: { readonly text: string } | null;
  };
}

const selection = 'id isNew count actorCount isCountCapped actors { handle } latest { id kind groupId post { text } }';

/** Reads all of a user's groups, `first` at a time. */
export async function readEntries(user: Pick<Member, 'ask'>, first = 20, more = ''): Promise<Entry[]> {
  const entries: Entry[] = [];
  for (let after: string | undefined; ; after = entries.at(-1)!.cursor) {
    const document = `query ($after: String) {
      page: notificationGroups(first: ${first}, after: $after ${more}) { edges { cursor node { ${selection} } } pageInfo { hasNextPage } } }`;
    const { edges, pageInfo } = (await user.ask(document, { after })).page;
    entries.push(...edges.map(({ cursor, node }: AnyData) => ({ cursor, ...node })));
    if (!pageInfo.hasNextPage) return entries;
    expect(edges).toHaveLength(first);
  }
}

/**
 * Compares a user's groups, in every API, with the notifications of single events. Each event is in exactly one entry, none is missing, and the
 * badge is the number of new entries.
 */
export async function checkGroups(system: WholeSystem, user: Member, pageSize: number): Promise<Entry[]> {
  const { services } = system;
  const recipient: UserId = (await user.ask('{ viewer { id } }')).viewer.id;
  const idOf = (row: NotificationRow) => notificationId(services.numericIds, row);
  const expected = Map.groupBy(await readSingles(system, recipient), (row) => groupKeyOf(row) ?? idOf(row));
  const entries = await readEntries(user, pageSize);
  expect(entries.map(({ id }) => id).toSorted()).toEqual([...expected.keys()].toSorted());
  for (const entry of entries) {
    const members = expected.get(entry.id)!;
    const handles = [...new Set(members.map(({ actor }) => actor.handle as string))];
    expect(entry.latest).toMatchObject({ id: idOf(members[0]!), groupId: entry.id });
    if (members[0]!.thread || members[0]!.channelId) {
      // These leave out the posts that were read in their thread.
      expect(entry.count).toBeGreaterThanOrEqual(members.filter(({ read }) => !read.isMarked).length);
      expect(entry.count).toBeLessThanOrEqual(members.length);
      expect(entry.actors[0]!.handle).toBe(handles[0]);
      expect(handles).toEqual(expect.arrayContaining(entry.actors.map(({ handle }) => handle)));
    } else
      expect(entry).toMatchObject({
        count: members.length,
        actorCount: handles.length,
        actors: handles.slice(0, 8).map((handle) => ({ handle })),
      });
  }
  const { strangersApart } = (await user.ask('{ privacy { strangersApart } }')).privacy;
  const filtered = strangersApart ? (await readEntries(user, 100, 'only: STRANGERS')).map(({ latest }) => latest.id) : [];
  const listed = new Set([...expected.values()].flat().map(idOf));
  expect(filtered.filter((id) => listed.has(id))).toEqual([]);
  const order = entries.filter(({ latest }) => latest.kind !== 'THREAD').map(({ latest }) => latest.id);
  expect(order).toEqual(order.toSorted().toReversed());

  const badge = Math.min(entries.filter(({ isNew }) => isNew).length, 100);
  expect(await user.ask('{ unreadNotificationGroups }')).toEqual({ unreadNotificationGroups: badge });
  expect(await countUnread(services, recipient, { threads: true })).toBe(badge);

  const reactions = [...expected.values()].filter(([latest]) => reactionGroupOf(latest!));
  const summaries = reactions.map((members) => `${services.numericIds.format(members[0]!.position)} ${members.length}`);
  const path = `/api/v2/notifications?types[]=favourite&types[]=reblog&types[]=follow&limit=${pageSize}`;
  for (const pages of [await user.app.all(path, 'next'), await user.app.all(`${path}&min_id=0`, 'prev')]) {
    const groups: AnyData[] = pages.flatMap((page) => page.notification_groups);
    expect(groups.map((group) => `${group.page_max_id} ${group.notifications_count}`).toSorted()).toEqual(summaries.toSorted());
  }
  return entries;
}

/** Asks about each event by itself, newest first. */
async function readSingles({ services: { database, logId } }: WholeSystem, recipient: UserId): Promise<NotificationRow[]> {
  const { rows: plain } = await readNotifications(database, logId, recipient, { take: 'first', count: 100_000 });
  const replies = await database.query<{ place: string; mayBeSilent: boolean }>({
    text: `select place, channel_id is not null or ${hasMutedThread('$1', threadOf('posts.id'))} as "mayBeSilent"
      from ${live}.posts where in_reply_to is not null`,
    values: [recipient],
  });
  const addressed = plain.map(({ position }) => positionParameter(position));
  const places = [...new Set([...addressed, ...replies.map(({ place }) => place)])].toSorted((a, b) => Number(b) - Number(a));
  const keys = places.map((place) => ({ recipient, position: unpackPosition(logId, place), groupThreads: true }));
  const singles = (await findNotifications(database, logId, keys)).notifications.filter((row) => row !== null);
  // Grouping loses no notification, except for a reply in a thread that the user has muted, or does not follow in a channel.
  const kept = [
    ...singles.map(({ position }) => positionParameter(position)),
    ...replies.flatMap((each) => (each.mayBeSilent ? each.place : [])),
  ];
  expect(kept).toEqual(expect.arrayContaining(addressed));
  return singles;
}

import { afterAll, beforeAll, expect, test } from 'vitest';
import type { UserId } from '../../../../src/events/ids.ts';
import { notificationList } from '../../../../src/network/feeds/notifications/list-sql.ts';
import { everyInclusion } from '../../../../src/network/feeds/notifications/notification.ts';
import { readNotifications } from '../../../../src/network/feeds/notifications/queries.ts';
import { shortNotificationList } from '../../../../src/network/feeds/notifications/short-list-sql.ts';
import { live } from '../../../../src/network/model/sql/live-schema.ts';
import type { List, PageRange } from '../../../../src/projections/pages.ts';
import type { Queryable } from '../../../../src/projections/postgres/database.ts';
import { signUp } from '../../../support/user-client.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';

let system: WholeSystem;

beforeAll(async () => {
  system = await startWholeSystem({ livedIn: true });
});
afterAll(() => system.stop());

/** Each of these tables matters only if the short statement finds a row in the table under which it is listed. */
const guardedTables = {
  answer_rules: ['history_dates'],
  channel_notifications: ['channel_invitations'],
  filters: ['filter_keywords', 'poll_patterns', 'post_patterns'],
  follow_requests: ['acceptances', 'locks', 'unfollows'],
  interaction_rules: ['interaction_approvals'],
  record_notifications: ['records'],
};

test('the short statement reads or guards every table of the full one', () => {
  const tablesOf = (list: List) => `${list.with} ${list.pageOfAnySize!('desc', '1')}`.match(new RegExp(`(?<=${live}\\.)\\w+`, 'g'))!;
  const read = tablesOf(shortNotificationList);
  expect(read).toEqual(expect.arrayContaining(Object.keys(guardedTables)));
  expect(new Set([...read, ...Object.values(guardedTables).flat()])).toEqual(new Set(tablesOf(notificationList(true))));
});

test('every user gets the pages of the full statement, and most pages do not need it', async () => {
  const { database, logId } = system.services;
  const counts = { short: 0, full: 0 };
  const counting: Queryable = {
    query(statement) {
      counts[statement.name!.startsWith(shortNotificationList.name) ? 'short' : 'full'] += 1;
      return database.query(statement);
    },
  };
  const count = 7;
  for (const { id } of await database.query<{ id: UserId }>({ text: `select id from ${live}.users` })) {
    // Only the full statement reads from the oldest notification.
    const { rows } = await readNotifications(database, logId, id, { take: 'last', count: 5_000 }, everyInclusion);
    for (let from = 0; from <= Math.min(rows.length, 5 * count); from += count) {
      const range: PageRange = { take: 'first', count, isOneWay: true, ...(from > 0 && { after: rows[from - 1]!.position }) };
      const page = await readNotifications(counting, logId, id, range, everyInclusion);
      expect([page.rows, page.hasNextPage]).toEqual([rows.slice(from, from + count), rows.length > from + count]);
    }
  }
  expect(counts.full).toBeGreaterThan(0);
  expect(counts.full).toBeLessThan(counts.short / 2);
});

test('a notification disappears when its recipient leaves the audience of its post', async () => {
  const [author, quoter] = await signUp(system.urls[0], 'author', 'quoter');
  const read = async () => (await author.ask('{ notifications { edges { node { kind } } } }')).notifications.edges;
  await author.act('follow', 'handle: "quoter"');
  await quoter.post('Look', { quote: (await author.post('Hello')).id, visibility: 'FOLLOWERS' });
  await system.caughtUp();
  expect(await read()).toEqual([{ node: { kind: 'QUOTE' } }]);
  await author.act('unfollow', 'handle: "quoter"');
  await system.caughtUp();
  expect(await read()).toEqual([]);
});

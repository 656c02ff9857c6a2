import { expect, test } from 'vitest';
import type { UserId } from '../../../../src/events/ids.ts';
import { positionParameter, unpackPosition } from '../../../../src/events/position.ts';
import { startOfLog } from '../../../../src/gateway/connections.ts';
import type { NotificationFilter } from '../../../../src/network/feeds/notifications/filter.ts';
import { timelessKeyOf } from '../../../../src/network/feeds/notifications/groups/rule.ts';
import { isUnread, selectedKinds, type NotificationRow } from '../../../../src/network/feeds/notifications/notification.ts';
import {
  countNotifications,
  findNotifications,
  readBarePage,
  readNotifications,
} from '../../../../src/network/feeds/notifications/queries.ts';
import { findRules } from '../../../../src/network/graph/filters/queries.ts';
import type { Queryable } from '../../../../src/projections/postgres/database.ts';
import { seededRandom } from '../../../../src/platform/random.ts';
import type { PageRange } from '../../../../src/projections/pages.ts';
import { directWrites } from '../../../support/direct-writes.ts';
import { quietOperation, useModeratedSite, type Member } from '../../../support/moderated-site.ts';
import { seed } from '../../../support/seeds.ts';
import { live } from '../../../../src/network/model/sql/live-schema.ts';
import { serverKey } from '../../../support/server-api.ts';
import { gql } from '../../../support/graphql-client.ts';
import { eventually } from '../../../support/wait-for.ts';
import { isDeletionInProgress } from '../../../../src/network/feeds/timelines/hydration/queries.ts';
import { randomActions } from './random-actions.ts';

const ungrouped = { groupThreads: false };
const operations = Number(process.env['STARLING_OPERATIONS'] ?? 700);
const operationsPerCheck = 100;
const allKinds = selectedKinds(ungrouped);

const { site, join, decide } = useModeratedSite({ serverKeys: serverKey });
const random = seededRandom(seed);
const oneOf = <Item>(items: readonly Item[]): Item => items[Math.floor(random.float() * items.length)]!;

test(
  `every way to read notifications agrees with the whole list during ${operations} random operations (STARLING_SEED=${seed})`,
  async () => {
    const { system } = site;
    const { idOf, send } = directWrites(system.node);
    await gql(system.urls[0], 'mutation { setChannelCreators(creators: EVERYONE) { __typename } }', {}, serverKey);
    const users: Member[] = [];
    while (users.length < 6) users.push(await join());
    const act = randomActions(system, users, random, (user, isLimited) => decide(site.mod, user, isLimited ? 'LIMIT' : 'UNLIMIT'));
    const seen = new Set<string>();
    let threadCount = 0;
    async function checkEveryone(): Promise<void> {
      await system.caughtUp();
      const ids = users.map(({ handle }) => idOf(handle));
      for (const id of ids) for (const { kind } of await checkLists(id)) seen.add(kind);
      for (const id of ids) threadCount += await checkThreads(id);
      await checkSharedStatement(ids);
    }

    for (let done = 1; done <= operations; done++) {
      await act();
      if (done % operationsPerCheck === 0) await checkEveryone();
    }
    await send(users[0]!.handle, { type: 'SuspendAccount', byOperator: true });
    await send(users[1]!.handle, { type: 'DeleteAccount' });
    await system.caughtUp();
    await eventually(async () => !(await isDeletionInProgress(system.services.database)), 'the account’s rows are gone');
    await checkEveryone();

    // Some seeds miss the rarest kinds.
    expect(seen.size).toBeGreaterThanOrEqual(allKinds.length - 4);
    expect(threadCount).toBeGreaterThan(10);
    const replayed = await system.runOperation({ job: 'replay', arguments: {} }, quietOperation);
    expect(replayed).toMatchObject({ projections: [{ outcome: 'equal' }, { outcome: 'equal' }, { outcome: 'equal' }] });
    await checkEveryone();
  },
  operations * 400 + 200_000,
);

/** Returns the whole list. */
async function checkLists(recipient: UserId): Promise<readonly NotificationRow[]> {
  const { database, logId } = site.system.services;
  const hasMutedWords = (await findRules(database, recipient)).words.length > 0;
  async function read(range: PageRange, filter: NotificationFilter) {
    let statements = 0;
    const counting: Queryable = {
      query: (statement) => ((statements += Number(statement.name !== 'users-by-id')), database.query(statement)),
    };
    const page = await readNotifications(counting, logId, recipient, range, filter);
    // A muted word in a new post can leave the first statement's page short.
    if (range.isOneWay && !hasMutedWords) expect(statements).toBe(1);
    return page;
  }
  const readWhole = async (filter: NotificationFilter) => (await read({ take: 'first', count: 10_000 }, filter)).rows;
  const everything = { ...ungrouped, includesStrangers: true };
  const [all, ordinary] = [await readWhole(everything), await readWhole(ungrouped)];
  if (all.length === 0) return all;
  expect(new Set(all.map(({ position }) => `${position.commit} ${position.index}`)).size, 'one notification per event').toBe(all.length);

  const kinds = allKinds.filter(() => random.float() < 0.3);
  const { actor, position } = oneOf(all);
  const groups = all.flatMap((row) => (random.float() < 0.3 && timelessKeyOf(row, ungrouped)) || []);
  const cases: readonly (readonly [NotificationFilter, readonly NotificationRow[]])[] = [
    [ungrouped, ordinary],
    [{ ...everything, kinds }, all.filter(({ kind }) => kinds.includes(kind))],
    [{ includesStrangers: true, actorId: actor.id }, all.filter((row) => row.actor.id === actor.id)],
    [
      { ...everything, except: [{ position }, ...groups.map((group) => ({ group }))] },
      all.filter((row) => row.position !== position && !groups.includes(timelessKeyOf(row, ungrouped)!)),
    ],
  ];
  for (const [filter, expected] of cases) {
    const count = oneOf([1, 3, 20]);
    for (const take of ['first', 'last'] as const)
      expect(await readInPages((range) => read(range, filter), take, count), `${take} ${count} of ${JSON.stringify(filter)}`).toEqual(
        expected,
      );
  }

  const keys = all.map((row) => ({ recipient, position: row.position }));
  const found = (await findNotifications(database, logId, keys)).notifications;
  expect(found.filter((row) => row !== null)).toEqual(ordinary);
  const unread = { upTo: startOfLog(logId), singles: [] };
  expect(await countNotifications(database, recipient, unread, 30, ungrouped)).toBe(Math.min(ordinary.length, 30));
  return all;
}

/** Compares the list that has `THREAD` with the notifications of single replies. Returns the number of its threads. */
async function checkThreads(recipient: UserId): Promise<number> {
  const { database, logId } = site.system.services;
  const read = (range: PageRange) => readNotifications(database, logId, recipient, range, { groupThreads: true });
  const { rows } = await read({ take: 'first', count: 10_000 });
  expect(new Set(rows.map(({ position }) => positionParameter(position))).size, 'one notification per position').toBe(rows.length);
  for (const take of ['first', 'last'] as const) expect(await readInPages(read, take, oneOf([2, 5, 20]))).toEqual(rows);

  const replies = await database.query<{ place: string; thread: string }>({
    text: `select place, thread_id as thread from ${live}.replies
      where thread_id in (select thread_id from ${live}.followed_threads where user_id = $1) order by place`,
    values: [recipient],
  });
  const keys = replies.map(({ place }) => ({ recipient, position: unpackPosition(logId, place), groupThreads: true }));
  const singles = (await findNotifications(database, logId, keys)).notifications;
  const listed = new Map(rows.flatMap(({ thread, postId }) => (thread ? [[thread.id as string, postId] as const] : [])));
  expect(listed.size, 'one notification per thread').toBe(rows.filter(({ thread }) => thread).length);
  for (const thread of new Set(replies.map((reply) => reply.thread))) {
    const ofThread = singles.filter((single, index) => single !== null && replies[index]!.thread === thread);
    // A later mention or quote stands for the thread.
    if (listed.has(thread) || ofThread.at(-1)?.thread)
      expect(listed.get(thread)).toBe(ofThread.findLast((single) => single!.thread)?.postId);
  }
  const count = await countNotifications(database, recipient, { upTo: startOfLog(logId), singles: [] }, 10_000, { groupThreads: true });
  expect(count).toBe(rows.filter((row) => isUnread(row)).length);
  return listed.size;
}

/** Pages and counts that are requested at the same time get the same results as one by one. */
async function checkSharedStatement(recipients: readonly UserId[]): Promise<void> {
  const { database, logId } = site.system.services;
  let statements = 0;
  const counting: Queryable = { query: (statement) => (statements++, database.query(statement)) };
  // New posts are left out, because a muted word in one can cause another statement.
  const reads = [...recipients, ...recipients].flatMap((recipient) => {
    const filter = { kinds: allKinds.filter((kind) => kind !== 'POST' && random.float() < 0.6), includesStrangers: random.float() < 0.5 };
    const count = oneOf([0, 2, 7, 50]);
    return [
      (): Promise<unknown> => readBarePage(counting, logId, recipient, { take: 'first', count }, filter),
      () => countNotifications(counting, recipient, { upTo: startOfLog(logId), singles: [] }, count + 1, filter),
    ];
  });
  const together = await Promise.all(reads.map((read) => read()));
  expect(statements).toBe(2);
  for (const [index, read] of reads.entries()) expect(together[index]).toEqual(await read());
}

async function readInPages(read: (range: PageRange) => ReturnType<typeof readNotifications>, take: PageRange['take'], count: number) {
  const rows: NotificationRow[] = [];
  for (let range: PageRange = { take, count, isOneWay: true }; ;) {
    const page = await read(range);
    rows.splice(take === 'first' ? rows.length : 0, 0, ...page.rows);
    if (!(take === 'first' ? page.hasNextPage : page.hasPreviousPage)) return rows;
    expect(page.rows).toHaveLength(count);
    range = { ...range, ...(take === 'first' ? { after: rows.at(-1)!.position } : { before: rows[0]!.position }) };
  }
}

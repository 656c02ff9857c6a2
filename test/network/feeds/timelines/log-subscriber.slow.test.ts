import { expect, test, vi } from 'vitest';
import { systemClock } from '../../../../src/platform/clock.ts';
import { userStreamOf } from '../../../../src/events/ids.ts';
import { comparePositions } from '../../../../src/events/position.ts';
import { silentLogger } from '../../../../src/platform/logger.ts';
import { createMetrics } from '../../../../src/platform/metrics.ts';
import type { DomainEvent } from '../../../../src/events/event-types.ts';
import { eventsAffecting } from '../../../../src/network/events.ts';
import type { PostRow } from '../../../../src/network/model/rows/post-row.ts';
import { indexWaitMs } from '../../../../src/network/feeds/timelines/pages.ts';
import { lateMs } from '../../../../src/network/feeds/timelines/subscriptions/item-loader.ts';
import { startTimelines } from '../../../../src/network/feeds/timelines/start.ts';
import { eventually } from '../../../support/wait-for.ts';
import { usePostgres } from '../../../integration/projections/setup.ts';
import { createWriter, postIdOf, startTime } from '../../../integration/projections/writer.ts';

const postgres = usePostgres();

/** Blocks callers of `pass` while it is shut. It starts open. */
function createGate() {
  const gate = {
    waiting: 0,
    opened: undefined as Promise<void> | undefined,
    open() {},
    shut: () => void (gate.opened = new Promise((resolve) => (gate.open = () => ((gate.opened = undefined), resolve())))),
    async pass() {
      gate.waiting += 1;
      if (gate.opened) await gate.opened;
      gate.waiting -= 1;
    },
  };
  return gate;
}

/**
 * User 0 follows user 1, and has received their first post. With `isPatient`, pages wait for the index until the test fires their
 * `timeOuts`.
 */
async function start({ indexBytesMax = 2 ** 26, counts = false, isLoading = false, isPatient = false } = {}) {
  const writer = createWriter();
  const { database, readModel, caughtUp, reach } = await postgres.project(writer.log);
  for (const user of [0, 1, 2]) await writer.register(user);
  const since = await writer.follow(0, 1);
  await reach(await writer.post(1, 1));
  const gates = { load: createGate(), log: createGate(), counts: createGate(), client: createGate() };
  if (isLoading) gates.load.shut();
  const reads = {
    postsToDeliver: vi.fn<typeof readModel.postsToDeliver>(readModel.postsToDeliver),
    postsToIndex: vi.fn<typeof readModel.postsToDeliver>(readModel.postsToIndex),
  };
  const seen = { subscriptions: 0, sqlPages: 0, now: startTime };
  const timeOuts: (() => void)[] = [];
  const later: typeof systemClock.after = (ms, work) => {
    if (!isPatient || ms !== indexWaitMs) return systemClock.after(ms, work);
    timeOuts.push(work);
    return () => void timeOuts.splice(timeOuts.indexOf(work), 1);
  };
  const { liveFeed, timelinePages, close } = startTimelines({
    eventsAffecting,
    log: {
      ...writer.log,
      async *subscribe(after, signal) {
        seen.subscriptions += 1;
        for await (const commits of writer.log.subscribe(after, signal)) yield await gates.log.pass().then(() => commits);
      },
    },
    database: {
      ...database,
      transaction: (settings, work) => database.transaction(settings, work).then((index) => gates.load.pass().then(() => index)),
    },
    readModel: {
      ...readModel,
      ...reads,
      postCounts: (ids) => gates.counts.pass().then(() => readModel.postCounts(ids)),
      homeTimeline: (...args) => ((seen.sqlPages += 1), readModel.homeTimeline(...args)),
    },
    caughtUp,
    indexBytesMax,
    clock: { ...systemClock, after: later, now: () => seen.now },
    logger: silentLogger,
    metrics: createMetrics(),
  });
  postgres.cleanUp(() => (Object.values(gates).forEach((gate) => gate.open()), close()));
  const page = async () => {
    await reach((await writer.log.tail())!.position);
    return (await timelinePages.home(writer.userId(0), {}, { take: 'first', count: 9 }, false)).edges.map(({ node }) => node);
  };
  const pageFromMemory = () =>
    eventually(async () => {
      const before = seen.sqlPages;
      const rows = await page();
      return seen.sqlPages === before ? rows : undefined;
    }, 'a page is served from memory');
  if (isLoading) await eventually(() => gates.load.waiting > 0, 'the tables are read');
  else if (indexBytesMax > 0) await pageFromMemory();
  const delivered: PostRow[] = [];
  liveFeed
    .homeTimeline(writer.userId(0), since, counts)
    .attach({ deliver: ({ entry }) => void delivered.push(entry!.row), whenWritable: () => gates.client.opened, ended() {} });
  await eventually(() => delivered.pop(), 'the first post is delivered');
  return {
    writer,
    readModel,
    gates,
    seen,
    timeOuts,
    delivered,
    page,
    pageFromMemory,
    rowsRead: () => Object.values(reads).flatMap(({ mock }) => mock.calls.flat(2)),
    append: (user: number, ...events: DomainEvent[]) => writer.append(userStreamOf(writer.userId(user)), events),
    async settled() {
      const { position } = (await writer.log.tail())!;
      await eventually(() => comparePositions(liveFeed.position, position) >= 0, 'the feed has caught up');
    },
  };
}

const textsOf = (rows: readonly PostRow[]) => rows.map(({ text }) => text);

test('one log subscription serves both subscriptions and pages with the same row, without a query', async () => {
  const { writer, settled, delivered, pageFromMemory, rowsRead, seen } = await start();
  await writer.post(1, 2);
  await settled();
  expect(textsOf(delivered)).toEqual(['post 2']);
  expect((await pageFromMemory())[0]).toBe(delivered[0]);
  expect([seen.subscriptions, rowsRead()]).toEqual([1, []]);
});

test('an author’s first post and a repost are each read only once', async () => {
  const { writer, append, settled, delivered, rowsRead } = await start();
  await writer.post(0, 2);
  await writer.post(2, 3);
  await settled();
  await append(1, { type: 'PostReposted', postId: postIdOf(3), authorId: writer.userId(2) });
  await settled();
  expect(textsOf(delivered)).toEqual(['post 2', 'post 3']);
  expect(rowsRead()).toEqual([2, 3, 3].map(postIdOf));
});

test('a subscriber who selects counts receives the same row that PostgreSQL has', async () => {
  const { writer, append, settled, delivered, rowsRead, readModel } = await start({ counts: true });
  await writer.follow(2, 1);
  await append(1, { type: 'ProfileChanged', name: 'Another' });
  await writer.post(1, 2);
  await settled();
  expect(delivered).toEqual((await readModel.postsToDeliver([postIdOf(2)])).posts.map((post) => post?.row));
  expect(rowsRead()).toEqual([]);
});

test('with the index disabled, subscriptions and pages are served from PostgreSQL', async () => {
  const { writer, settled, delivered, page, seen } = await start({ indexBytesMax: 0 });
  await writer.post(1, 2);
  await settled();
  expect([delivered, await page()].map(textsOf)).toEqual([['post 2'], ['post 2', 'post 1']]);
  expect(seen).toMatchObject({ subscriptions: 1, sqlPages: 1 });
});

test('subscriptions continue while the index loads, and the index includes the events from that time', async () => {
  const { writer, settled, delivered, page, pageFromMemory, gates, seen } = await start({ isLoading: true });
  await writer.remove(1, 1);
  await writer.follow(0, 2);
  await settled();
  await writer.post(2, 2);
  await settled();
  expect([delivered, await page()].map(textsOf)).toEqual([['post 2'], ['post 2']]);
  gates.load.open();
  expect(textsOf(await pageFromMemory())).toEqual(['post 2']);
  expect(seen.subscriptions).toBe(1);
});

test('pages do not wait for delivery to subscribers', async () => {
  const { writer, settled, delivered, pageFromMemory, gates } = await start({ counts: true });
  gates.counts.shut();
  for (const post of [2, 3, 4]) {
    await writer.post(1, post);
    expect(await pageFromMemory()).toHaveLength(post);
  }
  expect(delivered).toEqual([]);
  gates.counts.open();
  await settled();
  expect(textsOf(delivered)).toEqual(['post 2', 'post 3', 'post 4']);
});

test('pages wait for a lagging index, fall back to PostgreSQL after a timeout, and wait again once it has caught up', async () => {
  const { writer, settled, page, gates, seen, timeOuts } = await start({ isPatient: true });
  const before = seen.sqlPages;
  async function waitingPageAfter(post: number) {
    gates.log.shut();
    await writer.post(1, post);
    const rows = page();
    await eventually(() => timeOuts.length > 0, 'the page waits');
    return { rows };
  }
  const overdue = await waitingPageAfter(2);
  timeOuts[0]!();
  expect([(await overdue.rows).length, (await page()).length, seen.sqlPages - before]).toEqual([2, 2, 2]);
  gates.log.open();
  await settled();
  // On a busy gateway the index is always a little behind.
  const late = await waitingPageAfter(3);
  gates.log.open();
  expect([(await late.rows).length, seen.sqlPages - before]).toEqual([3, 2]);
});

test('pages do not wait for an index that is paused by backpressure', async () => {
  const { writer, settled, page, gates } = await start({ counts: true, isPatient: true });
  await writer.post(2, 2);
  gates.counts.shut();
  await writer.post(1, 3);
  await eventually(() => gates.counts.waiting > 0, 'delivery is blocked');
  for (let post = 4; post < 1_100; post++) await writer.post(2, post);
  await page();
  await writer.post(1, 1_100);
  expect(textsOf(await page())[0]).toBe('post 1100');
  gates.counts.open();
  await settled();
});

const hiding: DomainEvent[] = [{ type: 'PostDeleted', postId: postIdOf(2) }, { type: 'AccountSuspended' }];

test.each(hiding)('a post is not delivered if the same batch contains $type', async (event) => {
  const { append, settled, delivered } = await start();
  await append(1, { type: 'PostCreated', postId: postIdOf(2), text: 'hidden' }, event);
  await settled();
  expect(delivered).toEqual([]);
});

test.each(hiding)('a lagging gateway does not deliver a post after $type', async (event) => {
  const { writer, append, settled, delivered, page, gates, seen } = await start();
  gates.log.shut();
  await writer.post(1, 2);
  await eventually(() => gates.log.waiting > 0, 'the post is in flight');
  await append(1, event);
  await page();
  seen.now += 2 * lateMs;
  gates.log.open();
  await settled();
  expect(delivered).toEqual([]);
});

test('a suspension drops a post from a slow client’s queue, and restoring the account returns it to pages', async () => {
  const { writer, append, settled, delivered, pageFromMemory, gates } = await start();
  gates.client.shut();
  await writer.post(1, 2);
  await settled();
  await append(1, { type: 'AccountSuspended' });
  await writer.post(0, 3);
  await settled();
  gates.client.open();
  await eventually(() => delivered.length > 0, 'the client reads');
  expect(textsOf(delivered)).toEqual(['post 3']);
  await append(1, { type: 'AccountRestored' });
  expect(textsOf(await pageFromMemory())).toEqual(['post 3', 'post 2', 'post 1']);
});

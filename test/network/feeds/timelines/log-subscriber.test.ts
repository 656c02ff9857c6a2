import { expect, test, vi } from 'vitest';
import { systemClock } from '../../../../src/platform/clock.ts';
import { userStreamOf } from '../../../../src/events/ids.ts';
import { comparePositions } from '../../../../src/events/position.ts';
import { silentLogger } from '../../../../src/platform/logger.ts';
import { createMetrics } from '../../../../src/platform/metrics.ts';
import type { DomainEvent } from '../../../../src/events/event-types.ts';
import type { PostRow } from '../../../../src/network/model/post-row.ts';
import { indexWaitMs } from '../../../../src/network/feeds/timelines/pages.ts';
import { lateMs } from '../../../../src/network/feeds/timelines/subscriptions/item-loader.ts';
import { startTimelines } from '../../../../src/network/feeds/timelines/start.ts';
import { eventually } from '../../../support/wait-for.ts';
import { usePostgres } from '../../../integration/projections/setup.ts';
import { createWriter, postIdOf, startTime } from '../../../integration/projections/writer.ts';

const postgres = usePostgres();

/** Lets all pass until it is shut. */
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

/** User 0 follows user 1, and has been pushed that one's first post. `isPatient`: pages wait for the index until the test calls their `timeOuts`. */
async function start({ bytesMax = 2 ** 26, counts = false, isLoading = false, isPatient = false } = {}) {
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
      countsOfPosts: (ids) => gates.counts.pass().then(() => readModel.countsOfPosts(ids)),
      homeTimeline: (...asked) => ((seen.sqlPages += 1), readModel.homeTimeline(...asked)),
    },
    caughtUp,
    bytesMax,
    clock: { ...systemClock, after: later, now: () => seen.now },
    logger: silentLogger,
    metrics: createMetrics(),
  });
  postgres.cleanUp(() => (Object.values(gates).forEach((gate) => gate.open()), close()));
  const page = async () => {
    await reach((await writer.log.tail())!.position);
    return (await timelinePages.home(writer.userId(0), true, { take: 'first', count: 9 }, false)).edges.map(({ node }) => node);
  };
  const pageFromMemory = () =>
    eventually(async () => {
      const before = seen.sqlPages;
      const rows = await page();
      return seen.sqlPages === before ? rows : undefined;
    }, 'memory answers');
  if (isLoading) await eventually(() => gates.load.waiting > 0, 'the tables are read');
  else if (bytesMax > 0) await pageFromMemory();
  const pushed: PostRow[] = [];
  liveFeed
    .homeTimeline(writer.userId(0), since, counts)
    .attach({ deliver: ({ entry }) => void pushed.push(entry!.row), whenWritable: () => gates.client.opened, ended() {} });
  await eventually(() => pushed.pop(), 'the first post is pushed');
  return {
    writer,
    readModel,
    gates,
    seen,
    timeOuts,
    pushed,
    page,
    pageFromMemory,
    rowsRead: () => Object.values(reads).flatMap(({ mock }) => mock.calls.flat(2)),
    does: (user: number, ...events: DomainEvent[]) => writer.append(userStreamOf(writer.userId(user)), events),
    async settled() {
      const { position } = (await writer.log.tail())!;
      await eventually(() => comparePositions(liveFeed.position, position) >= 0, 'the feed is at the end');
    },
  };
}

const textsOf = (rows: readonly PostRow[]) => rows.map(({ text }) => text);

test('one subscription to the log serves pushes and pages, with the same row, which nobody reads', async () => {
  const { writer, settled, pushed, pageFromMemory, rowsRead, seen } = await start();
  await writer.post(1, 2);
  await settled();
  expect(textsOf(pushed)).toEqual(['post 2']);
  expect((await pageFromMemory())[0]).toBe(pushed[0]);
  expect([seen.subscriptions, rowsRead()]).toEqual([1, []]);
});

test('the first post of an author and a repost are read once', async () => {
  const { writer, does, settled, pushed, rowsRead } = await start();
  await writer.post(0, 2);
  await writer.post(2, 3);
  await settled();
  await does(1, { type: 'PostReposted', postId: postIdOf(3), authorId: writer.userId(2) });
  await settled();
  expect(textsOf(pushed)).toEqual(['post 2', 'post 3']);
  expect(rowsRead()).toEqual([2, 3, 3].map(postIdOf));
});

test('who asks for counts is pushed the row that PostgreSQL has', async () => {
  const { writer, does, settled, pushed, rowsRead, readModel } = await start({ counts: true });
  await writer.follow(2, 1);
  await does(1, { type: 'ProfileChanged', name: 'Another' });
  await writer.post(1, 2);
  await settled();
  expect(pushed).toEqual((await readModel.postsToDeliver([postIdOf(2)])).posts.map((post) => post?.row));
  expect(rowsRead()).toEqual([]);
});

test('without memory, pushes and pages come from PostgreSQL', async () => {
  const { writer, settled, pushed, page, seen } = await start({ bytesMax: 0 });
  await writer.post(1, 2);
  await settled();
  expect([pushed, await page()].map(textsOf)).toEqual([['post 2'], ['post 2', 'post 1']]);
  expect(seen).toMatchObject({ subscriptions: 1, sqlPages: 1 });
});

test('pushes go on while the index loads, and it misses nothing of that time', async () => {
  const { writer, settled, pushed, page, pageFromMemory, gates, seen } = await start({ isLoading: true });
  await writer.remove(1, 1);
  await writer.follow(0, 2);
  await settled();
  await writer.post(2, 2);
  await settled();
  expect([pushed, await page()].map(textsOf)).toEqual([['post 2'], ['post 2']]);
  gates.load.open();
  expect(textsOf(await pageFromMemory())).toEqual(['post 2']);
  expect(seen.subscriptions).toBe(1);
});

test('pages do not wait for pushes', async () => {
  const { writer, settled, pushed, pageFromMemory, gates } = await start({ counts: true });
  gates.counts.shut();
  for (const post of [2, 3, 4]) {
    await writer.post(1, post);
    expect(await pageFromMemory()).toHaveLength(post);
  }
  expect(pushed).toEqual([]);
  gates.counts.open();
  await settled();
  expect(textsOf(pushed)).toEqual(['post 2', 'post 3', 'post 4']);
});

test('pages wait for an index that is late, ask PostgreSQL while it is overdue, and wait again once it has moved', async () => {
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

test('pages do not wait for an index that pushes hold up', async () => {
  const { writer, settled, page, gates } = await start({ counts: true, isPatient: true });
  await writer.post(2, 2);
  gates.counts.shut();
  await writer.post(1, 3);
  await eventually(() => gates.counts.waiting > 0, 'a push is stuck');
  for (let post = 4; post < 1_100; post++) await writer.post(2, post);
  await page();
  await writer.post(1, 1_100);
  expect(textsOf(await page())[0]).toBe('post 1100');
  gates.counts.open();
  await settled();
});

const hiding: DomainEvent[] = [{ type: 'PostDeleted', postId: postIdOf(2) }, { type: 'AccountSuspended' }];

test.each(hiding)('a post is not pushed with $type in the same batch', async (event) => {
  const { does, settled, pushed } = await start();
  await does(1, { type: 'PostCreated', postId: postIdOf(2), text: 'hidden' }, event);
  await settled();
  expect(pushed).toEqual([]);
});

test.each(hiding)('a gateway that hears late of a post does not push it after $type', async (event) => {
  const { writer, does, settled, pushed, page, gates, seen } = await start();
  gates.log.shut();
  await writer.post(1, 2);
  await eventually(() => gates.log.waiting > 0, 'the post is on its way');
  await does(1, event);
  await page();
  seen.now += 2 * lateMs;
  gates.log.open();
  await settled();
  expect(pushed).toEqual([]);
});

test('what a suspension keeps from a slow client is in pages again after the return', async () => {
  const { writer, does, settled, pushed, pageFromMemory, gates } = await start();
  gates.client.shut();
  await writer.post(1, 2);
  await settled();
  await does(1, { type: 'AccountSuspended' });
  await writer.post(0, 3);
  await settled();
  gates.client.open();
  await eventually(() => pushed.length > 0, 'the client reads');
  expect(textsOf(pushed)).toEqual(['post 3']);
  await does(1, { type: 'AccountRestored' });
  expect(textsOf(await pageFromMemory())).toEqual(['post 3', 'post 2', 'post 1']);
});

import { once } from 'node:events';
import { describe, expect, it } from 'vitest';
import { eventsAffecting } from '../../../../src/network/events.ts';
import { live } from '../../../../src/network/model/sql/live-schema.ts';
import { sized } from '../../../support/soak.ts';
import { systemClock } from '../../../../src/platform/clock.ts';
import type { EventLog, RecordedCommit } from '../../../../src/events/event-log.ts';
import type { DomainEvent } from '../../../../src/events/event-types.ts';
import { userStreamOf, type UserId } from '../../../../src/events/ids.ts';
import type { Position } from '../../../../src/events/position.ts';
import type { CursorKind } from '../../../../src/gateway/cursors.ts';
import { toConnection, type Connection } from '../../../../src/gateway/connections.ts';
import { postEdge } from '../../../../src/network/model/rows/edges.ts';
import { silentLogger } from '../../../../src/platform/logger.ts';
import type { CatchUp } from '../../../../src/network/feeds/timelines/subscriptions/queries.ts';
import type { PostRow } from '../../../../src/network/model/rows/post-row.ts';
import type { Queries } from '../../../support/queries.ts';
import type { Page, PageRange } from '../../../../src/projections/pages.ts';
import { replay } from '../../../../src/projections/replay/replay.ts';
import { seededRandom } from '../../../../src/platform/random.ts';
import { eventually } from '../../../support/wait-for.ts';
import { users, writeHistory } from '../../../integration/projections/history.ts';
import { allProjections, usePostgres, type Projected } from '../../../integration/projections/setup.ts';
import { createWriter, postIdOf, type Writer } from '../../../integration/projections/writer.ts';
import { createMetrics } from '../../../../src/platform/metrics.ts';
import { startTimelines } from '../../../../src/network/feeds/timelines/start.ts';
import type { TimelinePages } from '../../../../src/network/feeds/timelines/pages.ts';

const postgres = usePostgres();

/** Starts timeline pages, and counts how often they fall back to SQL. */
function startPages({ log }: Writer, { database, readModel, caughtUp }: Projected, indexBytesMax = 2 ** 26, logger = silentLogger) {
  let fromSql = 0;
  const counted =
    <Args extends unknown[], Value>(read: (...args: Args) => Value) =>
    (...args: Args) => ((fromSql += 1), read(...args));
  const { timelinePages: pages, close } = startTimelines({
    eventsAffecting,
    metrics: createMetrics(),
    log,
    database,
    readModel: {
      ...readModel,
      homeTimeline: counted(readModel.homeTimeline),
      publicTimeline: counted(readModel.publicTimeline),
      userTimelines: counted(readModel.userTimelines),
      homeCatchUp: counted(readModel.homeCatchUp),
      homeChangesCatchUp: counted(readModel.homeChangesCatchUp),
    },
    caughtUp,
    indexBytesMax,
    clock: systemClock,
    logger,
  });
  postgres.cleanUp(close);
  const fromMemory = async <Value>(read: (from: TimelinePages) => Promise<Value>) => {
    const before = fromSql;
    const result = await read(pages);
    return fromSql === before ? result : undefined;
  };
  return {
    pages,
    fromMemory,
    sqlPages: () => fromSql,
    loaded: () => eventually(() => fromMemory((from) => from.public(null, { take: 'first', count: 1 }, false)), 'the index has loaded'),
  };
}

function withoutCounts({ replyCount: _1, repostCount: _2, likeCount: _3, author, ...row }: PostRow) {
  const { id, handle, name, bio, createdAt } = author;
  return { ...row, author: { id, handle, name, bio, createdAt } };
}

/** Sorts the relationships, whose order is unspecified. */
function comparable<Found extends CatchUp>({ followees, blocked, blockedBy, muted, entries, ...rest }: Found) {
  const sorted = [followees, blocked, blockedBy, muted].map((ids) => ids.toSorted());
  return { sorted, entries, ...rest };
}

/** A random range. Its cursors do not have to point at entries of the timeline. */
function drawRange({ float }: ReturnType<typeof seededRandom>, { logId, commit }: Position): PageRange {
  const pick = () => ({ logId, commit: 1 + Math.floor(float() * commit), index: 0 });
  return {
    take: 'first',
    count: 1 + Math.floor(float() * 30),
    ...(float() < 0.6 && { after: pick() }),
    ...(float() < 0.3 && { before: pick() }),
  };
}

/** Reads the same timeline from SQL and from memory. */
interface TimelineReaders {
  readonly kind: CursorKind;
  readonly sql: (range: PageRange) => Promise<Page<PostRow>>;
  readonly memory: (from: TimelinePages, range: PageRange, counts: boolean) => Promise<Connection<PostRow>>;
}

function drawTimelines(
  { float }: ReturnType<typeof seededRandom>,
  readModel: Queries,
  viewer: UserId | null,
  owner: UserId,
): readonly TimelineReaders[] {
  const variant = { own: float() < 0.8, channelReplies: float() < 0.5 };
  const filter = { replies: float() < 0.5, reposts: float() < 0.5 };
  const home: TimelineReaders | undefined =
    viewer === null
      ? undefined
      : {
          kind: 'home',
          sql: (range) => readModel.homeTimeline(viewer, range, variant),
          memory: (from, range, counts) => from.home(viewer, variant, range, counts),
        };
  return [
    ...(home ? [home] : []),
    {
      kind: 'public',
      sql: (range) => readModel.publicTimeline(viewer, range),
      memory: (from, range, counts) => from.public(viewer, range, counts),
    },
    {
      kind: `user/${owner}`,
      sql: async (range) => (await readModel.userTimelines(viewer, [owner], filter, range))[0]!,
      memory: async (from, range, counts) => (await from.profiles(viewer, [owner], filter, range, counts))[0]!,
    },
  ];
}

it.each(sized([1], { soak: [1, 2, 3] }))('memory and SQL return the same pages after random activity (seed %i)', async (seed) => {
  const writer = createWriter();
  const projected = await postgres.project(writer.log);
  const { readModel, reach, database } = projected;
  let pages!: ReturnType<typeof startPages>;
  // The index loads the first half of the history from the tables, and receives the second half from the log.
  const onHalf = async () => {
    await reach((await writer.log.tail())!.position);
    pages = startPages(writer, projected);
    await pages.loaded();
  };
  await writeHistory(seed, { writer, onHalf });
  const random = seededRandom(seed);

  /** Memory can serve the catch-up for changes only if nothing was removed since the cursor, so that one may come from SQL. */
  const compareCatchUps = async (viewer: UserId, after: Position) => {
    const filter = { channelReplies: random.float() < 0.5 };
    const found = await pages.fromMemory(({ catchUps }) => catchUps.homeCatchUp(viewer, after, 1_000, filter));
    expect(comparable(found!)).toEqual(comparable(await readModel.homeCatchUp(viewer, after, 1_000, filter)));
    const changes = await pages.pages.catchUps.homeChangesCatchUp(viewer, after, 1_000, filter);
    expect(comparable(changes)).toEqual(comparable(await readModel.homeChangesCatchUp(viewer, after, 1_000, filter)));
  };
  const compareTimeline = async ({ kind, sql, memory }: TimelineReaders, range: PageRange) => {
    const expected = toConnection(await sql(range), writer.log.id, (row) => postEdge(kind, row));
    const counts = random.float() < 0.5;
    const found = await pages.fromMemory((from) => memory(from, range, counts));
    expect(found?.edges.map(({ cursor, node: { text } }) => ({ cursor, text }))).toEqual(
      expected.edges.map(({ cursor, node: { text } }) => ({ cursor, text })),
    );
    expect(found?.pageInfo).toEqual(expected.pageInfo);
    const nodesOf = (page = expected) => page.edges.map(({ node }) => (counts ? node : withoutCounts(node)));
    expect(nodesOf(found)).toEqual(nodesOf());
    return expected.edges.length;
  };
  /** Memory serves the oldest entries of a range only if all of the range fits on the page. */
  const comparePolling = async (timeline: TimelineReaders, range: PageRange) => {
    if (range.before && !(await timeline.sql(range)).hasNextPage) await compareTimeline(timeline, { ...range, take: 'last' });
  };
  const compare = async ({ without }: { without?: number } = {}) => {
    const { position } = (await writer.log.tail())!;
    await reach(position);
    const shown = new Map<string, number>();
    for (let user = -1; user < users; user += 1) {
      if (user === without) continue;
      const viewer = user < 0 ? null : writer.userId(user);
      for (let round = 0; round < users; round += 1)
        for (const timeline of drawTimelines(random, readModel, viewer, writer.userId(round))) {
          const [kind] = timeline.kind.split('/');
          const range = drawRange(random, position);
          shown.set(kind!, (shown.get(kind!) ?? 0) + (await compareTimeline(timeline, range)));
          await comparePolling(timeline, range);
        }
      if (viewer !== null) await compareCatchUps(viewer, { ...position, commit: 1 + Math.floor(random.float() * position.commit) });
    }
    return Math.min(...shown.values());
  };
  expect(await compare()).toBeGreaterThan(200);

  const append = (user: number, event: DomainEvent) => writer.append(userStreamOf(writer.userId(user)), [event]);
  await append(0, { type: 'PostCreated', postId: postIdOf(9_000), text: 'not for all', details: { visibility: 'unlisted' } });
  await append(1, { type: 'AccountSuspended' });
  await append(2, { type: 'ProfileChanged', name: 'Somebody else' });
  await compare();
  await append(1, { type: 'AccountRestored' });
  await compare();
  await append(3, { type: 'AccountDeleted' });
  await reach((await writer.log.tail())!.position);
  const isGone = async () => (await database.query({ text: `select from ${live}.absences where state = 'gone'` })).length > 0;
  await eventually(isGone, 'the rows of the account are gone');
  await compare({ without: 3 });

  await replay({ projections: allProjections, log: writer.log, database, clock: systemClock, logger: silentLogger });
  await pages.loaded();
  await compare({ without: 3 });
});

describe('a page is never older than the read model', () => {
  const newest: PageRange = { take: 'first', count: 5 };

  async function startWithPosts(log = (own: EventLog) => own) {
    const writer = createWriter();
    const projected = await postgres.project(writer.log);
    await writer.register(0);
    const pages = startPages({ ...writer, log: log(writer.log) }, projected);
    const newestPage = (from: TimelinePages) => from.home(writer.userId(0), {}, newest, false);
    let posts = 0;
    const post = async (text: string) => {
      await projected.reach(await writer.post(0, (posts += 1), text));
      return newestPage(pages.pages);
    };
    await post('the first');
    await pages.loaded();
    return { ...projected, ...pages, post, newestPage };
  }
  const textsOf = ({ edges }: Connection<PostRow>) => edges.map(({ node }) => node.text);

  it('includes each post as soon as the read model has it, mostly from memory', async () => {
    const { post, sqlPages } = await startWithPosts();
    const before = sqlPages();
    for (let round = 0; round < 50; round += 1) expect(textsOf(await post(`post ${round}`))[0]).toBe(`post ${round}`);
    expect(sqlPages() - before).toBeLessThan(25);
  });

  it('falls back to PostgreSQL while the log subscription is stalled', async () => {
    const stalling = (log: EventLog): EventLog => ({
      ...log,
      subscribe: (after, signal) => stallAfter(log.subscribe(after, signal), 'silence', signal),
    });
    const { post, sqlPages } = await startWithPosts(stalling);
    await post('silence');
    const before = sqlPages();
    expect(textsOf(await post('unheard'))).toEqual(['unheard', 'silence', 'the first']);
    expect(textsOf(await post('unheard too'))).toEqual(['unheard too', 'unheard', 'silence', 'the first']);
    expect(sqlPages() - before).toBe(2);
  });

  it('falls back to PostgreSQL after the database has lost its latest rows', async () => {
    const { fromMemory, database, newestPage, post } = await startWithPosts();
    await post('another');
    const move = (places: number) => database.query({ text: `update starling.checkpoints set place = place + (${places})` });
    expect(await eventually(() => fromMemory(newestPage), 'a page is served from memory')).toBeDefined();
    await move(-1);
    expect(await fromMemory(newestPage)).toBeUndefined();
    await move(1);
    expect(await fromMemory(newestPage)).toBeDefined();
  });
});

it('a first post that was indexed during its author’s suspension appears once the account is restored', async () => {
  const writer = createWriter();
  const projected = await postgres.project(writer.log);
  for (const user of [0, 1, 2]) await writer.register(user);
  await writer.follow(0, 1);
  await writer.follow(0, 2);
  await writer.post(2, 1, 'of somebody else');
  const viewer = writer.userId(0);
  const pages = startPages(writer, projected);
  await projected.reach((await writer.log.tail())!.position);
  await pages.loaded();
  const [user, postId] = [userStreamOf(writer.userId(1)), postIdOf(2)];
  await writer.append(user, [{ type: 'PostCreated', postId, text: 'the first' }, { type: 'AccountSuspended' }]);
  const textsIn = async (position: Position) => {
    await projected.reach(position);
    return (await pages.fromMemory((from) => from.home(viewer, {}, { take: 'first', count: 5 }, false)))?.edges.map(
      ({ node }) => node.text,
    );
  };
  const reposted: DomainEvent = { type: 'PostReposted', postId, authorId: writer.userId(1) };
  expect(await textsIn(await writer.append(userStreamOf(writer.userId(2)), [reposted]))).toEqual(['of somebody else']);
  expect(await textsIn(await writer.append(user, [{ type: 'AccountRestored' }]))).toEqual(['the first', 'of somebody else']);
});

it.each(['the log', 'the tables'])('evicts the oldest posts loaded from %s, and serves them from PostgreSQL', async (source) => {
  const writer = createWriter();
  const projected = await postgres.project(writer.log);
  for (const user of [0, 1, 2]) await writer.register(user);
  await writer.follow(2, 1);
  await writer.post(1, 1_000, 'a rare word');
  const early = source === 'the log' ? startPages(writer, projected, 25_000) : undefined;
  await early?.loaded();
  for (let post = 0; post < 300; post += 1) await writer.post(0, post);
  await projected.reach((await writer.log.tail())!.position);
  const pages = early ?? startPages(writer, projected, 25_000);
  await pages.loaded();
  const read = (user: number, count: number) => (from: TimelinePages) =>
    from.home(writer.userId(user), {}, { take: 'first', count }, false);
  const first = await pages.fromMemory(read(0, 20));
  expect(first?.edges.map(({ node }) => node.text)).toEqual(Array.from({ length: 20 }, (_, at) => `post ${299 - at}`));
  expect(await pages.fromMemory(read(0, 100))).toBeUndefined();
  expect((await read(0, 100)(pages.pages)).edges).toHaveLength(100);
  expect(await pages.fromMemory(read(2, 100))).toBeUndefined();
  expect((await read(2, 100)(pages.pages)).edges.map(({ node }) => node.text)).toEqual(['a rare word']);
});

it('logs a warning and serves home timelines from PostgreSQL if the follow graph fills the memory limit', async () => {
  const writer = createWriter();
  const projected = await postgres.project(writer.log);
  for (const user of [0, 1]) await writer.register(user);
  await writer.follow(0, 1);
  await writer.post(1, 1);
  await projected.reach((await writer.log.tail())!.position);
  const warnings: object[] = [];
  const pages = startPages(writer, projected, 1, { ...silentLogger, warn: (fields) => warnings.push(fields) });
  await pages.loaded();
  expect(warnings).toEqual([{ users: 2, follows: 1, neededMb: 1, givenMb: 1 }]);
  const read = (from: TimelinePages) => from.home(writer.userId(0), {}, { take: 'first', count: 5 }, false);
  expect(await pages.fromMemory(read)).toBeUndefined();
  expect((await read(pages.pages)).edges).toHaveLength(1);
});

/** Stalls after yielding a post with this text. */
async function* stallAfter(batches: AsyncIterable<readonly RecordedCommit[]>, text: string, signal: AbortSignal) {
  for await (const commits of batches) {
    yield commits;
    if (commits.some(({ events }) => events.some((event) => event.type === 'PostCreated' && event.text === text))) break;
  }
  if (!signal.aborted) await once(signal, 'abort');
}

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { JobContext } from '../../../src/operations/jobs/context.ts';
import type { FaultKind, Report } from '../../../src/operations/verify/findings.ts';
import { readCommandRecords, readPushRecords } from '../../../src/operations/verify/records.ts';
import type { CommandRecord, PushRecord } from '../../../src/operations/verify/records.ts';
import { verifySystem } from '../../../src/operations/verify/verify-system.ts';
import type { EventLog, RecordedCommit } from '../../../src/events/event-log.ts';
import type { UserEvent } from '../../../src/events/event-types.ts';
import type { CommandId } from '../../../src/events/ids.ts';
import { userStreamOf } from '../../../src/events/ids.ts';
import { createMemoryLog } from '../../../src/events/memory-log.ts';
import { formatPosition } from '../../../src/events/position.ts';
import { formatCursor } from '../../../src/gateway/cursors.ts';
import type { Position } from '../../../src/events/position.ts';
import { headAfter } from '../../../src/events/stream-chain.ts';
import { seededRandom } from '../../../src/platform/random.ts';
import { forgeLog } from '../../support/forged-log.ts';
import { tempDir } from '../../support/temp-dir.ts';
import { eventually } from '../../support/wait-for.ts';
import { usePostgres } from '../projections/setup.ts';
import { createWriter, handleOf, postIdOf, runIdOf } from '../projections/writer.ts';
import type { Writer } from '../projections/writer.ts';
import { eventTypes } from '../../../src/network/events.ts';
import { createFindings, faultKinds } from '../../../src/operations/verify/findings.ts';
import type { Database, Session, Statement } from '../../../src/projections/postgres/database.ts';
import { systemClock } from '../../../src/platform/clock.ts';
import { silentLogger } from '../../../src/platform/logger.ts';
import { networkProjection } from '../../../src/network/tables.ts';
import { replay } from '../../../src/projections/replay/replay.ts';
import { compareProjection } from '../../../src/operations/verify/compare-read-models.ts';
import { withRebuilt } from '../../../src/operations/verify/rebuild.ts';
import type { Projection } from '../../../src/projections/projection.ts';
import { statisticsProjection } from '../../../src/projections/statistics/projection.ts';
import { compareWithModel } from '../../support/model/verify-with-model.ts';

const postgres = usePostgres();
const quiet: JobContext = { signal: new AbortController().signal, report: () => undefined };
const sample = { users: 100, seed: 1 };
const nobody = { users: 0, seed: 1 };

const verify = (log: EventLog, database?: Database, options: object = {}) => verifySystem({ log, database }, { sample, ...options }, quiet);

const hasLeftRows = (database: Database) => networkProjection.cleanUp!.isNeeded(database, 'network5');
const examplesOf = ({ faults }: Report) => faults.flatMap(({ examples }) => examples);

/** Statements of transactions go through `query`. */
function intercepted(database: Database, query: (statement: Statement, session: Session) => Promise<object[]>): Database {
  const through = (session: Session) => ({ query: (statement) => query(statement, session) }) as Session;
  return { ...database, transaction: (settings, work) => database.transaction(settings, (session) => work(through(session))) };
}

/** Counts that are not 0. */
function faultsOf(report: Report): Partial<Record<FaultKind, number>> {
  return Object.fromEntries(report.faults.filter(({ count }) => count > 0).map(({ kind, count }) => [kind, count]));
}

/** Ten users; everybody follows 0, and 1 follows 2; each has posted three times, and deleted the last; a run counts it all. */
async function smallNetwork(
  log: EventLog = createMemoryLog({ eventTypes, random: seededRandom(1) }),
): Promise<{ writer: Writer; last: Position }> {
  const writer = createWriter(log);
  await writer.startRun(1, 1_700_000_000_000);
  for (let user = 0; user < 10; user += 1) await writer.register(user);
  for (let user = 1; user < 10; user += 1) await writer.follow(user, 0);
  await writer.follow(1, 2);
  await writer.follow(1, 3);
  await writer.unfollow(1, 3);
  for (let post = 0; post < 30; post += 1) await writer.post(post % 10, post);
  for (let user = 0; user < 10; user += 1) await writer.remove(user, 20 + user);
  return { writer, last: (await log.tail())!.position };
}

async function commitsOf(log: EventLog): Promise<RecordedCommit[]> {
  const count = (await log.tail())!.position.commit;
  return Promise.all(Array.from({ length: count }, async (_, at) => (await log.commitAt({ logId: log.id, commit: at + 1, index: 0 }))!));
}

const copyOfSmall = postgres.copiesOf(async () => (await smallNetwork()).writer.log);

type Damage = readonly [sql: string, found: Partial<Record<FaultKind, number>>];

/** Rebuilds the rows once. Each damage is done, compared and rolled back. `modelled`: those that the tests' own model must notice too. */
async function expectFound(
  { log, database }: { log: EventLog; database: Database },
  projection: Projection,
  damages: readonly Damage[],
  modelled: RegExp,
) {
  await withRebuilt(projection, { ...quiet, log, scratch: database }, async (rebuilt) => {
    await rebuilt.advanceTo((await log.tail())!.position.commit);
    for (const [sql, expected] of damages)
      await database.transaction({}, async (live) => {
        await live.query({ text: sql.replaceAll('$9', `'${handleOf(9)}'`).replaceAll('$8', `'${handleOf(8)}'`) });
        const findings = createFindings(5);
        const showsOnPages = sql === 'select' || /lists|entries|notifications/.test(Object.keys(expected).join());
        await compareProjection({ ...quiet, log, live, rebuilt, findings }, projection, showsOnPages ? sample : nobody);
        expect.soft(faultsOf(findings.report()), sql).toEqual(expected);
        const damaged: Database = { ...database, transaction: (_, work) => work(live) };
        if (modelled.test(sql)) expect.soft((await compareWithModel(log, damaged)).length > 0, sql).toBe(sql !== 'select');
        await live.query({ text: 'rollback and chain' });
      });
  });
}

describe('a sound system', () => {
  test('is all zeros, and everything was looked at', async () => {
    const { log, database } = await copyOfSmall();
    const report = await verify(log, database, {
      answers: [],
      subscribers: [],
      media: { folder: await tempDir('media') },
    });
    expect(faultsOf(report)).toEqual({});
    expect(report.sound).toBe(true);
    expect(report.faults.map(({ kind }) => kind)).toEqual(Object.keys(faultKinds));
    expect(report.looked).toMatchObject({
      log: { commits: 63, events: 63, streams: 11 },
      'read models': { users: 10, follows: 10, posts: 20 },
      'home timelines': { users: 10, entries: 20 + 18 + 2 },
    });
  });

  test('may hold events that a clock which ran ahead has dated, in streams of users and of runs', async () => {
    const { writer } = await smallNetwork();
    const projected = await postgres.project(writer.log);
    const now = Date.now();
    const later = now + 8 * 3_600_000;
    await writer.post(1, 70, 'dated later than it was', later);
    await writer.endRun(1, later);
    await writer.startRun(2, now);
    await projected.reach(await writer.post(1, 71, 'dated when it was', now));
    expect(faultsOf(await verify(writer.log, projected.database))).toEqual({});
  });

  test('may go on meanwhile: the read models are compared where they stand', async () => {
    const { writer, last } = await smallNetwork();
    const projected = await postgres.project(writer.log);
    await projected.reach(last);
    for (const running of projected.running) await running.stop();
    await writer.post(3, 77);
    await writer.unfollow(1, 2);
    const report = await verify(writer.log, projected.database);
    expect(faultsOf(report)).toEqual({});
    expect(report.looked).toMatchObject({ log: { commits: 65 }, 'read models': { 'network at commit': 63, follows: 10 } });
  });
});

test('the read models are compared when the rows of deleted accounts are gone, and not before', async () => {
  const { writer } = await smallNetwork();
  // This one holds the lease, and leaves the rows to the test.
  const { cleanUp, ...untidy } = networkProjection;
  const { database, reach, running } = await postgres.project(writer.log, [untidy]);
  const leave = async (user: number) => reach(await writer.append(userStreamOf(writer.userId(user)), [{ type: 'AccountDeleted' }]));
  await leave(0);
  const phases = new Set<string>();
  const verifying = verifySystem({ log: writer.log, database }, { sample }, { ...quiet, report: ({ phase }) => void phases.add(phase) });
  await eventually(() => phases.has('waiting until the rows of deleted accounts are gone'), 'verify waits');
  while (await hasLeftRows(database)) await database.transaction({}, (session) => cleanUp!.step(session, untidy.schema));
  const report = await verifying;
  expect(faultsOf(report)).toEqual({});
  expect(report.looked['read models']).toMatchObject({ posts: 18 });

  // One that stops, or is killed, leaves the rest for later.
  await leave(1);
  await Promise.all(running.map((projection) => projection.stop()));
  expect(await hasLeftRows(database)).toBe(true);
  const later = await verify(writer.log, database);
  expect(later).toMatchObject({ sound: true, postponed: true });
  expect(later.looked).not.toHaveProperty('read models');
  await postgres.project(writer.log, undefined, database);
  const last = await verify(writer.log, database);
  expect(last).toMatchObject({ sound: true, looked: { 'read models': { posts: 16 } } });
  expect(last.postponed).toBeUndefined();
});

test('a query that takes everybody for away as soon as one is, is noticed by the lists that it empties', async () => {
  const { writer } = await smallNetwork();
  const postId = postIdOf(1);
  for (const user of [2, 3]) {
    const like = { type: 'PostLiked', postId, authorId: writer.userId(1) } as const;
    await writer.append(userStreamOf(writer.userId(user)), [like]);
  }
  const { database, reach } = await postgres.project(writer.log);
  await reach(await writer.append(userStreamOf(writer.userId(3)), [{ type: 'AccountSuspended' }]));
  expect(faultsOf(await verify(writer.log, database))).toEqual({});
  const wrong = intercepted(database, ({ text, values = [] }, session) =>
    session.query({ text: text.replaceAll('absences.user_id = likes.user_id', 'absences.user_id = absences.user_id'), values }),
  );
  expect(faultsOf(await verify(writer.log, wrong))).toEqual({ lists: 1 });
});

test('all tables of a read model are looked at as of one moment', async () => {
  const { log, database } = await copyOfSmall();
  // In the middle of it everything goes.
  const meanwhile = intercepted(database, async (statement, session) => {
    if (statement.text.includes('from network5.follows')) await database.query({ text: 'delete from network5.posts' });
    return session.query(statement);
  });
  expect(faultsOf(await verify(log, meanwhile))).toEqual({});
  expect(faultsOf(await verify(log, database, { sample: nobody }))).toMatchObject({ posts: 20 });
});

describe('read models', () => {
  const faults: readonly Damage[] = [
    ['delete from network5.users where handle = $9', { users: 1, lists: 1, entriesMissing: 2, notifications: 1 }],
    [`update network5.users set handle = 'somebody' where handle = $9`, { users: 1 }],
    [`update network5.users set name = 'somebody' where handle = $9`, { users: 1 }],
    ['update network5.users set created_at = created_at + 1 where handle = $9', { users: 1 }],
    ['update network5.users set post_count = 5, follower_count = 5 where handle = $9', { counts: 2 }],
    [
      `insert into network5.users select '00000000-0000-4000-8000-000000000001', 7, created_at, 0, 0, 0, 'nobody', 'Nobody', '', null, null, '', 0, null from network5.users where handle = $9`,
      { users: 1 },
    ],
    [
      'delete from network5.follows where follower = (select id from network5.users where handle = $9)',
      { follows: 1, lists: 2, entriesMissing: 2 },
    ],
    [
      'insert into network5.follows select a.id, b.id, 7, 7 from network5.users a, network5.users b where a.handle = $9 and b.handle = $8',
      { follows: 1, lists: 2, entriesForeign: 2 },
    ],
    ['update network5.follows set followed_at = 7 where follower = (select id from network5.users where handle = $9)', { follows: 1 }],
    // Of user 9 nobody but 9 has them.
    [`delete from network5.posts where author_id = (select id from network5.users where handle = $9)`, { posts: 2, entriesMissing: 2 }],
    [`update network5.posts set text = text || '!' where author_id = (select id from network5.users where handle = $9)`, { posts: 2 }],
    ['update network5.posts set created_at = 7 where author_id = (select id from network5.users where handle = $9)', { posts: 2 }],
    [
      `insert into network5.posts select gen_random_uuid(), id, 7, 7, null, null, '', null, false, null, false, false, false, false, null, null, null, null, null, 0, 0, 0 from network5.users where handle = $9`,
      { posts: 1, entriesForeign: 1 },
    ],
    [
      `update network5.posts set author_id = (select id from network5.users where handle = $8) where author_id = (select id from network5.users where handle = $9)`,
      { posts: 2, entriesMissing: 2, entriesForeign: 2 },
    ],
    [
      `alter table network5.posts drop constraint posts_pkey; drop index network5.posts_by_place;
       insert into network5.posts select * from network5.posts where author_id = (select id from network5.users where handle = $9)`,
      { posts: 2, entriesDoubled: 2 * 4 - 2 },
    ],
    [`update statistics.types set amount = amount + 1 where type = 'PostCreated'`, { statistics: 1 }],
    [`delete from statistics.types where type = 'PostCreated'`, { statistics: 1 }],
    [`update statistics.seconds set amount = amount + 1 where type = 'UserRegistered'`, { statistics: 1 }],
    [`update statistics.seconds set second = second + 7 where type = 'PostCreated'`, { statistics: 2 }],
    [`insert into statistics.seconds select run_id, 1, 'Other', 1, 1 from statistics.types limit 1`, { statistics: 1 }],
    [`update statistics.types set peak = peak + 1 where type = 'PostCreated'`, { statistics: 1 }],
    ['update statistics.runs set ended_at = 7', { statistics: 1 }],
    ['update statistics.runs set started_at = started_at + 1', { statistics: 1 }],
    ['update statistics.runs set last_event_at = last_event_at + 1', { statistics: 1 }],
    [`update statistics.runs set label = 'other'`, { statistics: 1 }],
    ['delete from statistics.runs', { statistics: 1 }],
    [`update network5.users set bio = 'other' where handle = $9`, { users: 1 }],
    ['delete from network5.post_words where post_id in (select post_id from network5.post_words limit 1)', { rows: 1, search: 3 }],
    [`update network5.user_words set name_words = '{other}'`, { rows: 10, search: 2 }],
    [
      `insert into network5.posts select '00000000-0000-0000-0000-000000000000', id, 7, 7, null, null, '', null, false, null, false, false, false, false, null, null, null, null, null, 0, 0, 0 from network5.users where handle = $9`,
      { posts: 1, entriesForeign: 1 },
    ],
  ];
  test.each([networkProjection, statisticsProjection])('damaged rows of $name are found', async (projection) => {
    const own = faults.filter(([sql]) => sql.includes('statistics.') === (projection === statisticsProjection));
    await expectFound(await copyOfSmall(), projection, own, /^delete/);
  });

  const checkpoints: readonly Damage[] = [
    [`update starling.checkpoints set place = place + 1024 where projection = 'network5'`, { beyondLog: 1 }],
    [`delete from starling.checkpoints where projection = 'network5'`, { noCheckpoint: 1 }],
    [`delete from starling.checkpoints where projection = 'network5'; delete from statistics.runs`, { noCheckpoint: 1, statistics: 1 }],
    ['delete from starling.checkpoints', { noCheckpoint: 2 }],
  ];
  test.each(checkpoints)('%s', async (sql, expected) => {
    const { log, database } = await copyOfSmall();
    await database.query({ text: sql });
    const report = await verify(log, database);
    expect(report.sound).toBe(false);
    expect(faultsOf(report)).toEqual(expected);
  });

  const marks: readonly Damage[] = [
    ['select', {}],
    ['delete from network5.likes', { marks: 1, lists: 1 }],
    ['delete from network5.reposts', { marks: 1, lists: 1, entriesMissing: 1 }],
    ['update network5.bookmarks set place = 7', { marks: 1 }],
    ['delete from network5.hashtags', { marks: 1 }],
    [`insert into network5.hashtags select 'other', post_id, place from network5.hashtags`, { marks: 1 }],
    ['delete from network5.mutes', { marks: 1, lists: 1, entriesForeign: 1 }],
    ['insert into network5.blocks select muter, muted, place from network5.mutes', { marks: 1, lists: 3 }],
    [`delete from network5.notifications where kind = 'LIKE'`, { rows: 1, notifications: 1 }],
    ['update network5.notifications set undone = true', { rows: 3, notifications: 3 }],
    ['delete from network5.mentions', { rows: 1, notifications: 1, entriesForeign: 1 }],
    // Memory looks up mentions only for texts with an at sign, so it now disagrees with the queries.
    [`update network5.posts set text = 'with a #tag'`, { posts: 1, entriesInMemory: 2 }],
  ];
  const copyOfMarked = postgres.copiesOf(async () => {
    const writer = createWriter();
    for (const user of [1, 2, 3]) await writer.register(user);
    await writer.post(1, 1, `with a #tag for @${handleOf(2)}`);
    const about = { postId: postIdOf(1), authorId: writer.userId(1) };
    const done: readonly (readonly [number, UserEvent])[] = [
      [2, { type: 'PostLiked', ...about }],
      [2, { type: 'PostReposted', ...about }],
      [2, { type: 'PostBookmarked', postId: about.postId }],
      // Twice changes nothing.
      [2, { type: 'PostLiked', ...about }],
      [3, { type: 'UserMuted', mutedId: writer.userId(2) }],
      [3, { type: 'UserFollowed', followeeId: writer.userId(1) }],
    ];
    for (const [user, event] of done) await writer.append(userStreamOf(writer.userId(user)), [event]);
    return writer.log;
  });
  test('damaged marks are found', async () => expectFound(await copyOfMarked(), networkProjection, marks, /./));

  test('of another log are refused', async () => {
    const { database } = await copyOfSmall();
    await expect(
      verify((await smallNetwork(createMemoryLog({ eventTypes, random: seededRandom(2) }))).writer.log, database),
    ).rejects.toThrow(/contains the read models of the log/);
  });

  async function projected() {
    const { writer } = await smallNetwork();
    const { database, reach } = await postgres.project(writer.log);
    await reach(await writer.post(1, 50, '#secret'));
    return { writer, log: writer.log, database, reach };
  }

  test('a timeline that is out of order is noticed', async () => {
    const { log, database } = await copyOfSmall();
    const reversed = intercepted(database, async (statement, session) => {
      const rows = await session.query(statement);
      return statement.name?.startsWith('home-timeline') ? rows.toReversed() : rows;
    });
    expect(faultsOf(await verify(log, reversed))).toHaveProperty('entriesUnordered');
  });

  test('a fault names table, row and column, also of a table that verify does not know, and no text of users', async () => {
    const { log, database } = await projected();
    const post = postIdOf(50);
    await database.query({ text: `delete from network5.hashtags; update network5.entries set reposted = true where post_id = '${post}'` });
    expect(examplesOf(await verify(log, database, { sample: nobody }))).toEqual([
      `network5.hashtags (post_id ${post}, tag …): missing`,
      `network5.entries (post_id ${post}, place ${64 * 1024}): differs from the log in reposted`,
    ]);
  });

  test('new events, a replay and another verify in the middle of it are no faults, and no table is left', async () => {
    const { writer, log, database, reach } = await projected();
    let other: Report | undefined;
    const disturbed = intercepted(database, async (statement, session) => {
      if (other === undefined && statement.text.includes('lock table')) {
        await reach(await writer.post(2, 51));
        other = await verify(log, database, { sample: nobody });
        await replay({ projections: [networkProjection], log, database, clock: systemClock, logger: silentLogger });
      }
      return session.query(statement);
    });
    for (const report of [await verify(log, disturbed), other])
      expect(report).toMatchObject({ sound: true, looked: { 'read models': { posts: 22 } } });
    expect(await database.query({ text: `select relname from pg_class where relpersistence = 't'` })).toEqual([]);
  });

  test('a log of which no rows can be made is a finding', async () => {
    const { writer, log, database, reach } = await projected();
    // So many that the two stand in different batches.
    for (let post = 100; post < 5_300; post += 1) await writer.append(userStreamOf(writer.userId(1)), [{ type: 'CommandNoted' }]);
    await reach(await writer.post(2, 50));
    const report = await verify(log, database);
    expect(faultsOf(report)).toEqual({ impossibleEvents: 1, rows: 1 });
    expect(examplesOf(report)[1]).toContain('network: cannot be rebuilt from the log');
  });
});

describe('the log', () => {
  /** The commits of a small network, changed, as a log of their own. */
  async function forged(change: (commits: RecordedCommit[], writer: Writer) => RecordedCommit[], damaged: readonly number[] = []) {
    const { writer } = await smallNetwork();
    return forgeLog(writer.log, change(await commitsOf(writer.log), writer), damaged);
  }
  const at = (commits: RecordedCommit[], number: number, change: Partial<RecordedCommit>) =>
    commits.map((commit) => (commit.commit === number ? { ...commit, ...change } : commit));
  // The first post of user 0 is in commit 24, that of user 1 in 25; the next of user 0 in 34.
  const cases: readonly (readonly [string, (commits: RecordedCommit[]) => RecordedCommit[], object, RegExp])[] = [
    [
      'a gap',
      (commits) => at(commits, 34, { firstVersion: 3 }),
      { brokenChains: 1, outOfOrder: 1 },
      /commit 34 \(user-.*, version 3\): expected version 2/,
    ],
    [
      'a broken link',
      (commits) => at(commits, 34, { predecessor: 7 }),
      { brokenChains: 1 },
      /commit 34 .*: its predecessor is commit 7, expected 24/,
    ],
    [
      'a post made twice',
      (commits) => at(commits, 34, { events: commits[23]!.events }),
      { impossibleEvents: 1 },
      /commit 34 .*: PostCreated reuses the id of another post/,
    ],
    [
      'a command with two effects',
      (commits) => at(at(commits, 24, { metadata: command('twice') }), 34, { metadata: command('twice') }),
      { doubledCommands: 1 },
      /user-.*: command twice in commits 24 and 34/,
    ],
    [
      'a command with an effect and a note',
      (commits) =>
        at(at(commits, 24, { metadata: command('twice') }), 34, { metadata: command('twice'), events: [{ type: 'CommandNoted' }] }),
      { doubledCommands: 1 },
      /command twice in commits 24 and 34/,
    ],
    [
      'a post among the runs',
      (commits) => at(commits, 1, { events: [commits[0]!.events[0], commits[23]!.events[0]] }),
      { impossibleEvents: 1 },
      /commit 1 \(runs\): PostCreated is outside a user stream/,
    ],
    [
      'a run among the posts',
      (commits) => at(commits, 34, { events: commits[0]!.events }),
      { impossibleEvents: 1 },
      /commit 34 \(user-.*\): RunStarted is outside the runs stream/,
    ],
    [
      'the end of a run that has not begun',
      (commits) => at(commits, 1, { events: [{ type: 'RunEnded', runId: runIdOf(9), endedAt: 7 }] }),
      { impossibleEvents: 1 },
      /commit 1 \(runs\): RunEnded ends a run that is not open/,
    ],
  ];
  const command = (id: string) => ({ commandId: id as CommandId, fingerprint: 'print' });
  test.each(cases)('with %s', async (_, change, expected, example) => {
    const report = await verify(await forged(change));
    expect(faultsOf(report)).toEqual(expected);
    expect(report.faults.flatMap(({ examples }) => examples).join('\n')).toMatch(example);
  });

  test('follows that no actor decides are found, and those after a block are none', async () => {
    const { writer } = await smallNetwork();
    for (const type of ['UserBlocked', 'UserUnblocked'] as const)
      for (const user of [4, 5]) await writer.append(userStreamOf(writer.userId(0)), [{ type, blockedId: writer.userId(user) }]);
    await writer.follow(4, 0);
    await writer.unfollow(5, 0);
    expect(faultsOf(await verify(writer.log))).toEqual({});
    await writer.follow(4, 0);
    await writer.unfollow(5, 0);
    await writer.follow(6, 6);
    expect(faultsOf(await verify(writer.log))).toEqual({ impossibleEvents: 3 });
  });

  test('what depends on the streams of others is judged as of its moment', async () => {
    const { writer } = await smallNetwork();
    const act = (user: number, event: UserEvent) => writer.append(userStreamOf(writer.userId(user)), [event]);
    await writer.follow(1, 2);
    await act(2, { type: 'AccountDeleted' });
    await writer.follow(1, 2);
    await writer.remove(2, 2);
    await writer.remove(3, 4);
    await writer.post(11, 60);
    await writer.register(11);
    await writer.remove(11, 60);
    expect(examplesOf(await verify(writer.log)).map((example) => example.replace(/ \(.*\)/, ''))).toEqual([
      'commit 64: UserFollowed follows a user who is already followed',
      'commit 67: PostDeleted deletes a post that the user does not own',
      'commit 68: PostDeleted deletes a post that the user does not own',
      'commit 69: PostCreated comes before its user has registered',
      'commit 71: PostDeleted deletes a post that the user does not own',
    ]);
  });

  test('an index by which a user has not done the last of it', async () => {
    const { writer } = await smallNetwork();
    const commits = await commitsOf(writer.log);
    const stream = userStreamOf(writer.userId(0));
    const log = await forgeLog(writer.log, commits, [], [[stream, headAfter(writer.log.id, commits[23]!)]]);
    const report = await verify(log);
    expect(faultsOf(report)).toEqual({ wrongEnds: 1 });
    expect(report.faults.flatMap(({ examples }) => examples)).toEqual([
      `${stream}: ends with version 4 in commit 54, which does not match the index`,
    ]);
  });

  test('the same id of two users is two commands', async () => {
    const log = await forged((commits) => at(at(commits, 24, { metadata: command('once') }), 25, { metadata: command('once') }));
    expect(faultsOf(await verify(log))).toEqual({});
  });

  test('what cannot be decoded is counted, and read past', async () => {
    const report = await verify(await forged((commits) => commits, [24, 25, 40]));
    // The chains that they stand in count as taken up after them.
    expect(faultsOf(report)).toEqual({ undecodable: 3 });
    expect(report.looked.log).toMatchObject({ commits: 60 });
    expect(report.faults.find(({ kind }) => kind === 'undecodable')!.examples[0]).toMatch(/commit 24: the checksum does not match/);
  });

  test('commits that are missing', async () => {
    const report = await verify(await forged((commits) => commits.filter(({ commit }) => commit !== 24)));
    expect(faultsOf(report)).toEqual({ undecodable: 1 });
    expect(report.faults[0]!.examples).toEqual(['commit 24 is missing from the log']);
  });
});

describe('what clients were told', () => {
  async function check(change: (records: CommandRecord[], writer: Writer) => readonly CommandRecord[]) {
    const writer = createWriter();
    const { log } = writer;
    const records: CommandRecord[] = [];
    await writer.register(1);
    const stream = userStreamOf(writer.userId(1));
    for (let number = 0; number < 5; number += 1) {
      const head = await log.head(stream);
      const metadata = { commandId: (number === 4 ? 'c 3' : `c ${number}`) as CommandId, fingerprint: 'p' };
      const next = await log.append(stream, head, { time: 1_800_000_000_000, metadata, events: [{ type: 'CommandNoted' }] });
      if (number < 3)
        records.push({
          handle: number === 1 ? 'USER_1' : handleOf(1),
          commandId: `c ${number}`,
          outcome: 'accepted',
          position: formatPosition(next.position),
          type: 'createPost',
        });
    }
    const file = join(await tempDir('records'), 'acknowledged.ndjson');
    await writeFile(
      file,
      change(records, writer)
        .map((record) => `${JSON.stringify(record)}\n`)
        .join(''),
    );
    const report = await verify(log, undefined, { answers: readCommandRecords(file, log) });
    const { doubledCommands, ...faults } = faultsOf(report);
    expect(doubledCommands).toBe(1);
    return faults;
  }
  const cases: readonly (readonly [string, (records: CommandRecord[], writer: Writer) => readonly CommandRecord[], object])[] = [
    ['all in the log', (records) => records, {}],
    [
      'unknown outcomes',
      ([first]) => [
        { ...first!, outcome: 'unknown' },
        { ...first!, commandId: 'never', outcome: 'unknown' },
      ],
      {},
    ],
    ['by the id of the user', ([first], writer) => [{ ...first!, userId: writer.userId(1), handle: '' }], {}],
    ['one missing', ([first]) => [{ ...first!, commandId: 'never' }], { acknowledgedMissing: 1 }],
    ['one of somebody else', ([first]) => [{ ...first!, handle: 'user_2' }], { acknowledgedMissing: 1 }],
    [
      'one with two effects',
      ([first]) => [{ handle: 'user_1', commandId: 'c 3', outcome: 'accepted' as const }, first!],
      { acknowledgedTwice: 1 },
    ],
    ['one at another place', ([first, second]) => [{ ...first!, position: second!.position! }], { acknowledgedElsewhere: 1 }],
    ['a rejected one in the log', ([first]) => [{ ...first!, outcome: 'rejected' }], { rejectedDone: 1 }],
    ['a rejected one', ([first]) => [{ ...first!, commandId: 'never', outcome: 'rejected' }], {}],
  ];
  test.each(cases)('%s', async (_, change, expected) => expect(await check(change)).toEqual(expected));

  test('a line that is no record is named', async () => {
    const { writer } = await smallNetwork();
    const file = join(await tempDir('records'), 'r.ndjson');
    const good = JSON.stringify({ handle: 'a', commandId: 'c', outcome: 'unknown' });
    for (const [line, message] of [
      ['{"handle":', /r.ndjson:2: expected a JSON object/],
      ['{"commandId":"c","outcome":"accepted"}', /r.ndjson:2: "handle" or "userId" is missing/],
      ['{"handle":"a","commandId":"c","outcome":"yes"}', /r.ndjson:2: "outcome" must be accepted, rejected or unknown/],
      ['{"handle":"a","commandId":"c","outcome":"accepted","position":"x"}', /r.ndjson:2: "position" is not a valid position/],
    ] as const) {
      await writeFile(file, `${good}\n${line}\n`);
      await expect(verify(writer.log, undefined, { answers: readCommandRecords(file, writer.log) })).rejects.toThrow(message);
    }
    await writeFile(file, '{"kind":"pushed","subscriber":"a","postId":"b"}');
    await expect(readPushRecords(file, writer.log)).rejects.toThrow(/r.ndjson:1: "a" has not subscribed yet/);
    await expect(readPushRecords(`${file}.gone`, writer.log)).rejects.toThrow(/cannot be read \(ENOENT\)/);
  });
});

describe('what subscribers got', () => {
  /** 1 follows 2 throughout, and 3 for a while; 4 never. Posts 21, 31 and 41 are made while 3 is followed, 22 and 32 later, 23 is deleted at the end. */
  async function check(posts: readonly number[], change: Partial<PushRecord> & { readonly noEnd?: true } = {}) {
    const writer = createWriter();
    for (const user of [1, 2, 3, 4]) await writer.register(user);
    await writer.follow(1, 2);
    await writer.post(2, 20);
    const since = await writer.follow(1, 3);
    for (const author of [2, 3, 4]) await writer.post(author, author * 10 + 1);
    await writer.unfollow(1, 3);
    for (const author of [2, 3, 4]) await writer.post(author, author * 10 + 2);
    await writer.post(1, 12);
    await writer.post(2, 23);
    const until = await writer.remove(2, 23);
    await writer.post(2, 24);
    const { noEnd, ...begin } = change;
    const records = [
      { kind: 'subscribed', subscriber: 's', handle: handleOf(1), timeline: 'home', since: formatPosition(since), ...begin },
      ...posts.map((post) => ({ kind: 'pushed', subscriber: 's', postId: postIdOf(post) })),
      ...(noEnd ? [] : [{ kind: 'until', subscriber: 's', position: formatPosition(until) }]),
    ] as PushRecord[];
    const file = join(await tempDir('records'), 'pushes.ndjson');
    await writeFile(file, records.map((record) => JSON.stringify(record)).join('\n'));
    const { found, ...rest } = { found: await verify(writer.log, undefined, { subscribers: await readPushRecords(file, writer.log) }) };
    expect(rest).toEqual({});
    return faultsOf(found);
  }
  const ofUser2 = { handle: handleOf(2), timeline: 'user' } as const;
  const cases: readonly (readonly [string, readonly number[], object, object])[] = [
    ['each once', [21, 31, 22, 12, 23], {}, {}],
    ['without what was gone, or unfollowed, before it came', [21, 22, 12], {}, {}],
    ['and more after it stopped to wait', [21, 22, 12, 24], {}, {}],
    ['one lost', [21, 12], {}, { pushesLost: 1 }],
    ['its own lost', [21, 22], {}, { pushesLost: 1 }],
    ['none at all', [], {}, { pushesLost: 3 }],
    ['one doubled', [21, 21, 22, 12], {}, { pushesDoubled: 1 }],
    ['one of a stranger', [21, 41, 22, 12], {}, { pushesForeign: 1 }],
    ['one of who was unfollowed before', [21, 22, 32, 12], {}, { pushesForeign: 1 }],
    ['one from before it began', [20, 21, 22, 12], {}, { pushesForeign: 1 }],
    ['one that nobody wrote', [21, 22, 12, 99], {}, { pushesForeign: 1 }],
    ['two in the wrong order', [22, 21, 12], {}, { pushesUnordered: 1 }],
    ['up to the last one', [21, 22], { noEnd: true }, {}],
    ['from the first one on', [22, 12], { since: undefined }, {}],
    ['of one user', [21, 22, 23], ofUser2, {}],
    ['of one user, one lost', [22, 23], ofUser2, { pushesLost: 1 }],
    ['of one user, one of another', [21, 22, 31], ofUser2, { pushesForeign: 1, pushesUnordered: 1 }],
  ];
  test.each(cases)('%s', async (_, posts, change, expected) => expect(await check(posts, change)).toEqual(expected));

  test('of changes: posts that went, unless it had to begin anew', async () => {
    const writer = createWriter();
    for (const user of [1, 2]) await writer.register(user);
    const since = formatPosition(await writer.follow(1, 2));
    for (const post of [20, 21, 22]) await writer.post(2, post);
    await writer.remove(2, 20);
    const middle = formatPosition(await writer.remove(2, 21));
    const until = formatPosition(await writer.post(2, 23));
    const faults = async (more: readonly object[]) => {
      const records = [
        { kind: 'subscribed', handle: handleOf(1), timeline: 'changes', since },
        ...[20, 21, 22, 23].map((post) => ({ kind: 'pushed', postId: postIdOf(post) })),
        ...more,
        { kind: 'until', position: until },
      ];
      return faultsOf(await verify(writer.log, undefined, { subscribers: await recorded(writer.log, records) }));
    };
    const removed = [20, 21].map((post) => ({ kind: 'removed', postId: postIdOf(post) }));
    expect(await faults(removed)).toEqual({});
    expect(await faults([removed[0]!])).toEqual({ pushesLost: 1 });
    expect(await faults([{ kind: 'reset', position: middle }])).toEqual({});
  });

  test('of posts that somebody also reposted: at least once', async () => {
    const writer = createWriter();
    for (const user of [1, 2]) await writer.register(user);
    const since = await writer.follow(1, 2);
    await writer.post(2, 20);
    const repost = { type: 'PostReposted', postId: postIdOf(20), authorId: writer.userId(2) } as const;
    const until = await writer.append(userStreamOf(writer.userId(1)), [repost]);
    const faults = async (times: number) => {
      const records = [
        { kind: 'subscribed', handle: handleOf(1), timeline: 'home', since: formatPosition(since) },
        ...Array.from({ length: times }, () => ({ kind: 'pushed', postId: postIdOf(20) })),
        { kind: 'until', position: formatPosition(until) },
      ];
      return faultsOf(await verify(writer.log, undefined, { subscribers: await recorded(writer.log, records) }));
    };
    expect(await faults(1)).toEqual({});
    expect(await faults(2)).toEqual({});
    expect(await faults(0)).toEqual({ pushesLost: 1 });
  });

  test.each(['home', 'notifications'])(
    'of %s: who only waits to follow is told of a mention, and gets nothing at home',
    async (timeline) => {
      const writer = createWriter();
      for (const user of [1, 2]) await writer.register(user);
      await writer.append(userStreamOf(writer.userId(2)), [{ type: 'AccountLocked' }]);
      const since = await writer.follow(1, 2);
      const post = { type: 'PostCreated', postId: postIdOf(20), text: `@${handleOf(1)}`, details: { visibility: 'followers' } } as const;
      const until = await writer.append(userStreamOf(writer.userId(2)), [post]);
      const faults = async (...pushed: object[]) => {
        const records = [
          { kind: 'subscribed', handle: handleOf(1), timeline, since: formatPosition(since) },
          ...pushed,
          { kind: 'until', position: formatPosition(until) },
        ];
        return faultsOf(await verify(writer.log, undefined, { subscribers: await recorded(writer.log, records) }));
      };
      const what = timeline === 'home' ? { postId: post.postId } : { cursor: formatCursor('notifications', until, writer.userId(2)) };
      expect(await faults()).toEqual(timeline === 'home' ? {} : { pushesLost: 1 });
      expect(await faults({ kind: 'pushed', ...what })).toEqual(timeline === 'home' ? { pushesForeign: 1 } : {});
    },
  );

  test('of notifications: each once, in order, and none lost that held the whole time', async () => {
    const writer = createWriter();
    for (const user of [1, 2, 3]) await writer.register(user);
    const since = await writer.post(1, 10);
    const about = { postId: postIdOf(10), authorId: writer.userId(1) };
    const act = (user: number, type: 'PostLiked' | 'PostUnliked') => writer.append(userStreamOf(writer.userId(user)), [{ type, ...about }]);
    const follow = await writer.follow(2, 1);
    const like = await act(2, 'PostLiked');
    const undone = await act(3, 'PostLiked');
    await act(3, 'PostUnliked');
    const mention = await writer.post(3, 30, `@${handleOf(1)}`);
    const own = await writer.post(2, 20);
    const faults = async (pushed: readonly Position[]) => {
      const records = [
        { kind: 'subscribed', handle: handleOf(1), timeline: 'notifications', since: formatPosition(since) },
        ...pushed.map((position) => ({ kind: 'pushed', cursor: formatCursor('notifications', position, writer.userId(2)) })),
        { kind: 'until', position: formatPosition(own) },
      ];
      return faultsOf(await verify(writer.log, undefined, { subscribers: await recorded(writer.log, records) }));
    };
    expect(await faults([follow, like, mention])).toEqual({});
    expect(await faults([follow, like, undone, mention])).toEqual({});
    expect(await faults([follow, mention])).toEqual({ pushesLost: 1 });
    expect(await faults([follow, follow, like, mention])).toEqual({ pushesDoubled: 1 });
    expect(await faults([like, follow, mention])).toEqual({ pushesUnordered: 1 });
    expect(await faults([follow, like, mention, own])).toEqual({ pushesForeign: 1 });
  });
});

/** Through a file, as `verify` gets them. */
async function recorded(log: EventLog, records: readonly object[]) {
  const file = join(await tempDir('records'), 'pushes.ndjson');
  await writeFile(file, records.map((record) => JSON.stringify({ subscriber: 's', ...record })).join('\n'));
  return readPushRecords(file, log);
}

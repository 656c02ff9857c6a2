import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { live as liveSchema } from '../../../src/network/model/sql/live-schema.ts';
import type { OperationContext } from '../../../src/operations/runtime/context.ts';
import { readCommandRecords, readPushRecords, type CommandRecord, type PushRecord } from '../../../src/operations/verify/records.ts';
import { verifySystem } from '../../../src/operations/verify/verify-system.ts';
import type { EventLog, RecordedCommit } from '../../../src/events/event-log.ts';
import type { UserEvent } from '../../../src/events/event-types.ts';
import { userStreamOf, type CommandId } from '../../../src/events/ids.ts';
import { createMemoryLog } from '../../../src/events/memory-log.ts';
import { formatPosition, type Position } from '../../../src/events/position.ts';
import { formatCursor } from '../../../src/gateway/cursors.ts';
import { headAfter } from '../../../src/events/stream-chain.ts';
import { seededRandom } from '../../../src/platform/random.ts';
import { forgeLog } from '../../support/forged-log.ts';
import { tempDir } from '../../support/temp-dir.ts';
import { eventually } from '../../support/wait-for.ts';
import { usePostgres } from '../projections/setup.ts';
import { createWriter, handleOf, postIdOf, runIdOf, type Writer } from '../projections/writer.ts';
import { eventTypes } from '../../../src/network/events.ts';
import { createFindings, faultKinds, type FaultKind, type Report } from '../../../src/operations/verify/findings.ts';
import type { Database, Queryable, Statement } from '../../../src/projections/postgres/database.ts';
import { systemClock } from '../../../src/platform/clock.ts';
import { silentLogger } from '../../../src/platform/logger.ts';
import { networkProjection } from '../../../src/network/tables.ts';
import { replay } from '../../../src/projections/replay/replay.ts';
import { compareProjection } from '../../../src/operations/verify/compare-read-models.ts';
import { withRebuildConnection } from '../../../src/operations/verify/rebuild.ts';
import type { Projection } from '../../../src/projections/projection.ts';
import { statisticsProjection } from '../../../src/projections/statistics/projection.ts';
import { compareWithModel } from '../../support/model/verify-with-model.ts';
import { searchProjection } from '../../../src/network/feeds/search/projection.ts';

const postgres = usePostgres();
const quiet: OperationContext = { signal: new AbortController().signal, report: () => undefined };
const sample = { users: 100, seed: 1 };
const emptySample = { users: 0, seed: 1 };

const verify = (log: EventLog, database?: Database, options: object = {}) => verifySystem({ log, database }, { sample, ...options }, quiet);

const needsCleanup = (database: Database) => networkProjection.cleanUp!.isNeeded(database, liveSchema);
const examplesOf = ({ faults }: Report) => faults.flatMap(({ examples }) => examples);

/** Routes every statement inside a transaction through `query`. */
function intercepted(database: Database, query: (statement: Statement, session: Queryable) => Promise<object[]>): Database {
  const through = (session: Queryable) => ({ query: (statement) => query(statement, session) }) as Queryable;
  return { ...database, transaction: (settings, work) => database.transaction(settings, (session) => work(through(session))) };
}

/** The report's nonzero counts. */
function faultsOf(report: Report): Partial<Record<FaultKind, number>> {
  return Object.fromEntries(report.faults.filter(({ count }) => count > 0).map(({ kind, count }) => [kind, count]));
}

/** Ten users in one run. Everyone follows user 0, and user 1 follows user 2. Each has posted three times and deleted the last post. */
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

type Corruption = readonly [sql: string, found: Partial<Record<FaultKind, number>>];

/**
 * Rebuilds the rows once, then applies, checks and rolls back each corruption. The tests' reference model must also detect those that match
 * `modeled`.
 */
async function expectDetected(
  { log, database }: { log: EventLog; database: Database },
  projection: Projection,
  corruptions: readonly Corruption[],
  modeled: RegExp,
) {
  await withRebuildConnection(projection, { ...quiet, log, scratch: database }, async (rebuilt) => {
    await rebuilt.advanceTo((await log.tail())!.position.commit);
    for (const [sql, expected] of corruptions)
      await database.transaction({}, async (live) => {
        await live.query({ text: sql.replaceAll('$9', `'${handleOf(9)}'`).replaceAll('$8', `'${handleOf(8)}'`) });
        const findings = createFindings(5);
        const showsOnPages = sql === 'select' || /lists|entries|notifications/.test(Object.keys(expected).join());
        await compareProjection({ ...quiet, log, live, rebuilt, findings }, projection, showsOnPages ? sample : emptySample);
        expect.soft(faultsOf(findings.report()), sql).toEqual(expected);
        const damaged: Database = { ...database, transaction: (_, work) => work(live) };
        if (modeled.test(sql)) expect.soft((await compareWithModel(log, damaged)).length > 0, sql).toBe(sql !== 'select');
        await live.query({ text: 'rollback and chain' });
      });
  });
}

describe('a consistent system', () => {
  test('passes every check', async () => {
    const { log, database } = await copyOfSmall();
    const report = await verify(log, database, {
      responses: [],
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

  test('can contain user and run events with timestamps in the future', async () => {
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

  test('has its read models compared at their checkpoint when the log is ahead', async () => {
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

test('compares the read models only after deleted accounts have been cleaned up', async () => {
  const { writer } = await smallNetwork();
  // This projection holds the lease, but leaves the cleanup to the test.
  const { cleanUp, ...withoutCleanup } = networkProjection;
  const { database, reach, running } = await postgres.project(writer.log, [withoutCleanup]);
  const deleteAccount = async (user: number) => reach(await writer.append(userStreamOf(writer.userId(user)), [{ type: 'AccountDeleted' }]));
  await deleteAccount(0);
  const phases = new Set<string>();
  const verifying = verifySystem({ log: writer.log, database }, { sample }, { ...quiet, report: ({ phase }) => void phases.add(phase) });
  await eventually(() => phases.has('waiting until the rows of deleted accounts are gone'), 'verify waits');
  while (await needsCleanup(database)) await database.transaction({}, (session) => cleanUp!.step(session, withoutCleanup.schema));
  const report = await verifying;
  expect(faultsOf(report)).toEqual({});
  expect(report.looked['read models']).toMatchObject({ posts: 18 });

  // A stopped projection leaves the cleanup unfinished.
  await deleteAccount(1);
  await Promise.all(running.map((projection) => projection.stop()));
  expect(await needsCleanup(database)).toBe(true);
  const later = await verify(writer.log, database);
  expect(later).toMatchObject({ sound: true, postponed: true });
  expect(later.looked).not.toHaveProperty('read models');
  await postgres.project(writer.log, undefined, database);
  const last = await verify(writer.log, database);
  expect(last).toMatchObject({ sound: true, looked: { 'read models': { posts: 16 } } });
  expect(last.postponed).toBeUndefined();
});

test('detects a faulty query that treats all users as inactive when one is', async () => {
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

test('reads all tables of a read model from one snapshot', async () => {
  const { log, database } = await copyOfSmall();
  // Delete all posts in the middle of the verification.
  const meanwhile = intercepted(database, async (statement, session) => {
    if (statement.text.includes(`from ${liveSchema}.follows`)) await database.query({ text: `delete from ${liveSchema}.posts` });
    return session.query(statement);
  });
  expect(faultsOf(await verify(log, meanwhile))).toEqual({});
  expect(faultsOf(await verify(log, database, { sample: emptySample }))).toMatchObject({ posts: 20 });
});

describe('read models', () => {
  const faults: readonly Corruption[] = [
    [`delete from ${liveSchema}.users where handle = $9`, { users: 1, lists: 1, entriesMissing: 2, notifications: 1 }],
    [`update ${liveSchema}.users set handle = 'somebody' where handle = $9`, { users: 1 }],
    [`update ${liveSchema}.users set name = 'somebody' where handle = $9`, { users: 1 }],
    [`update ${liveSchema}.users set created_at = created_at + 1 where handle = $9`, { users: 1 }],
    [`update ${liveSchema}.users set post_count = 5, follower_count = 5 where handle = $9`, { counts: 2 }],
    [
      `insert into ${liveSchema}.users select '00000000-0000-4000-8000-000000000001', 7, created_at, 0, 0, 0, 'nobody', 'nobody', false, 'Nobody', '', null, null, null, false, null, null, null, '', 0, null from ${liveSchema}.users where handle = $9`,
      { users: 1 },
    ],
    [
      `delete from ${liveSchema}.follows where follower = (select id from ${liveSchema}.users where handle = $9)`,
      { follows: 1, lists: 2, entriesMissing: 2 },
    ],
    [
      `insert into ${liveSchema}.follows select a.id, b.id, 7, 7 from ${liveSchema}.users a, ${liveSchema}.users b where a.handle = $9 and b.handle = $8`,
      { follows: 1, lists: 2, entriesForeign: 2 },
    ],
    [
      `update ${liveSchema}.follows set followed_at = 7 where follower = (select id from ${liveSchema}.users where handle = $9)`,
      { follows: 1 },
    ],
    // User 9 has no followers, so only one timeline is affected.
    [
      `delete from ${liveSchema}.posts where author_id = (select id from ${liveSchema}.users where handle = $9)`,
      { posts: 2, entriesMissing: 2 },
    ],
    [
      `update ${liveSchema}.posts set text = text || '!' where author_id = (select id from ${liveSchema}.users where handle = $9)`,
      { posts: 2 },
    ],
    [
      `update ${liveSchema}.posts set created_at = 7 where author_id = (select id from ${liveSchema}.users where handle = $9)`,
      { posts: 2 },
    ],
    [
      `insert into ${liveSchema}.posts select gen_random_uuid(), id, 7, 7, null, null, '', null, false, null, false, false, false, false, null, null, null, null, null, null, null, null, null, null, null, 0, 0, 0, 0, 0, null, null, null, null, false, false from ${liveSchema}.users where handle = $9`,
      { posts: 1, entriesForeign: 1 },
    ],
    [
      `update ${liveSchema}.posts set author_id = (select id from ${liveSchema}.users where handle = $8) where author_id = (select id from ${liveSchema}.users where handle = $9)`,
      { posts: 2, entriesMissing: 2, entriesForeign: 2 },
    ],
    [
      `alter table ${liveSchema}.posts drop constraint posts_pkey; drop index ${liveSchema}.posts_by_place;
       insert into ${liveSchema}.posts select * from ${liveSchema}.posts where author_id = (select id from ${liveSchema}.users where handle = $9)`,
      { posts: 2, entriesDoubled: 2 * 4 - 2 },
    ],
    [`update statistics2.types set amount = amount + 1 where type = 'PostCreated'`, { statistics: 1 }],
    [`delete from statistics2.types where type = 'PostCreated'`, { statistics: 1 }],
    [`update statistics2.seconds set amount = amount + 1 where type = 'UserRegistered'`, { statistics: 1 }],
    [`update statistics2.seconds set second = second + 7 where type = 'PostCreated'`, { statistics: 1 }],
    [`insert into statistics2.seconds select 'Other', 1, run_id, 1, 1, 1 from statistics2.types limit 1`, { statistics: 1 }],
    [`update statistics2.types set peak = peak + 1 where type = 'PostCreated'`, { statistics: 1 }],
    ['update statistics2.runs set ended_at = 7', { statistics: 1 }],
    ['update statistics2.runs set started_at = started_at + 1', { statistics: 1 }],
    ['update statistics2.runs set last_event_at = last_event_at + 1', { statistics: 1 }],
    [`update statistics2.runs set label = 'other'`, { statistics: 1 }],
    ['delete from statistics2.runs', { statistics: 1 }],
    [`update ${liveSchema}.users set bio = 'other' where handle = $9`, { users: 1 }],
    ['delete from search5.post_words where post_id in (select post_id from search5.post_words limit 1)', { rows: 1, search: 4 }],
    [`update ${liveSchema}.user_words set name_words = '{other}'`, { rows: 10, search: 2 }],
    [
      `insert into ${liveSchema}.posts select '00000000-0000-0000-0000-000000000000', id, 7, 7, null, null, '', null, false, null, false, false, false, false, null, null, null, null, null, null, null, null, null, null, null, 0, 0, 0, 0, 0, null, null, null, null, false, false from ${liveSchema}.users where handle = $9`,
      { posts: 1, entriesForeign: 1 },
    ],
  ];
  test.each([networkProjection, statisticsProjection, searchProjection])('detects corrupted rows in $name', async (projection) => {
    const own = faults.filter(([sql]) => sql === 'select' || sql.includes(`${projection.schema}.`));
    await expectDetected(await copyOfSmall(), projection, own, /^delete/);
  });

  const checkpoints: readonly Corruption[] = [
    [`update starling.checkpoints set place = place + 1024 where projection = '${liveSchema}'`, { beyondLog: 1 }],
    [`delete from starling.checkpoints where projection = '${liveSchema}'`, { noCheckpoint: 1 }],
    [
      `delete from starling.checkpoints where projection = '${liveSchema}'; delete from statistics2.runs`,
      { noCheckpoint: 1, statistics: 1 },
    ],
    ['delete from starling.checkpoints', { noCheckpoint: 3 }],
  ];
  test.each(checkpoints)('%s', async (sql, expected) => {
    const { log, database } = await copyOfSmall();
    await database.query({ text: sql });
    const report = await verify(log, database);
    expect(report.sound).toBe(false);
    expect(faultsOf(report)).toEqual(expected);
  });

  const reactionCorruptions: readonly Corruption[] = [
    ['select', {}],
    [`delete from ${liveSchema}.likes`, { marks: 1, lists: 1 }],
    [`delete from ${liveSchema}.reposts`, { marks: 1, lists: 1, entriesMissing: 1 }],
    [`update ${liveSchema}.bookmarks set place = 7`, { marks: 1 }],
    [`delete from ${liveSchema}.hashtags`, { marks: 1 }],
    [`insert into ${liveSchema}.hashtags select 'other', post_id, place, is_remote, has_media from ${liveSchema}.hashtags`, { marks: 1 }],
    [`delete from ${liveSchema}.mutes`, { marks: 1, lists: 1, entriesForeign: 1 }],
    [`insert into ${liveSchema}.blocks select muter, muted, place from ${liveSchema}.mutes`, { marks: 1, lists: 3 }],
    [`delete from ${liveSchema}.notifications where kind = 'LIKE'`, { rows: 1, notifications: 1 }],
    [`update ${liveSchema}.notifications set undone = true`, { rows: 3, notifications: 3 }],
    [`delete from ${liveSchema}.mentions`, { rows: 1, notifications: 1, entriesForeign: 1 }],
    // The timeline index looks up mentions only for texts with an at sign, so it now disagrees with the queries.
    [`update ${liveSchema}.posts set text = 'with a #tag'`, { posts: 1, entriesInMemory: 2 }],
  ];
  const copyWithReactions = postgres.copiesOf(async () => {
    const writer = createWriter();
    for (const user of [1, 2, 3]) await writer.register(user);
    await writer.post(1, 1, `with a #tag for @${handleOf(2)}`);
    const about = { postId: postIdOf(1), authorId: writer.userId(1) };
    const done: readonly (readonly [number, UserEvent])[] = [
      [2, { type: 'PostLiked', ...about }],
      [2, { type: 'PostReposted', ...about }],
      [2, { type: 'PostBookmarked', postId: about.postId }],
      // A repeated like has no effect.
      [2, { type: 'PostLiked', ...about }],
      [3, { type: 'UserMuted', mutedId: writer.userId(2) }],
      [3, { type: 'UserFollowed', followeeId: writer.userId(1) }],
    ];
    for (const [user, event] of done) await writer.append(userStreamOf(writer.userId(user)), [event]);
    return writer.log;
  });
  test('detects corrupted reactions, hashtags, mutes, blocks and notifications', async () =>
    expectDetected(await copyWithReactions(), networkProjection, reactionCorruptions, /./));

  test('rejects the read models of another log', async () => {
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

  test('detects a timeline that is out of order', async () => {
    const { log, database } = await copyOfSmall();
    const reversed = intercepted(database, async (statement, session) => {
      const rows = await session.query(statement);
      return statement.name?.startsWith('home-timeline') ? rows.toReversed() : rows;
    });
    expect(faultsOf(await verify(log, reversed))).toHaveProperty('entriesUnordered');
  });

  test('reports the table, row and column of a difference in any table, without user content', async () => {
    const { log, database } = await projected();
    const post = postIdOf(50);
    await database.query({
      text: `delete from ${liveSchema}.hashtags; update ${liveSchema}.entries set ended = 1 where post_id = '${post}'`,
    });
    expect(examplesOf(await verify(log, database, { sample: emptySample }))).toEqual([
      `${liveSchema}.hashtags (post_id ${post}, tag …): missing`,
      expect.stringMatching(`^${liveSchema}.entries \\(post_id ${post}, .*, place ${64 * 1024}\\): differs from the log in ended$`),
    ]);
  });

  test('tolerates concurrent writes, a replay and another verify, and leaves no temporary tables', async () => {
    const { writer, log, database, reach } = await projected();
    let other: Report | undefined;
    const disturbed = intercepted(database, async (statement, session) => {
      if (other === undefined && statement.text.includes('lock table')) {
        await reach(await writer.post(2, 51));
        other = await verify(log, database, { sample: emptySample });
        await replay({ projections: [networkProjection], log, database, clock: systemClock, logger: silentLogger });
      }
      return session.query(statement);
    });
    for (const report of [await verify(log, disturbed), other])
      expect(report).toMatchObject({ sound: true, looked: { 'read models': { posts: 22 } } });
    expect(await database.query({ text: `select relname from pg_class where relpersistence = 't'` })).toEqual([]);
  });

  test('reports a log from which the read model cannot be rebuilt', async () => {
    const { writer, log, database, reach } = await projected();
    // Put the two posts with the same id into different batches.
    for (let post = 100; post < 5_300; post += 1) await writer.append(userStreamOf(writer.userId(1)), [{ type: 'CommandNoted' }]);
    await reach(await writer.post(2, 50));
    const report = await verify(log, database);
    expect(faultsOf(report)).toEqual({ impossibleEvents: 1, rows: 2 });
    expect(examplesOf(report)[1]).toContain('network: cannot be rebuilt from the log');
  });
});

describe('the log', () => {
  /** Creates a log from modified commits of the small network. */
  async function forged(change: (commits: RecordedCommit[], writer: Writer) => RecordedCommit[], damaged: readonly number[] = []) {
    const { writer } = await smallNetwork();
    return forgeLog(writer.log, change(await commitsOf(writer.log), writer), damaged);
  }
  const at = (commits: RecordedCommit[], number: number, change: Partial<RecordedCommit>) =>
    commits.map((commit) => (commit.commit === number ? { ...commit, ...change } : commit));
  // User 0's first two posts are in commits 24 and 34. User 1's first post is in commit 25.
  const cases: readonly (readonly [string, (commits: RecordedCommit[]) => RecordedCommit[], object, RegExp])[] = [
    [
      'a gap',
      (commits) => at(commits, 34, { firstVersion: 3 }),
      { brokenChains: 1, outOfOrder: 1 },
      /commit 34 \(user-.*, version 3\): expected version 2/,
    ],
    [
      'a wrong predecessor',
      (commits) => at(commits, 34, { predecessor: 7 }),
      { brokenChains: 1 },
      /commit 34 .*: its predecessor is commit 7, expected 24/,
    ],
    [
      'a duplicate post id',
      (commits) => at(commits, 34, { events: commits[23]!.events }),
      { impossibleEvents: 1 },
      /commit 34 .*: PostCreated reuses the id of another post/,
    ],
    [
      'a command that was applied twice',
      (commits) => at(at(commits, 24, { metadata: command('twice') }), 34, { metadata: command('twice') }),
      { doubledCommands: 1 },
      /user-.*: command twice in commits 24 and 34/,
    ],
    [
      'a command that was both applied and recorded as a no-op',
      (commits) =>
        at(at(commits, 24, { metadata: command('twice') }), 34, { metadata: command('twice'), events: [{ type: 'CommandNoted' }] }),
      { doubledCommands: 1 },
      /command twice in commits 24 and 34/,
    ],
    [
      'a post in the runs stream',
      (commits) => at(commits, 1, { events: [commits[0]!.events[0], commits[23]!.events[0]] }),
      { impossibleEvents: 1 },
      /commit 1 \(runs\): PostCreated is outside a user stream/,
    ],
    [
      'a run in a user stream',
      (commits) => at(commits, 34, { events: commits[0]!.events }),
      { impossibleEvents: 1 },
      /commit 34 \(user-.*\): RunStarted is outside the runs stream/,
    ],
    [
      'the end of a run that never started',
      (commits) => at(commits, 1, { events: [{ type: 'RunEnded', runId: runIdOf(9), endedAt: 7 }] }),
      { impossibleEvents: 1 },
      /commit 1 \(runs\): RunEnded ends a run that is not open/,
    ],
  ];
  const command = (id: string) => ({ commandId: id as CommandId, fingerprint: 'print' });
  test.each(cases)('detects %s', async (_, change, expected, example) => {
    const report = await verify(await forged(change));
    expect(faultsOf(report)).toEqual(expected);
    expect(report.faults.flatMap(({ examples }) => examples).join('\n')).toMatch(example);
  });

  test('detects impossible follows, but allows a repeated follow after a block', async () => {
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

  test('checks each event against the state of other streams at its position', async () => {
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

  test("detects a stream index that lacks a user's latest commits", async () => {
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

  test('allows two users to use the same command id', async () => {
    const log = await forged((commits) => at(at(commits, 24, { metadata: command('once') }), 25, { metadata: command('once') }));
    expect(faultsOf(await verify(log))).toEqual({});
  });

  test('counts undecodable commits and continues', async () => {
    const report = await verify(await forged((commits) => commits, [24, 25, 40]));
    // The affected streams are not also reported as broken.
    expect(faultsOf(report)).toEqual({ undecodable: 3 });
    expect(report.looked.log).toMatchObject({ commits: 60 });
    expect(report.faults.find(({ kind }) => kind === 'undecodable')!.examples[0]).toMatch(/commit 24: the checksum does not match/);
  });

  test('detects missing commits', async () => {
    const report = await verify(await forged((commits) => commits.filter(({ commit }) => commit !== 24)));
    expect(faultsOf(report)).toEqual({ undecodable: 1 });
    expect(report.faults[0]!.examples).toEqual([expect.stringContaining('commit 24 is missing from the log')]);
  });
});

describe('acknowledged commands', () => {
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
    const report = await verify(log, undefined, { responses: readCommandRecords(file, log) });
    const { doubledCommands, ...faults } = faultsOf(report);
    expect(doubledCommands).toBe(1);
    return faults;
  }
  const cases: readonly (readonly [string, (records: CommandRecord[], writer: Writer) => readonly CommandRecord[], object])[] = [
    ['commands that are all in the log', (records) => records, {}],
    [
      'unknown outcomes',
      ([first]) => [
        { ...first!, outcome: 'unknown' },
        { ...first!, commandId: 'never', outcome: 'unknown' },
      ],
      {},
    ],
    ['a command identified by user id', ([first], writer) => [{ ...first!, userId: writer.userId(1), handle: '' }], {}],
    ['a missing command', ([first]) => [{ ...first!, commandId: 'never' }], { acknowledgedMissing: 1 }],
    ['a command of another user', ([first]) => [{ ...first!, handle: 'user_2' }], { acknowledgedMissing: 1 }],
    [
      'a command that was applied twice',
      ([first]) => [{ handle: 'user_1', commandId: 'c 3', outcome: 'accepted' as const }, first!],
      { acknowledgedTwice: 1 },
    ],
    ['a command at another position', ([first, second]) => [{ ...first!, position: second!.position! }], { acknowledgedElsewhere: 1 }],
    ['a rejected command that is in the log', ([first]) => [{ ...first!, outcome: 'rejected' }], { rejectedDone: 1 }],
    ['a rejected command that is not in the log', ([first]) => [{ ...first!, commandId: 'never', outcome: 'rejected' }], {}],
  ];
  test.each(cases)('%s', async (_, change, expected) => expect(await check(change)).toEqual(expected));

  test('reports the line number of an invalid record', async () => {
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
      await expect(verify(writer.log, undefined, { responses: readCommandRecords(file, writer.log) })).rejects.toThrow(message);
    }
    await writeFile(file, '{"kind":"pushed","subscriber":"a","postId":"b"}');
    await expect(readPushRecords(file, writer.log)).rejects.toThrow(/r.ndjson:1: "a" has not subscribed yet/);
    await expect(readPushRecords(`${file}.gone`, writer.log)).rejects.toThrow(/cannot be read \(ENOENT\)/);
  });
});

describe('recorded subscription events', () => {
  /**
   * User 1 follows user 2 throughout, user 3 for a while, and never user 4. A post's first digit is its author. Posts 21, 31 and 41 are
   * created while user 3 is followed, and post 23 is deleted at the end.
   */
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
    ['accepts each post exactly once', [21, 31, 22, 12, 23], {}, {}],
    ['allows missing posts that were later deleted or unfollowed', [21, 22, 12], {}, {}],
    ['allows posts after the end position', [21, 22, 12, 24], {}, {}],
    ['detects a lost post', [21, 12], {}, { pushesLost: 1 }],
    ["detects the loss of the subscriber's own post", [21, 22], {}, { pushesLost: 1 }],
    ['detects the loss of all posts', [], {}, { pushesLost: 3 }],
    ['detects a duplicate post', [21, 21, 22, 12], {}, { pushesDoubled: 1 }],
    ['detects a post by a user who was never followed', [21, 41, 22, 12], {}, { pushesForeign: 1 }],
    ['detects a post created after an unfollow', [21, 22, 32, 12], {}, { pushesForeign: 1 }],
    ['detects a post from before the subscription', [20, 21, 22, 12], {}, { pushesForeign: 1 }],
    ['detects a nonexistent post', [21, 22, 12, 99], {}, { pushesForeign: 1 }],
    ['detects posts in the wrong order', [22, 21, 12], {}, { pushesUnordered: 1 }],
    ['checks up to the last received post if there is no end position', [21, 22], { noEnd: true }, {}],
    ['checks from the first received post if there is no start position', [22, 12], { since: undefined }, {}],
    ['accepts a complete user timeline', [21, 22, 23], ofUser2, {}],
    ['detects a lost post in a user timeline', [22, 23], ofUser2, { pushesLost: 1 }],
    ["detects another author's post in a user timeline", [21, 22, 31], ofUser2, { pushesForeign: 1, pushesUnordered: 1 }],
  ];
  test.each(cases)('%s', async (_, posts, change, expected) => expect(await check(posts, change)).toEqual(expected));

  test('requires a removal for each deleted post, unless the subscription was reset', async () => {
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

  test('requires a reposted post at least once', async () => {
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
    'a user with a pending follow request gets a mention as a notification, but not in the home timeline: %s',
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

  test('requires each notification once and in order, unless it was undone', async () => {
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

/** Writes the records to a file and reads them back, as `verify` does. */
async function recorded(log: EventLog, records: readonly object[]) {
  const file = join(await tempDir('records'), 'pushes.ndjson');
  await writeFile(file, records.map((record) => JSON.stringify({ subscriber: 's', ...record })).join('\n'));
  return readPushRecords(file, log);
}

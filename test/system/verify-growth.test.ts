import { getPriority } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { openLogToRead } from '../../src/operations/log-copy/log-address.ts';
import type { RecordedResponse, Subscriber } from '../../src/operations/verify/records.ts';
import { withLowPriorityBackends } from '../../src/operations/verify/low-priority.ts';
import { verifySystem } from '../../src/operations/verify/verify-system.ts';
import { systemClock } from '../../src/platform/clock.ts';
import { userIdOf, type CommandId } from '../../src/events/ids.ts';
import type { AccountKey } from '../../src/platform/handle.ts';
import { silentLogger } from '../../src/platform/logger.ts';
import { live } from '../../src/network/model/sql/live-schema.ts';
import { networkProjection } from '../../src/network/tables.ts';
import type { Database, Queryable } from '../../src/projections/postgres/database.ts';
import { systemRandom } from '../../src/platform/random.ts';
import { writeGrowingLog } from '../support/growing-log.ts';
import { tempDir } from '../support/temp-dir.ts';
import { memoryAfterCollection } from '../support/heap.ts';
import { usePostgres } from '../integration/projections/setup.ts';
import { createWriter } from '../integration/projections/writer.ts';

const postgres = usePostgres({ own: true });
const { signal } = new AbortController();
const sample = { users: 3, seed: 1 };

async function logOf(users: number) {
  const directory = join(await tempDir('growing'), 'data');
  await writeGrowingLog(directory, users);
  const { log } = await openLogToRead({ engine: 'lmdb', directory }, { clock: systemClock, random: systemRandom, logger: silentLogger });
  onTestFinished(() => log.close());
  return log;
}

/** The peak heap growth of `verify`, measured at the end of each phase. */
async function heapBytesOf(users: number): Promise<number> {
  const [log, folder] = [await logOf(users), await tempDir('sorted')];
  const idOf = (user: number) => userIdOf(`u${user}` as AccountKey, log.namespace);
  async function* responses(): AsyncGenerator<RecordedResponse> {
    for (let user = 0; user < users; user += 1)
      yield { userId: idOf(user), commandId: 'command number 1' as CommandId, outcome: 'accepted', position: undefined, type: 'follow' };
  }
  const defaults = { since: undefined, until: undefined, resetAt: undefined, pushes: [], removed: new Set<never>(), notified: [] };
  const subscribers = (['home', 'notifications'] as const).map((timeline): Subscriber => ({
    ...defaults,
    name: timeline,
    timeline,
    userId: idOf(1),
  }));
  const heapBytes = () => memoryAfterCollection().heapUsed;
  const seen = [heapBytes()];
  const report = await verifySystem(
    { log, database: undefined },
    {
      sample,
      responses: responses(),
      subscribers,
      media: { folder },
      sort: { folders: [folder], sizes: { recordsPerRun: 1_024, runsPerMerge: 8 } },
    },
    { signal, report: ({ done, total }) => void (done === total && seen.push(heapBytes())) },
  );
  expect(report).toMatchObject({ sound: true, looked: { log: { streams: users }, 'acknowledged commands': { accepted: users } } });
  return Math.max(...seen) - seen[0]!;
}

test('verify needs no more memory for ten times the users, posts, follows and responses', async () => {
  const [small, large] = [await heapBytesOf(410), await heapBytesOf(4_096)];
  // This allows 16 bytes per commit.
  expect(large - small).toBeLessThan(600_000);
});

/** Counts a statement's sequential scans of the posts table, which has no index during a rebuild. */
async function scansOfPosts(session: Queryable, sql: string): Promise<number> {
  await session.query({ text: 'set local enable_seqscan = on' });
  const plan = JSON.stringify(await session.query({ text: `explain (analyze, timing off) ${sql}` }));
  return Math.max(0, ...[...plan.matchAll(/Seq Scan on posts[^"]*loops=(\d+)/g)].map(([, loops]) => Number(loops)));
}

test('verify fetches no more rows for a larger network, and scans the posts only once', async () => {
  async function rowsOf(users: number): Promise<{ rows: number; scans: number }> {
    const log = await logOf(users);
    const { database, reach } = await postgres.project(log, [networkProjection]);
    await reach((await log.tail())!.position);
    let [rows, scans] = [0, 0];
    const counting = (session: Queryable): Queryable => ({
      async query<Row extends object>(statement: Parameters<Queryable['query']>[0]) {
        const deleteSql = /delete from pg_temp\.\w+ new [^;]*/.exec(statement.text)?.[0];
        if (deleteSql) scans = Math.max(scans, await scansOfPosts(session, deleteSql));
        const found = await session.query<Row>(statement);
        // A multi-statement query returns no rows.
        if (Array.isArray(found)) rows += found.length;
        return found;
      },
    });
    const counted: Database = {
      ...database,
      transaction: (settings, work) => database.transaction(settings, (each) => work(counting(each))),
    };
    const report = await verifySystem({ log, database: counted }, { sample }, { signal, report: () => undefined });
    expect(report).toMatchObject({ sound: true, looked: { 'home timelines': { 'pages from memory': 3 * sample.users } } });
    // The newest public posts are loaded, up to a thousand.
    return { rows: rows - report.looked['read models']!['posts']!, scans };
  }
  const [small, large] = [await rowsOf(100), await rowsOf(299)];
  expect(large.rows - small.rows).toBeLessThan(100);
  expect(large.scans).toBe(1);
});

test('cleaning up one deleted account does not scan the others in the queue', async () => {
  const { database, running } = await postgres.project(createWriter().log, [networkProjection]);
  await running[0]!.stop();
  await database.transaction({}, async (session) => {
    await session.query({ text: `insert into ${live}.absences select gen_random_uuid(), generate_series(1, 1000), 'leaving'` });
    await networkProjection.cleanUp!.step(session, live);
    const text = `select (seq_tup_read + idx_tup_fetch)::int as rows from pg_stat_xact_user_tables where relid = '${live}.absences'::regclass`;
    expect((await session.query<{ rows: number }>({ text }))[0]!.rows).toBeLessThan(10);
  });
});

test.runIf(process.platform === 'linux')("lowers the priority of the embedded PostgreSQL's backends only", async () => {
  const database = await postgres.createDatabase();
  const selectValue = async (session: Queryable, sql: string) =>
    (await session.query<{ value: string }>({ text: `select ${sql} as value` }))[0]!.value;
  const priorityWith = (cluster: string) =>
    withLowPriorityBackends(database, cluster).transaction({}, async (session) =>
      getPriority(Number(await selectValue(session, 'pg_backend_pid()'))),
    );
  expect(await priorityWith(await tempDir('other'))).toBe(getPriority());
  expect(await priorityWith(await selectValue(database, `current_setting('data_directory')`))).toBeGreaterThanOrEqual(10);
});

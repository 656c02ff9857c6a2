import { describe, expect, it } from 'vitest';
import { live } from '../../../src/network/model/sql/live-schema.ts';
import { systemClock } from '../../../src/platform/clock.ts';
import type { EventLog } from '../../../src/events/event-log.ts';
import { silentLogger } from '../../../src/platform/logger.ts';
import type { Database } from '../../../src/projections/postgres/database.ts';
import { networkProjection } from '../../../src/network/tables.ts';
import { replay, rollback, type ReplayOptions } from '../../../src/projections/replay/replay.ts';
import type { ReplayProgress } from '../../../src/projections/replay/progress.ts';
import { eventually } from '../../support/wait-for.ts';
import { allProjections, usePostgres } from './setup.ts';
import { createWriter, startTime, type Writer } from './writer.ts';
import { sized } from '../../support/soak.ts';

const postgres = usePostgres();

const rebuild = (log: EventLog, database: Database, more: Partial<ReplayOptions> = {}) =>
  replay({ projections: allProjections, log, database, clock: systemClock, logger: silentLogger, eventsPerBatch: 25, ...more });

/** Writes a history with follows and posts that are later undone, some of them in a later batch. */
async function writeHistory(writer: Writer, users = 30) {
  await writer.startRun(1, startTime);
  for (let user = 0; user < users; user += 1) await writer.register(user);
  let post = 0;
  for (let user = 0; user < users; user += 1) {
    for (let step = 1; step <= 4; step += 1) await writer.follow(user, (user + step * 7) % users);
    await writer.unfollow(user, (user + 7) % users);
    await writer.post(user, ++post);
    await writer.post(user, ++post);
    if (user % 3 === 0) await writer.remove(user, post);
    if (user % 2 === 0) await writer.follow(user, (user + 7) % users);
  }
  // These undo and redo events from much earlier batches.
  for (let user = 0; user < users; user += 5) {
    await writer.unfollow(user, (user + 14) % users);
    await writer.remove(user, user * 2 + 1);
  }
  for (let user = 0; user < users; user += 10) await writer.follow(user, (user + 14) % users);
  await writer.endRun(1, startTime + 5_000, startTime + 6_000);
  await writer.startRun(2, startTime + 10_000);
  await writer.post(0, 500, 'x', startTime + 10_001);
  return (await writer.log.tail())!.position;
}

const outcomes = (report: Awaited<ReturnType<typeof rebuild>>) => report.projections.map(({ outcome, swapped }) => `${outcome} ${swapped}`);

const largeTables = (report: Awaited<ReturnType<typeof rebuild>>) =>
  report.projections[0]!.tables.filter(({ table }) => ['users', 'follows', 'posts'].includes(table));

describe('replay', () => {
  it.each([
    ['the table "hashtags"', `drop table ${networkProjection.schema}.hashtags`],
    ['the column "posts.language"', `alter table ${networkProjection.schema}.posts drop column language`],
  ])('repairs a read model that has stopped because it lacks %s', async (missing, text) => {
    const writer = createWriter();
    const { database, reach, running } = await postgres.project(writer.log);
    await reach(await writer.register(1));
    await database.query({ text });
    await writer.post(1, 1, '#first');
    await eventually(async () => (await running[0]!.status()).stoppedBy !== null, 'the projection has stopped');
    const [network] = (await rebuild(writer.log, database)).projections;
    expect(network).toMatchObject({ detail: `not comparable: the live tables lack ${missing}`, swapped: true });
    await reach(await writer.post(1, 2, '#second'));
    expect(await database.query({ text: `table ${networkProjection.schema}.hashtags` })).toHaveLength(2);
    const options = { projections: allProjections, log: writer.log, database, clock: systemClock, logger: silentLogger };
    await expect(rollback(options)).rejects.toThrow(`the tables from before the last replay lack ${missing}`);
  });

  it('rebuilds and swaps equal rows during concurrent writes, and the projections continue', async () => {
    const writer = createWriter();
    const { database, reach, running, readModel } = await postgres.project(writer.log);
    await reach(await writeHistory(writer));
    const progress: ReplayProgress[] = [];
    let isRunning = true;
    const writing = (async () => {
      for (let post = 1_000; isRunning; post += 1) {
        const position = await writer.post(post % 30, post);
        // Without backpressure, the replay would never catch up.
        if (post % 20 === 0) await reach(position);
      }
    })();
    const report = await rebuild(writer.log, database, { onProgress: (each) => progress.push(each) });
    isRunning = false;
    await writing;
    expect(outcomes(report)).toEqual(['equal true', 'equal true', 'equal true']);
    expect(largeTables(report)).toMatchObject([
      { table: 'users', liveRows: 30, rebuiltRows: 30, equal: true },
      { table: 'follows', liveRows: 102, rebuiltRows: 102, equal: true },
      { table: 'posts', equal: true },
    ]);
    expect([...new Set(progress.map(({ phase }) => phase))]).toEqual(['loading', 'comparing', 'catching up', 'swapping', 'done']);
    expect(progress.at(-1)!.eventsDone).toBe(report.events);
    const last = await writer.post(1, 999_999);
    await reach(last);
    for (const each of running) expect((await each.status()).stoppedBy).toBeNull();
    expect((await readModel.publicTimeline(null, { take: 'first', count: 1 })).rows[0]!.position).toEqual(last);
    // Events after the swap were applied correctly too.
    expect(outcomes(await rebuild(writer.log, database))).toEqual(['equal true', 'equal true', 'equal true']);
  });

  it('reports differences per table, swaps only when forced, and can be rolled back', async () => {
    const writer = createWriter();
    const { database, reach, readModel } = await postgres.project(writer.log);
    await reach(await writeHistory(writer));
    await database.query({ text: `update ${live}.users set bio = 'altered' where handle = 'user_3'` });
    await database.query({ text: `delete from ${live}.posts where place = (select max(place) from ${live}.posts)` });
    const unforced = await rebuild(writer.log, database);
    expect(outcomes(unforced)).toEqual(['different false', 'equal false', 'equal false']);
    expect(largeTables(unforced)).toMatchObject([
      { table: 'users', liveRows: 30, rebuiltRows: 30, equal: false },
      { table: 'follows', equal: true },
      { table: 'posts', liveRows: 44, rebuiltRows: 45, equal: false },
    ]);
    const bio = async () => (await readModel.userByHandle('user_3' as never))!.bio;
    expect(await bio()).toBe('altered');
    expect(await schemas(database)).toEqual([live, 'statistics2']);

    expect(outcomes(await rebuild(writer.log, database, { force: true }))).toEqual(['different true', 'equal true', 'equal true']);
    expect(await bio()).toBe('');
    expect(await schemas(database)).toEqual([live, `${live}_old`, 'statistics2', 'statistics2_old']);
    const after = await writer.post(3, 5_000);
    await reach(after);
    const rollbackOptions = { projections: [networkProjection], log: writer.log, database, clock: systemClock, logger: silentLogger };
    expect(await rollback(rollbackOptions)).toEqual({ projections: ['network'] });
    expect(await bio()).toBe('altered');
    expect((await readModel.publicTimeline(null, { take: 'first', count: 1 })).rows[0]!.position).toEqual(after);
    await reach(await writer.post(3, 5_001));
    await rollback(rollbackOptions);
    expect(await bio()).toBe('');
    await reach(await writer.post(3, 5_002));
    expect(outcomes(await rebuild(writer.log, database))).toEqual(['equal true', 'equal true', 'equal true']);
  });

  it('builds all read models in an empty database', async () => {
    const writer = createWriter();
    const position = await writeHistory(writer);
    const database = await postgres.createDatabase();
    expect(outcomes(await rebuild(writer.log, database))).toEqual(['built true', 'built true', 'built true']);
    const { readModel, reach } = await postgres.project(writer.log, allProjections, database);
    await reach(position);
    expect(await readModel.credentials(writer.userId(5))).toMatchObject({ userId: writer.userId(5), passwordHash: 'hash 5' });
    expect(outcomes(await rebuild(writer.log, database))).toEqual(['equal true', 'equal true', 'equal true']);
  });

  it('rebuilds a database that was emptied while projections were running, and they resume', async () => {
    const writer = createWriter();
    const { database, reach, running } = await postgres.project(writer.log);
    await reach(await writeHistory(writer));
    await database.query({ text: `drop schema starling, ${live}, statistics2, search5 cascade` });
    await writer.post(1, 999_998);
    const stopped = async () => (await Promise.all(running.map((each) => each.status()))).every(({ stoppedBy }) => stoppedBy !== null);
    await eventually(stopped, 'the projections have stopped', 20_000);
    expect(outcomes(await rebuild(writer.log, database))).toEqual(['built true', 'built true', 'built true']);
    await reach(await writer.post(1, 999_999));
    expect(outcomes(await rebuild(writer.log, database))).toEqual(['equal true', 'equal true', 'equal true']);
  });

  it('swaps without comparing when the projection version has changed', async () => {
    const writer = createWriter();
    const { database, reach } = await postgres.project(writer.log);
    await reach(await writeHistory(writer));
    const { version } = networkProjection;
    const next = { ...networkProjection, version: version + 1 };
    const report = await rebuild(writer.log, database, { projections: [next] });
    expect(report.projections).toMatchObject([
      { outcome: 'not-comparable', detail: `not comparable: ${version} → ${next.version}`, swapped: true, tables: [] },
    ]);
    await expect(
      rollback({
        projections: [next],
        log: writer.log,
        database,
        clock: systemClock,
        logger: silentLogger,
      }),
    ).rejects.toThrow(`have version ${version}, but this Starling uses version ${next.version}`);
  });

  it('leaves connections free for queries', async () => {
    const writer = createWriter();
    const { database, reach } = await postgres.project(writer.log);
    await reach(await writeHistory(writer));
    let [open, openMax] = [0, 0];
    const counted = <T>(work: Promise<T>): Promise<T> => {
      openMax = Math.max(openMax, ++open);
      return work.finally(() => open--);
    };
    const watched: Database = {
      ...database,
      poolSize: 6,
      query: (statement) => counted(database.query(statement)),
      transaction: (settings, work) => counted(database.transaction(settings, work)),
    };
    await rebuild(writer.log, watched);
    expect(openMax).toBeLessThanOrEqual(watched.poolSize - 2);
  });

  it('discards rows that are ahead of the log only when forced', async () => {
    const writer = createWriter();
    const { database, reach, running } = await postgres.project(writer.log);
    const position = await writeHistory(writer);
    await reach(position);
    await Promise.all(running.map((each) => each.stop()));
    const cut = position.commit - 20;
    const shorter: EventLog = {
      ...writer.log,
      tail: async () => ({ position: { ...position, commit: cut }, time: 0 }),
    };
    const report = await rebuild(shorter, database);
    expect(report.projections[0]).toMatchObject({
      outcome: 'not-comparable',
      swapped: false,
      detail: `not comparable: the live rows are at commit ${position.commit}, but the log ends at commit ${cut}`,
    });
    expect(outcomes(await rebuild(shorter, database, { force: true }))).toEqual([
      'not-comparable true',
      'not-comparable true',
      'not-comparable true',
    ]);
  });

  it('rejects a concurrent replay, and cleans up after a canceled or killed one', async () => {
    const writer = createWriter();
    const { database, reach } = await postgres.project(writer.log);
    await reach(await writeHistory(writer));
    const cancelling = new AbortController();
    let other: Promise<unknown> | undefined;
    const cancelled = rebuild(writer.log, database, {
      signal: cancelling.signal,
      onProgress: ({ phase }) => {
        if (phase !== 'loading') return;
        // Cancel only after the second replay was rejected, or it might find the lock already released.
        other ??= expect(rebuild(writer.log, database))
          .rejects.toMatchObject({ code: 'REPLAY_RUNNING' })
          .finally(() => cancelling.abort());
      },
    });
    await expect(cancelled).rejects.toThrow();
    await other;
    expect(await schemas(database)).toEqual([live, 'statistics2']);
    // A replay that is killed while loading leaves its shadow schema, but no lock.
    await database.query({
      text: `create schema ${live}_shadow; create table ${live}_shadow.users (x int);
             insert into starling.checkpoints (projection, log_id, version, epoch) values ('${live}_shadow', '${writer.log.id}', 1, 0)`,
    });
    expect(outcomes(await rebuild(writer.log, database))).toEqual(['equal true', 'equal true', 'equal true']);
    expect(await schemas(database)).toEqual([live, `${live}_old`, 'statistics2', 'statistics2_old']);
  });

  it('reports a commit that cannot be applied, and removes its partial work', async () => {
    const writer = createWriter();
    await writeHistory(writer);
    // PostgreSQL cannot store NUL in text. Real commands reject it.
    const bad = await writer.post(3, 7_777, 'a\0b');
    for (let post = 8_000; post < 8_080; post += 1) await writer.post(4, post);
    const database = await postgres.createDatabase();
    await expect(rebuild(writer.log, database)).rejects.toThrow(`commit ${bad.commit} of user-${writer.userId(3)} (PostCreated)`);
    const left = await database.query({ text: `select from pg_namespace where nspname like 'network%' or nspname like 'statistics%'` });
    expect(left).toHaveLength(0);
  });

  it('does not interrupt queries', async () => {
    const writer = createWriter();
    const { database, reach, readModel } = await postgres.project(writer.log);
    await reach(await writeHistory(writer));
    let isRunning = true;
    let pages = 0;
    const reading = Promise.all(
      Array.from({ length: sized(2, { soak: 6 }) }, async (_, reader) => {
        while (isRunning) {
          const page = await readModel.homeTimeline(writer.userId(reader), { take: 'first', count: 20 });
          expect(page.rows.length).toBeGreaterThan(0);
          pages += 1;
        }
      }),
    );
    try {
      for (let round = 0; round < sized(2, { soak: 3 }); round += 1)
        expect(outcomes(await rebuild(writer.log, database))).toEqual(['equal true', 'equal true', 'equal true']);
    } finally {
      isRunning = false;
      await reading;
    }
    expect(pages).toBeGreaterThan(10);
  });
});

async function schemas(database: Database): Promise<string[]> {
  const found = await database.query<{ nspname: string }>({
    text: `select nspname from pg_namespace where nspname ~ '^(network|statistics)' order by 1`,
  });
  return found.map(({ nspname }) => nspname);
}

import { describe, expect, it } from 'vitest';
import { live } from '../../../src/network/model/sql/live-schema.ts';
import { systemClock } from '../../../src/platform/clock.ts';
import type { EventLog } from '../../../src/events/event-log.ts';
import { createMemoryLog } from '../../../src/events/memory-log.ts';
import { silentLogger } from '../../../src/platform/logger.ts';
import type { Database } from '../../../src/projections/postgres/database.ts';
import { replay, rollback } from '../../../src/projections/replay/replay.ts';
import { seededRandom } from '../../../src/platform/random.ts';
import { eventually } from '../../support/wait-for.ts';
import { allProjections, usePostgres } from './setup.ts';
import { createWriter, startTime } from './writer.ts';
import { eventTypes } from '../../../src/network/events.ts';

const postgres = usePostgres({ own: true });

/** Wraps a log so that subscriptions pause after the given commit until `resume` is called. */
function pausingAfter(log: EventLog, after: number): EventLog & { resume(): void } {
  let resume = () => {};
  const gate = new Promise<void>((resolve) => (resume = resolve));
  return {
    ...log,
    async *subscribe(from, signal) {
      for await (const batch of log.subscribe(from, signal)) {
        const [early, late] = [batch.filter(({ commit }) => commit <= after), batch.filter(({ commit }) => commit > after)];
        if (early.length > 0) yield early;
        if (late.length === 0) continue;
        await gate;
        yield late;
      }
    },
    resume: () => resume(),
  };
}

describe('a replay after a failure', () => {
  it('does not swap if a PostgreSQL crash discarded the rows loaded so far', async () => {
    const writer = createWriter();
    await writer.startRun(1, startTime);
    for (let user = 0; user < 20; user += 1) await writer.register(user);
    const early = (await writer.log.tail())!.position.commit;
    for (let user = 20; user < 40; user += 1) await writer.register(user);
    const database = await postgres.createDatabase();
    const log = pausingAfter(writer.log, early);
    // Batches are written only when full, so the early commits must fill them exactly.
    const eventsPerBatch = early / 3;
    const replaying = replay({ projections: allProjections, log, database, clock: systemClock, logger: silentLogger, eventsPerBatch });
    replaying.catch(() => undefined);
    const loaded = async () => {
      const found = await database.query<{ commit: string }>({
        text: `select place / 1024 as commit from starling.checkpoints where projection like '%_shadow' and place is not null`,
      });
      return found.length === allProjections.length && found.every(({ commit }) => Number(commit) === early);
    };
    await eventually(loaded, 'the early commits are loaded', 20_000);
    const restarts = postgres.server.restarts();
    // This synchronous commit also flushes all earlier ones to disk.
    await database.query({ text: 'create table public.something ()' });
    process.kill(postgres.server.pid()!, 'SIGKILL');
    await eventually(() => postgres.server.restarts() > restarts, 'PostgreSQL is back', 20_000);
    log.resume();
    await expect(replaying).rejects.toMatchObject({ code: 'DATABASE_UNAVAILABLE' });
    expect(await schemas(database)).toEqual([]);
  });

  it('does not keep rows for a rollback if they are ahead of the log', async () => {
    const before = createWriter();
    await before.register(1);
    for (let post = 1; post <= 5; post += 1) await before.post(1, post);
    const { database, reach, running } = await postgres.project(before.log);
    await reach((await before.log.tail())!.position);
    await Promise.all(running.map((each) => each.stop()));
    // Simulates the same log after it has lost its latest commits.
    const after = createWriter();
    await after.register(1);
    await after.post(1, 1);
    const options = { projections: allProjections, log: after.log, database, clock: systemClock, logger: silentLogger };
    const report = await replay({ ...options, force: true });
    expect(report.projections.map(({ outcome, swapped }) => `${outcome} ${swapped}`)).toEqual([
      'not-comparable true',
      'not-comparable true',
      'not-comparable true',
    ]);
    for (let post = 11; post <= 20; post += 1) await after.post(1, post);
    await expect(rollback(options)).rejects.toThrow('there are no rows from before a replay');
    expect(await schemas(database)).toEqual([live, 'statistics2']);
  });

  it('rebuilds a dropped schema, as a restart does', async () => {
    const { log, ...writer } = createWriter();
    await writer.register(1);
    const database = await postgres.createDatabase();
    const options = { projections: allProjections, log, database, clock: systemClock, logger: silentLogger };
    const outcomes = async () => (await replay(options)).projections.map(({ outcome, swapped }) => `${outcome} ${swapped}`);
    await outcomes();
    await database.query({ text: `drop schema ${live} cascade` });
    expect(await outcomes()).toEqual(['built true', 'equal true', 'equal true']);
    await database.query({ text: `drop schema ${live} cascade` });
    const { reach } = await postgres.project(log, allProjections, database);
    await reach(await writer.post(1, 1));
    expect(await outcomes()).toEqual(['equal true', 'equal true', 'equal true']);
  });

  it('succeeds after the schemas listed in DATABASE_OF_ANOTHER_LOG are dropped', async () => {
    const first = createWriter();
    await first.register(1);
    const database = await postgres.createDatabase();
    const options = { projections: allProjections, database, clock: systemClock, logger: silentLogger };
    for (let round = 0; round < 2; round += 1) await replay({ ...options, log: first.log });
    const second = createWriter(createMemoryLog({ eventTypes, random: seededRandom(2) }));
    await second.register(2);
    const failure = await replay({ ...options, log: second.log }).catch((error: Error) => error);
    expect(failure).toMatchObject({ code: 'DATABASE_OF_ANOTHER_LOG' });
    const [, named = ''] = /drop its schemas ([a-z0-9_, ]+)\)/.exec((failure as Error).message) ?? [];
    await database.query({ text: `drop schema ${named.replace(' and ', ', ')} cascade` });
    for (let round = 0; round < 2; round += 1) {
      const report = await replay({ ...options, log: second.log });
      expect(report.projections.every(({ swapped }) => swapped)).toBe(true);
    }
  });
});

async function schemas(database: Database): Promise<string[]> {
  const found = await database.query<{ nspname: string }>({
    text: `select nspname from pg_namespace where nspname ~ '^(network|statistics)' order by 1`,
  });
  return found.map(({ nspname }) => nspname);
}

import { expect, test } from 'vitest';
import type { RecordedCommit } from '../../../../src/events/event-log.ts';
import type { Database } from '../../../../src/projections/postgres/database.ts';
import { ensureLive } from '../../../../src/projections/runner/checkpoints.ts';
import { secondSlots } from '../../../../src/projections/statistics/event-counts.ts';
import { statisticsProjection, statisticsSchema as schema } from '../../../../src/projections/statistics/projection.ts';
import { readRuns } from '../../../../src/projections/statistics/queries.ts';
import { usePostgres } from '../../../integration/projections/setup.ts';
import { createWriter, startTime } from '../../../integration/projections/writer.ts';
import { fc } from '../../../support/fast-check.ts';
import { readAll } from '../../../support/whole-log.ts';

const postgres = usePostgres();
const { tables } = statisticsProjection;
const logId = createWriter().log.id;

async function createTables(): Promise<Database> {
  const database = await postgres.createDatabase();
  await ensureLive(database, statisticsProjection, logId);
  return database;
}

/** One run with a post at each of these seconds. */
async function writePosts(seconds: readonly number[]): Promise<RecordedCommit[]> {
  const writer = createWriter();
  await writer.startRun(1, startTime);
  for (const [index, second] of seconds.entries()) await writer.post(index, index, 'x', startTime + second * 1_000);
  return readAll(writer.log);
}

/** Rebuilds the tables and returns their rows. With `overlap`, each batch repeats the last commits of the previous one. */
async function project(database: Database, commits: readonly RecordedCommit[], batchSize: number, overlap = 0) {
  await database.query({ text: tables.map(({ name }) => `delete from ${schema}.${name}`).join(';') });
  for (let at = 0; at < commits.length; at += batchSize)
    await statisticsProjection.write(database, schema, commits.slice(Math.max(0, at - overlap), at + batchSize));
  const [runs, seconds, types] = await Promise.all(
    tables.map(({ name }) => database.query({ text: `table ${schema}.${name} order by 1, 2` })),
  );
  return { runs, seconds, types };
}

const readRun = async (database: Database) => (await readRuns(database, logId, { take: 'first', count: 1 })).rows[0];

test('the number of rows levels off, and a run keeps its total, peak and duration', async () => {
  const database = await createTables();
  for (const duration of [1_000, 10_000]) {
    const commits = await writePosts([0, 0, 0, ...Array.from({ length: duration }, (_, index) => index + 1)]);
    expect((await project(database, commits, 700)).seconds).toHaveLength(secondSlots);
    expect(await readRun(database)).toMatchObject({ elapsedSeconds: duration, byType: [{ amount: duration + 3, peakPerSecond: 3 }] });
  }
});

test('a peak includes late events, whatever other clocks report in between', async () => {
  const database = await createTables();
  const quarterHour = Array.from({ length: 900 }, (_, index) => index + 1);
  await project(database, await writePosts([0, 3_600, 0, 365 * 86_400, 0, -3_600, ...quarterHour, 0]), 100);
  expect(await readRun(database)).toMatchObject({ byType: [{ peakPerSecond: 4 }] });
});

test('the rows and the total do not depend on batch boundaries or repeated batches, for any timestamps', async () => {
  const database = await createTables();
  const collidingSecond = fc.tuple(fc.nat(2), fc.nat(2)).map(([lap, slot]) => lap * secondSlots + slot);
  const timestamps = fc.array(collidingSecond, { minLength: 5, maxLength: 25 });
  await fc.assert(
    fc.property(timestamps, fc.integer({ min: 1, max: 6 }), fc.nat(4), async (seconds, batchSize, overlap) => {
      const commits = await writePosts(seconds);
      expect(await project(database, commits, batchSize, overlap)).toEqual(await project(database, commits, commits.length));
      expect(await readRun(database)).toMatchObject({ amount: seconds.length });
    }),
    { numRuns: 30 },
  );
});

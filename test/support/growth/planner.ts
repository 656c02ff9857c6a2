import type { Database } from '../../../src/projections/postgres/database.ts';

/** The planner is told that each collection has this many items in total, and that a typical id has ten. */
const assumedSize = 1_000_000;
const assumedRowsPerId = 10;

const isOurs = `relnamespace::regnamespace::text !~ '^(pg_|information_schema)'`;

/** Autovacuum would change plans and buffer counts in the middle of a measurement. */
export async function disableAutovacuum(database: Database): Promise<void> {
  await database.query({ text: 'alter system set autovacuum = off' });
  await database.query({ text: 'select pg_reload_conf()' });
}

/**
 * Makes PostgreSQL plan as it would on a large site, where the test's accounts are outliers. With true statistics, it would rightly scan the
 * small tables in full, and the test would compare two different plans.
 */
export async function planAsLargeSite(database: Database, size: number): Promise<void> {
  await database.maintain('vacuum (index_cleanup on)', { lockMs: 60_000, statementMs: 60_000 });
  await database.transaction({ noTimeout: true }, async (db) => {
    // This sample includes every row, so the plans do not depend on chance.
    await db.query({ text: 'set local default_statistics_target = 100; analyze' });
    await db.query({ text: `update pg_class set reltuples = reltuples * ${assumedSize / size} where ${isOurs} and reltuples > 0` });
    await db.query({
      text: `update pg_statistic set stadistinct = ${-1 / assumedRowsPerId} from pg_attribute
        where (attrelid, attnum) = (starelid, staattnum) and atttypid = 'uuid'::regtype`,
    });
  });
}

import { limits } from '../../config/limits.ts';
import type { Logger } from '../../platform/logger.ts';
import type { Database } from '../postgres/database.ts';
import type { SchemaName } from '../projection.ts';

// PostgreSQL plans to scan a table that it knows to be tiny, and caches that plan until the table is analyzed again. A replay analyzes
// even empty tables, and autovacuum can take minutes to return, so a burst of new rows would cost quadratic time. The projection therefore
// analyzes a small table whenever it has doubled, which makes every connection replan, including those of the gateways.

/** A table of fewer pages is cheap to scan. */
const pagesMin = 8;

/** A table that was analyzed at this size already gets index lookups, so it is left to autovacuum. */
const pagesMax = 128;

/** Events wait for the analysis, so it gives up early. */
const timeouts = `set local lock_timeout = '100ms'; set local statement_timeout = '2s'`;

// `case` fixes the order of evaluation, because `pg_relation_size` locks the table.
const selectOutgrown = `select oid::regclass::text as name from pg_class
  where case when relnamespace = to_regnamespace($1) and relkind = 'r' and relpages < ${pagesMax}
    then pg_relation_size(oid) / current_setting('block_size')::int >= greatest(2 * relpages, ${pagesMin}) end`;

/** Returns a function to call after each batch, with its number of events. It never rejects, because stale plans are only slow. */
export function createTableAnalyzer(database: Database, schema: SchemaName, logger: Logger): (events: number) => Promise<void> {
  let uncheckedEvents = 0;
  const query = (text: string, values: string[] = []) =>
    database.transaction({ synchronousCommit: false }, async (db) => {
      await db.query({ text: timeouts });
      return db.query<{ name: string }>({ text, values });
    });
  return async (events) => {
    uncheckedEvents += events;
    if (uncheckedEvents < limits.tableGrowthCheckEvents) return;
    uncheckedEvents = 0;
    try {
      // Each transaction locks only one table, so it cannot deadlock with a replay or an erasure.
      for (const { name } of await query(selectOutgrown, [schema])) await query(`analyze (skip_locked) ${name}`);
    } catch (cause) {
      logger.info({ error: String(cause) }, 'could not analyze the tables that have grown; retrying later');
    }
  };
}

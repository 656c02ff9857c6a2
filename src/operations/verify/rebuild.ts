import { hash } from 'node:crypto';
import type { EventLog, RecordedCommit } from '../../events/event-log.ts';
import type { Database, Queryable, Statement } from '../../projections/postgres/database.ts';
import { inSchema } from '../../projections/tables/table-sql.ts';
import { tableSql, type Projection } from '../../projections/projection.ts';
import { createFunctionSql } from '../../projections/sql-functions.ts';
import { eventsPerReplayBatchMax } from '../../projections/replay/catch-up.ts';
import { startLoad } from '../../projections/replay/shadow.ts';
import { createLogWalk } from './log-walk.ts';
import type { ThrottledOperation } from '../runtime/context.ts';

// Rebuilds rows like a replay, but in temporary tables. These are invisible to other connections, are not replicated, and are dropped when
// the connection closes.

/** A connection that rewrites queries for the live tables to use the rebuilt ones. */
export interface RebuildConnection extends Queryable {
  /** Applies the log up to and including this commit. */
  advanceTo(commit: number): Promise<void>;
}

/** Most commits have one event, so a flush is about the size of a replay batch. */
const commitsPerFlush = eventsPerReplayBatchMax;

export async function allowsTemporaryTables(db: Queryable): Promise<boolean> {
  const text = `select where has_database_privilege(current_database(), 'temporary') and current_setting('transaction_read_only') = 'off'`;
  return (await db.query({ text })).length > 0;
}

/**
 * Verification can take a long time and should use one core, so this disables timeouts and parallel workers. Older servers have no
 * `transaction_timeout`.
 */
export const backgroundSettings = `set local statement_timeout = 0; set local idle_in_transaction_session_timeout = 0;
  set local max_parallel_workers_per_gather = 0; set local max_parallel_maintenance_workers = 0;
  select set_config('transaction_timeout', '0', true) where current_setting('transaction_timeout', true) is not null`;

/** One long transaction would block vacuum on the live tables. */
const nextTransaction = `commit and chain; set local plan_cache_mode = auto; set local default_statistics_target = 10; ${backgroundSettings}`;

/** The columns of the rebuilt tables that cannot hold what a user wrote, as arguments of ANALYZE. */
const selectColumnsWithoutContent = `select format('pg_temp.%I (%s)', relname, string_agg(quote_ident(attname), ',')) as target
  from pg_class join pg_attribute on attrelid = pg_class.oid and attnum > 0 join pg_type on pg_type.oid = atttypid
  where relnamespace = pg_my_temp_schema() and relkind = 'r' and (typcategory in ('N', 'B', 'D') or typname = 'uuid') group by relname`;

interface RebuildContext extends ThrottledOperation {
  readonly log: EventLog;
  readonly scratch: Database;
  /** Keeps samples of the content out of `pg_statistic`, whose files and WAL outlast the temporary tables. */
  readonly mayHaveErasedContent?: boolean;
}

/** Runs `work` with empty temporary tables for a projection. */
export function withRebuildConnection(
  projection: Projection,
  context: RebuildContext,
  work: (rebuilt: RebuildConnection) => Promise<void>,
): Promise<void> {
  const schema = projection.schema;
  return context.scratch.transaction({ noTimeout: true, synchronousCommit: false }, async (db) => {
    const temporary = (text: string) => text.replaceAll(`${schema}.`, 'pg_temp.').replace('create unlogged table', 'create table');
    const prepared = new Map<string, Statement>();
    const query: Queryable['query'] = async ({ name, text, values = [] }) => {
      await context.pauseIfDue?.();
      context.signal.throwIfAborted();
      if (name === undefined) return db.query({ text: temporary(text), values });
      if (!prepared.has(text)) prepared.set(text, { name: hash('sha1', text), text: temporary(text) });
      return db.query({ ...prepared.get(text)!, values });
    };
    // A failed rebuild may have left its tables on the connection.
    await db.query({ text: `discard temp; set temp_buffers = '128MB'; ${nextTransaction}` });
    for (const table of projection.tables) await query({ text: inSchema(table.indexedAfterLoad ? table.create : tableSql(table), schema) });
    for (const each of projection.functions ?? []) await query({ text: createFunctionSql(schema, each) });
    await work({ query, advanceTo: createCatchUp({ query }, projection, context) });
    await db.query({ text: 'discard temp' });
  });
}

/** The first call bulk-loads and creates the indexes. Later calls write as the live projection does. */
function createCatchUp(db: Queryable, projection: Projection, context: RebuildContext): RebuildConnection['advanceTo'] {
  const { name, schema, tables, cleanUp } = projection;
  const loader = startLoad(projection, schema);
  const pendingCommits: RecordedCommit[] = [];
  let isLoaded = false;

  async function flush(commitsMin: number): Promise<void> {
    if (pendingCommits.length < commitsMin) return;
    const commits = pendingCommits.splice(0);
    if (!isLoaded) for (const commit of commits) loader.add(commit);
    await (isLoaded ? projection.write(db, schema, commits) : loader.take()(db));
    await db.query({ text: nextTransaction });
  }

  async function finishLoad(): Promise<void> {
    const indexing = tables.flatMap(({ indexedAfterLoad, indexes, key }) => (indexedAfterLoad ? [...indexes, key] : []));
    // Autovacuum does not see temporary tables.
    const targets = context.mayHaveErasedContent
      ? (await db.query<{ target: string }>({ text: selectColumnsWithoutContent })).map(({ target }) => target)
      : tables.map((table) => `schema.${table.name}`);
    for (const sql of [`analyze ${targets.join()}`, ...loader.afterLoad(), ...indexing])
      await db.query({ text: `set local enable_seqscan = on; ${inSchema(sql, schema)}; ${nextTransaction}` });
    isLoaded = true;
  }

  const visitor = {
    visit: (commit: RecordedCommit) => void pendingCommits.push(commit),
    afterBatch: () => flush(commitsPerFlush),
    // The log check reports these.
    undecodable: () => undefined,
  };
  const walk = createLogWalk(context.log, visitor, context, `rebuilding ${name}`);
  return async (commit) => {
    await walk.advanceTo(commit);
    await flush(1);
    if (!isLoaded) await finishLoad();
    while (await cleanUp?.step(db, schema)) await db.query({ text: nextTransaction });
  };
}

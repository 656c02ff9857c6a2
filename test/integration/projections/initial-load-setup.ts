import type { EventLog } from '../../../src/events/event-log.ts';
import { networkProjection } from '../../../src/network/tables.ts';
import { systemClock as clock } from '../../../src/platform/clock.ts';
import { silentLogger, type Logger } from '../../../src/platform/logger.ts';
import { createMetrics } from '../../../src/platform/metrics.ts';
import type { Database } from '../../../src/projections/postgres/database.ts';
import { digestTable } from '../../../src/projections/replay/digest.ts';
import type { ProjectionOptions } from '../../../src/projections/runner/runner-state.ts';
import { startProjection } from '../../../src/projections/runner/runner.ts';
import { newNodeId } from '../../support/node-id.ts';
import { eventually } from '../../support/wait-for.ts';
import type { usePostgres } from './setup.ts';

/** Starts a runner, by default on a new database. It records its warnings, and the events that it applies in ordinary batches. */
export async function startRunner(postgres: ReturnType<typeof usePostgres>, log: EventLog, options: Partial<ProjectionOptions> = {}) {
  const { projection = networkProjection, database = await postgres.createDatabase() } = options;
  const seen = { applied: 0, warnings: [] as string[] };
  const logger: Logger = {
    ...silentLogger,
    warn: (fields, message) => void seen.warnings.push(`${message}: ${Object.values(fields).join(' ')}`),
    child: () => logger,
  };
  const onApplied = (events: number): void => void (seen.applied += events);
  const running = await startProjection({
    ...options,
    nodeId: newNodeId(),
    projection,
    log,
    database,
    clock,
    logger,
    metrics: createMetrics(),
    onApplied,
  });
  postgres.cleanUp(() => running.stop());

  /** Waits for the end of the log and of any cleanup, and returns the digests of the tables. */
  async function finish() {
    const { schema, tables, cleanUp } = projection;
    const end = (await log.tail())!.position.commit;
    await eventually(async () => (await running.status()).position?.commit === end, 'the projection has caught up', 60_000);
    await eventually(async () => !(await cleanUp?.isNeeded(database, schema)), 'the cleanup has finished', 60_000);
    return Promise.all(tables.map(({ name }) => digestTable(database, schema, name)));
  }
  return { ...running, database, seen, finish };
}

export function untilWaitingForLock(database: Database, sessions = 1): Promise<unknown> {
  const text = `select from pg_stat_activity where datname = current_database() and wait_event = 'advisory'`;
  return eventually(async () => (await database.query({ text })).length === sessions, `${sessions} sessions wait for a lock`, 60_000);
}

/** Lists the tables, indexes and constraints of the whole database. */
export function readCatalog(database: Database): Promise<object[]> {
  return database.query({
    text: `select relnamespace::regnamespace::text as schema, relname, pg_get_indexdef(oid), array(select contype from pg_constraint where conindid = pg_class.oid)
      from pg_class where relnamespace::regnamespace::text !~ '^(pg_|information_schema)' order by 1, 2`,
  });
}

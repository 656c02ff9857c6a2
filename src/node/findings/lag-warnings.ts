import { limits } from '../../config/limits.ts';
import type { EventLog } from '../../events/event-log.ts';
import { projections } from '../../network/tables.ts';
import type { Clock } from '../../platform/clock.ts';
import type { Queryable } from '../../projections/postgres/database.ts';
import type { ProjectionStatus } from '../../projections/runner/statuses.ts';

interface Ports {
  readonly log: EventLog;
  readonly database: Queryable;
  readonly clock: Clock;
}

const readTimeoutMs = 2_000;

/**
 * Reports the running read models that lag for longer than requests wait for them. On a quiet site, a stalled one is only a few events
 * behind, so the number of events would not reveal it.
 */
export async function findLagWarnings(statuses: readonly ProjectionStatus[], ports: Ports): Promise<string[]> {
  const lagging = statuses.filter(({ lagEvents, heldBy, stoppedBy }) => lagEvents > 0 && heldBy !== null && stoppedBy === null);
  // An unavailable log or database is reported separately.
  const warnings = await Promise.all(lagging.map((status) => describeLag(status, ports).catch(() => undefined)));
  return warnings.filter((warning) => warning !== undefined);
}

async function describeLag({ name, position }: ProjectionStatus, { log, database, clock }: Ports): Promise<string | undefined> {
  if (position === null) return undefined;
  let lagMs = 0;
  for await (const [next] of log.subscribe(position, AbortSignal.timeout(readTimeoutMs))) {
    if (next === undefined) continue;
    lagMs = clock.now() - next.time;
    break;
  }
  if (lagMs < limits.caughtUpTimeoutMs) return undefined;
  const pid = await findLockHolder(database, projections.find((projection) => projection.name === name)!.schema);
  const advice =
    pid === undefined
      ? 'if it does not catch up, check the log of its node and the load of PostgreSQL'
      : `PostgreSQL process ${pid} has locked one of its tables, so end that transaction`;
  return `the read model "${name}" is ${Math.round(lagMs / 1_000)} seconds behind, so requests that wait for it fail: ${advice}`;
}

/** Finds a table lock that blocks writes. */
async function findLockHolder(database: Queryable, schema: string): Promise<number | undefined> {
  const [lock] = await database.query<{ pid: number }>({
    text: `select pid from pg_locks join pg_class on pg_class.oid = relation join pg_database on pg_database.oid = database
      where datname = current_database() and relnamespace = to_regnamespace($1) and locktype = 'relation' and granted
        and mode in ('ShareLock', 'ShareRowExclusiveLock', 'ExclusiveLock', 'AccessExclusiveLock') limit 1`,
    values: [schema],
  });
  return lock?.pid;
}

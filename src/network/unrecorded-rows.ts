import type { Queryable } from '../projections/postgres/database.ts';
import type { NetworkServices } from './model/context.ts';
import { recordKeys } from './model/unrecorded-rows/record-keys.ts';
import type { UnrecordedRows } from './model/unrecorded-rows/unrecorded-rows.ts';
import { features } from './registry.ts';
import type { PeriodicJob } from './model/jobs/job.ts';

// Moves the unrecorded rows of all features into the log. `model/unrecorded-rows/unrecorded-rows.ts` describes how.

const kinds = features.flatMap(({ unrecordedRows = [] }) => unrecordedRows);

/** The keys of a batch are recorded concurrently, and share the database pool with requests. */
const keysPerBatch = 50;
const pollMs = 1_000;
const retryMs = 5_000;
/** An outbox (see `model/outbox-relay.ts`) can be left with a row at any time, for example by a gateway that crashed. */
const idleMs = 60_000;

/** Describes the settings that exist only in the database so far. The list is empty once all of them are in the log. */
export async function describeUnrecordedRows(db: Queryable): Promise<string[]> {
  // No node of this version has opened the database yet, so it may lack the tables and columns.
  if ((await db.query({ text: `select where to_regclass('starling.row_migration') is null` })).length > 0) {
    const isEmpty = (await db.query({ text: `select where to_regnamespace('starling') is null` })).length > 0;
    return isEmpty ? [] : kinds.map(({ description }) => description);
  }
  const pending: string[] = [];
  for (const { description, selectKeys } of kinds)
    if ((await db.query({ text: `select from (${selectKeys}) unrecorded limit 1` })).length > 0) pending.push(description);
  return pending;
}

export async function unrecordedRowWarnings(db: Queryable): Promise<string[]> {
  const pending = await describeUnrecordedRows(db);
  if (pending.length === 0) return [];
  return [
    `some settings are not in the event log yet, and would be lost with the database: ${pending.join('; ')}. ` +
      "A gateway migrates them in the background. If this warning remains, check the gateway's log",
  ];
}

export function unrecordedRowsJob(services: NetworkServices): PeriodicJob {
  const failure = 'could not migrate settings from the database to the event log; retrying every few seconds';
  return {
    name: 'unrecorded rows',
    sends: false,
    firstMs: 0,
    intervalMs: retryMs,
    failure,
    run: (signal) => recordPending(services, signal),
  };
}

/** Returns the milliseconds until the next round. */
async function recordPending(services: NetworkServices, signal: AbortSignal): Promise<number> {
  const pending = await describeUnrecordedRows(services.database);
  if (pending.length === 0) return services.clock.sleep(idleMs, signal).then(() => 0);
  // After an upgrade, the read models are rebuilt first.
  const tail = await services.logTail();
  if (tail && !(await services.caughtUp.waitFor(['network'], tail, pollMs, true))) return pollMs;
  const failures: unknown[] = [];
  for (const kind of kinds) failures.push(...(await recordKind(services, kind, signal)));
  if (failures.length > 0) throw failures[0];
  if (!signal.aborted) services.logger.info({ settings: pending }, 'migrated settings from the database to the event log');
  return pollMs;
}

/** Returns the failures instead of throwing them, so that one bad row cannot hold up the others. */
async function recordKind(services: NetworkServices, kind: UnrecordedRows<NetworkServices>, signal: AbortSignal): Promise<unknown[]> {
  const failures: unknown[] = [];
  let after: string[] = [];
  while (!signal.aborted) {
    const rows = await services.database.query<{ key: string }>({
      text: `select distinct key from (${kind.selectKeys}) unrecorded ${after.length > 0 ? 'where key > $1' : ''} order by key limit ${keysPerBatch}`,
      values: after,
    });
    if (rows.length === 0) break;
    const keys = rows.map(({ key }) => key);
    await recordKeys(services, kind, keys).catch((error: unknown) => failures.push(error));
    after = keys.slice(-1);
  }
  return failures;
}

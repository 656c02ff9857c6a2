import type { Clock } from '../../platform/clock.ts';
import type { Database } from '../postgres/database.ts';
import type { Projection } from '../projection.ts';

// The rows of deleted accounts are removed incrementally. Live and rebuilt tables can be compared only once that cleanup has finished.

const pollMs = 250;

/** After a crash, another node takes over within this time. */
const failoverInterval = '10 s';

/** The phase that a job reports while it waits. */
export const waitingUntilClean = 'waiting until the rows of deleted accounts are gone';

interface Ports {
  readonly database: Database;
  readonly clock: Clock;
  readonly signal: AbortSignal;
  onWait(): void;
}

/** Returns false if no node is doing the cleanup, because Starling is not running or the projection has stopped. */
export async function waitUntilClean({ schema, cleanUp }: Projection, { database, clock, signal, onWait }: Ports): Promise<boolean> {
  const activeLeaseSql = `select from starling.leases where projection = $1 and stopped_by is null and expires_at > clock_timestamp() - $2::interval`;
  while (await cleanUp?.isNeeded(database, schema)) {
    signal.throwIfAborted();
    if ((await database.query({ text: activeLeaseSql, values: [schema, failoverInterval] })).length === 0) return false;
    onWait();
    await clock.sleep(pollMs, signal);
  }
  return true;
}

import type { Clock } from '../../platform/clock.ts';
import type { Database } from '../postgres/database.ts';
import type { Projection } from '../projection.ts';

// Rows of deleted accounts go in steps. Live rows can be compared with rebuilt ones only after the last step.

const lookEveryMs = 250;

/** After a crash, another node goes on within this time. */
const nextNodeWithin = '10 s';

/** What a job tells its operator meanwhile. */
export const waitingUntilClean = 'waiting until the rows of deleted accounts are gone';

interface Ports {
  readonly database: Database;
  readonly clock: Clock;
  readonly signal: AbortSignal;
  onWait(): void;
}

/** Returns false where no node removes them: Starling does not run, or could not apply an event. */
export async function waitUntilClean({ schema, cleanUp }: Projection, { database, clock, signal, onWait }: Ports): Promise<boolean> {
  const held = `select from starling.leases where projection = $1 and stopped_by is null and expires_at > clock_timestamp() - $2::interval`;
  while (await cleanUp?.isNeeded(database, schema)) {
    signal.throwIfAborted();
    if ((await database.query({ text: held, values: [schema, nextNodeWithin] })).length === 0) return false;
    onWait();
    await clock.sleep(lookEveryMs, signal);
  }
  return true;
}

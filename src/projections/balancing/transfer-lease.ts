import { runAll, type Database } from '../postgres/database.ts';
import { leaseMs } from '../runner/lease.ts';
import type { Move } from './next-move.ts';

/** How long a transfer waits for the holder's current batch. It is short, because the node cannot renew its candidacy meanwhile. */
const batchWaitMs = 1_000;

/**
 * Moves a lease between two batches of its holder, and fences the holder off. The lease is never free, and no connection is terminated.
 * Does nothing if the lease has another holder by now, or is locked.
 * @throws {DatabaseUnavailable} also if the batch does not finish in time.
 */
export async function transferLease(database: Database, { projection, from, to }: Move): Promise<void> {
  // The whole transaction is sent at once, so this node cannot freeze while it holds the locks.
  await database.transaction({ deferring: true }, (db) =>
    runAll(db, [
      { text: `set local lock_timeout = ${batchWaitMs}` },
      { text: 'select from starling.checkpoints where projection = $1 for update', values: [projection] },
      {
        // A claim locks the same two rows in the opposite order, so waiting for the lease could deadlock.
        text: `with moved as (
            update starling.leases set node_id = $3, expires_at = clock_timestamp() + interval '${leaseMs} ms', seen = false
            where projection = (select projection from starling.leases where projection = $1 and node_id = $2 for update skip locked)
            returning projection)
          update starling.checkpoints set epoch = epoch + 1 where projection in (select projection from moved)`,
        values: [projection, from, to],
      },
    ]),
  );
}

import { networkProjection } from '../../../network/tables.ts';
import type { Session } from '../../../projections/postgres/database.ts';
import { findCheckpoint } from '../../../projections/runner/checkpoints.ts';
import { live } from '../../../network/live-schema.ts';

// Deleted accounts are hidden at once, and their rows and counts go in steps. Until the last is gone, the read models are not yet what the log says.

/** Does a deleted account still have rows? */
export async function hasLeftRows(session: Session): Promise<boolean> {
  const isThere = (await findCheckpoint(session, live)) !== undefined;
  return isThere && networkProjection.cleanUp!.isNeeded(session, live);
}

/** After a crash, another node goes on within this time. */
const nextNodeWithin = '10 s';

/** Does a node remove them? None does where Starling does not run, or where it could not apply an event. */
export async function areLeftRowsRemoved(session: Session): Promise<boolean> {
  const found = await session.query({
    text: `select from starling.leases where projection = $1 and stopped_by is null and expires_at > clock_timestamp() - interval '${nextNodeWithin}'`,
    values: [live],
  });
  return found.length > 0;
}

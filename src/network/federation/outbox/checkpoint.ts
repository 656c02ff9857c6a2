import { positionParameter, unpackPosition, type Position } from '../../../events/position.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import type { NetworkServices } from '../../model/context.ts';

// The collector has a checkpoint of its own, which no replay touches and no backup contains.

/** Without a checkpoint for this log, delivery begins at its end. Call this before the gateway accepts requests. */
export async function beginDelivering({ database, logId, logTail }: NetworkServices): Promise<void> {
  const tail = (await logTail())!;
  await database.query({
    text: `insert into starling.federation_checkpoints as old (log_id, place) values ($1, $2)
      on conflict (log_id) do update set was_off = false, quiet_until = $3 where old.was_off`,
    values: [logId, positionParameter(tail), tail.commit],
  });
}

/** Users who post while federation is off do not expect those posts to be sent once it is on again. */
export async function noteFederationOff(database: Queryable): Promise<void> {
  await database.query({ text: 'update starling.federation_checkpoints set was_off = true' });
}

export async function readDeliveryCheckpoint({
  database,
  logId,
}: NetworkServices): Promise<{ position: Position; quietUntil: number } | undefined> {
  const [row] = await database.query<{ place: string; quiet_until: string }>({
    name: 'federation-checkpoint',
    text: 'select place, quiet_until from starling.federation_checkpoints where log_id = $1',
    values: [logId],
  });
  return row && { position: unpackPosition(logId, row.place), quietUntil: Number(row.quiet_until) };
}

/** Returns false if another gateway has moved the checkpoint first. */
export async function moveDeliveryCheckpoint(db: Queryable, from: Position, to: Position): Promise<boolean> {
  const moved = await db.query({
    name: 'move-federation-checkpoint',
    text: 'update starling.federation_checkpoints set place = $3, was_off = false where log_id = $1 and place = $2 returning 1',
    values: [from.logId, positionParameter(from), positionParameter(to)],
  });
  return moved.length > 0;
}

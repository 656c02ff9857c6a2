import { packEventPosition, unpackCommitNumber, positionParameter, type Position } from '../../../../events/position.ts';
import type { Queryable } from '../../../../projections/postgres/database.ts';
import type { NetworkServices } from '../../../model/context.ts';
import { membersOnlySetting } from '../../../instance/members-only/setting.ts';

// The collector's checkpoint also records up to which commit no news is sent.

const collected = `place / ${packEventPosition(1, 0)}`;

/** Ends a period without federation. Call this before the gateway accepts requests. */
export async function noteFederationOn({ database, logId, logTail }: NetworkServices): Promise<void> {
  await database.query({
    text: `update starling.federation_checkpoints set was_off = false, quiet_until = $2,
        quiet_from = case when ${collected} < quiet_until then quiet_from else ${collected} + 1 end
      where log_id = $1 and was_off`,
    values: [logId, (await logTail())!.commit],
  });
}

/** Users who post while federation is off do not expect those posts to be sent once it is on again. */
export async function noteFederationOff(database: Queryable): Promise<void> {
  await database.query({ text: 'update starling.federation_checkpoints set was_off = true' });
}

/** Returns the last commit of the latest period in which federation was off or paused. */
export async function readQuietUntil({ database, logId, systemStreams }: NetworkServices): Promise<number> {
  const [[row], membersOnly] = await Promise.all([
    database.query<{ quiet_until: string }>({
      name: 'federation-quiet-until',
      text: 'select quiet_until from starling.federation_checkpoints where log_id = $1',
      values: [logId],
    }),
    membersOnlySetting.read(systemStreams.log),
  ]);
  return Math.max(Number(row?.quiet_until ?? 0), membersOnly.commit);
}

/** The collector starts at the beginning, and sends no news until it has passed `end`. */
export async function noteLostQueue(db: Queryable, end: Position): Promise<void> {
  await db.query({
    text: `update starling.federation_checkpoints
      set resend_until = $2, active_at = null, lacks_ledger = not exists (select from starling.federation_ledger) where log_id = $1`,
    values: [end.logId, end.commit],
  });
}

export interface Resending {
  /** The last commit whose deliveries were lost. */
  readonly until: number;
  readonly lacksLedger: boolean;
}

export async function readResending({ database, logId }: NetworkServices): Promise<Resending> {
  const [row] = await database.query<Resending>({
    name: 'federation-resending',
    text: 'select resend_until::float8 as until, lacks_ledger as "lacksLedger" from starling.federation_checkpoints where log_id = $1',
    values: [logId],
  });
  return row ?? { until: 0, lacksLedger: false };
}

export async function hasCollected({ database }: NetworkServices, position: Position): Promise<boolean> {
  const text = 'select from starling.federation_checkpoints where log_id = $1 and place >= $2';
  return (
    (await database.query({ name: 'federation-has-collected', text, values: [position.logId, positionParameter(position)] })).length > 0
  );
}

/** Another gateway has kept federation going while one ran without it. */
export async function noteCollected(db: Queryable): Promise<void> {
  await db.query({ name: 'federation-collected', text: 'update starling.federation_checkpoints set was_off = false where was_off' });
}

/** What the lost commits did is not sent. What they took back still is, and ahead of the commits that reuse their positions. */
export async function forgetLostCommits(db: Queryable, firstLost: number): Promise<void> {
  await db.query({
    text: `with dropped as (delete from starling.federation_deliveries where place >= $1 and not is_retraction),
        moved as (update starling.federation_deliveries set place = $1 - 1 where place >= $1 and is_retraction)
      update starling.federation_checkpoints set quiet_until = least(quiet_until, $2), resend_until = least(resend_until, $2), active_at = null`,
    values: [firstLost, unpackCommitNumber(String(firstLost)) - 1],
  });
}

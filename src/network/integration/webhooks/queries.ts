import { limits } from '../../../config/limits.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import type { Checkpoint } from './table.ts';

export interface WebhookRow extends Checkpoint {
  readonly isRecordDue: boolean;
  /** Null unless a gateway holds the lease. */
  readonly origin: string | null;
}

const fromNow = (ms: number): string => `now() + interval '${ms} ms'`;
/** Each renewal syncs the disk, and the gateways of a standalone node never take over from each other: they exit together. */
export const standaloneLeaseMs = 300_000;
/** An expiry far in the future was written while the clock was ahead, or was restored from another machine. */
const endsWithin = (leaseMs: number): string => `(leased_until between now() and ${fromNow(2 * leaseMs)})`;
const isLeased = endsWithin(standaloneLeaseMs);
const nextRecordAt = fromNow(limits.webhookRecordIntervalMs);
const columns = `cursor, epoch, pending, skipped, (record_at <= now()) is true as "isRecordDue", case when ${isLeased} then origin end as origin`;

export async function readWebhookRow(db: Queryable): Promise<WebhookRow | undefined> {
  return (await db.query<WebhookRow>({ name: 'read-webhook', text: `select ${columns} from starling.webhook` }))[0];
}

export async function insertCheckpoint(db: Queryable, cursor: string): Promise<void> {
  await db.query({ text: 'insert into starling.webhook (cursor) values ($1) on conflict do nothing', values: [cursor] });
}

/** Starts a new epoch. The lease stays with its holder, so that no other gateway sends while the holder still has a request open. */
export async function replaceCheckpoint(db: Queryable, cursor: string): Promise<void> {
  await db.query({
    text: `insert into starling.webhook (cursor) values ($1)
      on conflict (single) do update set cursor = $1, epoch = default, pending = null, skipped = null, record_at = default`,
    values: [cursor],
  });
}

/** Returns false if the holder has lost the lease, or the checkpoint is no longer `from`. */
export async function updateCheckpoint(db: Queryable, holder: string, from: Checkpoint, to: Checkpoint): Promise<boolean> {
  const updated = await db.query({
    name: 'update-webhook-checkpoint',
    // Only a delivery schedules a copy to the log. Otherwise, each copy would move the cursor and cause the next one.
    text: `update starling.webhook set cursor = $4, pending = $5, skipped = $6,
        record_at = coalesce(record_at, case when pending is not null and cursor <> $4 then ${nextRecordAt} end)
      where holder = $1 and ${isLeased} and epoch = $2 and cursor = $3 returning 1`,
    values: [
      holder,
      from.epoch,
      from.cursor,
      to.cursor,
      to.pending && JSON.stringify(to.pending),
      to.skipped && JSON.stringify(to.skipped),
    ],
  });
  return updated.length > 0;
}

export async function markRecorded(db: Queryable, { epoch, cursor }: Checkpoint): Promise<void> {
  await db.query({
    text: `update starling.webhook set record_at = case when cursor <> $2 then ${nextRecordAt} end where epoch = $1`,
    values: [epoch, cursor],
  });
}

/**
 * Acquires or renews the lease. Returns undefined if another gateway holds it, or the row is missing. `holder` starts with the node's id
 * and a slash. A long lease of another node does not count, because that was this standalone node before it was killed.
 */
export async function takeLease(db: Queryable, holder: string, origin: string, leaseMs: number): Promise<WebhookRow | undefined> {
  const [row] = await db.query<WebhookRow>({
    name: 'take-webhook-lease',
    text: `update starling.webhook set holder = $1, origin = $2, leased_until = now() + $3 * interval '1 ms'
      where holder = $1 or not case when split_part(holder, '/', 1) = split_part($1, '/', 1) then ${isLeased} else ${endsWithin(limits.webhookLeaseMs)} end
      returning ${columns}`,
    values: [holder, origin, leaseMs],
  });
  return row;
}

export async function releaseLease(db: Queryable, holder: string): Promise<void> {
  await db.query({ text: 'update starling.webhook set leased_until = default where holder = $1', values: [holder] });
}

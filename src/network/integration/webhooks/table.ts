import type { StateTableSql } from '../../../projections/migrate-schema.ts';

/** The lease shares a row with the checkpoint, so that one statement can check the first and move the second. */
export const webhookTable: StateTableSql = {
  name: 'webhook',
  schema: 'starling',
  sql: `
create table if not exists starling.webhook (
  single boolean primary key default true check (single),
  cursor text not null,
  epoch uuid not null default gen_random_uuid(),
  pending jsonb,
  -- When to copy the cursor to the event log. Null if nothing has been delivered since the last copy.
  record_at timestamptz default '-infinity',
  holder text,
  leased_until timestamptz not null default '-infinity',
  -- The origin of the holder's URL. The rest of the URL may be secret.
  origin text);`,
};

export const skippedColumn: StateTableSql = {
  name: 'skipped events of the webhook',
  schema: 'starling',
  sql: 'alter table starling.webhook add column if not exists skipped jsonb',
};

export interface Checkpoint {
  /** Every event up to this feed cursor has been delivered or deliberately skipped. */
  readonly cursor: string;
  /** Changes with every seek. That fences off the running sender, and gives resent batches a new `webhook-id`. */
  readonly epoch: string;
  readonly pending: PendingBatch | null;
  /** The events that the cursor has passed since the last delivery. It is outdated unless `to` is the cursor. */
  readonly skipped: { readonly from: string; readonly to: string } | null;
}

/** The cursor that the next page follows for its receiver: the `next` of the previous page, unless the checkpoint was moved. */
export const deliveredUpTo = ({ cursor, skipped }: Checkpoint): string => (skipped?.to === cursor ? skipped.from : cursor);

/** Identifies a batch that may have reached the receiver, so that any gateway can rebuild it. It contains no personal data. */
export interface PendingBatch {
  readonly id: string;
  readonly count: number;
  readonly next: string;
  readonly hasMore: boolean;
  /** The time of its first event, in ISO 8601. */
  readonly time: string;
}

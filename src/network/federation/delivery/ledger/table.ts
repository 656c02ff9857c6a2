import type { StateTableSql } from '../../../../projections/migrate-schema.ts';

export const ledgerTable: StateTableSql = {
  name: 'federation ledger',
  schema: 'starling',
  sql: `
create table if not exists starling.federation_ledger (
  -- Hashes of the URIs of the actor and the activity.
  actor text collate "C" not null,
  activity text collate "C" not null,
  -- The next four are null if only the Undo has arrived.
  user_id uuid,
  uri text,
  kind text,
  target text,
  published bigint,
  received_at timestamptz not null default now(),
  is_applied boolean not null default false,
  -- Identifies the Undo or Delete.
  undone_by text,
  undone_at timestamptz,
  expires_at timestamptz,
  primary key (actor, activity));
create index if not exists federation_ledger_by_target on starling.federation_ledger (user_id, kind, target);
create index if not exists federation_ledger_expiry on starling.federation_ledger (expires_at);`,
};

export const ledgerEmojis: StateTableSql = {
  name: 'federation ledger emojis',
  schema: 'starling',
  sql: `
-- The emoji of a Like. Null for a heart.
alter table starling.federation_ledger add column if not exists emoji text;`,
};

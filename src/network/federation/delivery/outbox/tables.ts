import type { StateTableSql } from '../../../../projections/migrate-schema.ts';

export const outboxTables: StateTableSql = {
  name: 'federation outbox',
  schema: 'starling',
  sql: `
create table if not exists starling.federation_checkpoints (
  log_id uuid primary key,
  place bigint not null,
  -- A gateway has run without federation since the checkpoint last moved.
  was_off boolean not null default false,
  -- Up to this commit, only deletions are sent.
  quiet_until bigint not null default 0);

create table if not exists starling.federation_peers (
  host text collate "C" primary key,
  -- Null while nothing waits.
  due_at timestamptz,
  lease text,
  leased_until timestamptz,
  paused_until timestamptz,
  failures integer not null default 0,
  failing_since timestamptz,
  last_error text,
  last_error_at timestamptz,
  delivered_at timestamptz,
  expires_at timestamptz not null default now() + interval '30 days');
create index if not exists federation_peers_due on starling.federation_peers (coalesce(leased_until, due_at));

create table if not exists starling.federation_deliveries (
  id uuid primary key default gen_random_uuid(),
  host text collate "C" not null,
  -- The collector's position and an index, which together order the deliveries.
  place bigint not null,
  number bigint not null,
  inbox text not null,
  sender uuid,
  publisher text not null,
  -- Ids only. The activity is written when it is sent.
  job text not null,
  is_retraction boolean not null,
  attempts integer not null default 0,
  retry_at timestamptz,
  created_at timestamptz not null,
  expires_at timestamptz not null);
create index if not exists federation_deliveries_by_host on starling.federation_deliveries (host, place, number);
create index if not exists federation_deliveries_retried on starling.federation_deliveries (host) where retry_at is not null;

-- For each local user, one inbox on each server that may have a copy of their content.
create table if not exists starling.federation_reach (
  user_id uuid not null,
  host text collate "C" not null,
  inbox text not null,
  primary key (user_id, host));`,
};

export const retractionColumns: StateTableSql = {
  name: 'lasting retractions',
  schema: 'starling',
  sql: `
alter table starling.federation_checkpoints
  -- The queue was lost, so the commits up to this one are read again for their retractions.
  add column if not exists resend_until bigint not null default 0,
  -- The ledger was lost too, and is filled from those commits.
  add column if not exists lacks_ledger boolean not null default false,
  -- When the site was last seen to federate. Null if it may have forgotten what other servers told it.
  add column if not exists active_at timestamptz default now();

alter table starling.federation_peers add column if not exists suspended_at timestamptz;

alter table starling.federation_deliveries
  add column if not exists topic text collate "C" not null default '',
  add column if not exists ends_follow boolean not null default false;
update starling.federation_deliveries set ends_follow = true, expires_at = 'infinity' where publisher = 'follow answer' and is_retraction;
create index if not exists federation_deliveries_ending_follows on starling.federation_deliveries (host, sender) where ends_follow;

-- A row outlives its delivery unless that succeeds.
create table if not exists starling.federation_undelivered (
  delivery_id uuid primary key,
  message_id uuid not null,
  user_id uuid not null,
  host text collate "C" not null);
create index if not exists federation_undelivered_by_message on starling.federation_undelivered (message_id);`,
};

export const stateColumns: StateTableSql = {
  name: 'lasting state',
  schema: 'starling',
  sql: `
-- The first commit of the period without federation that ends with quiet_until.
alter table starling.federation_checkpoints add column if not exists quiet_from bigint not null default 0;

alter table starling.federation_deliveries
  add column if not exists is_state boolean not null default false,
  add column if not exists post_id uuid;
create index if not exists federation_deliveries_of_state on starling.federation_deliveries (host, sender, topic) where is_state;`,
};

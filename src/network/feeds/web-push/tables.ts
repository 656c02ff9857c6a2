import type { StateTableSql } from '../../../projections/migrate-schema.ts';

/**
 * Backups contain only the keys and the subscriptions of apps. A restore must not resend notifications, and the web client resubscribes on
 * load.
 */
export const webPushTables: StateTableSql = {
  name: 'Web Push',
  schema: 'starling',
  sql: `
create table if not exists starling.push_keys (
  single boolean primary key default true check (single),
  keys json not null);
create table if not exists starling.push_checkpoints (
  log_id text primary key,
  place bigint not null);
create table if not exists starling.push_subscriptions (
  token_hash bytea primary key references starling.sessions on delete cascade,
  subscription jsonb not null);
create index if not exists push_subscriptions_by_secret on starling.push_subscriptions ((subscription->>'auth'));
create table if not exists starling.pushes (
  id bigint generated always as identity primary key,
  token_hash bytea not null references starling.push_subscriptions on delete cascade,
  -- Either the place of a post that may notify, or a message in each language.
  place bigint,
  messages json,
  attempts integer not null default 0,
  -- While a gateway sends it, the end of the lease.
  due_at timestamptz not null default now(),
  created_at timestamptz not null default now());
create index if not exists pushes_by_time on starling.pushes (due_at, id);
create index if not exists pushes_of_session on starling.pushes (token_hash);`,
};

export const pushReminderColumn: StateTableSql = {
  name: 'Web Push reminders',
  schema: 'starling',
  sql: `
-- Set for a reminder, which waits until it is due. See reminders/collect.ts.
alter table starling.pushes add column if not exists series text;
create unique index if not exists pushes_of_series on starling.pushes (token_hash, series) where series is not null and attempts = 0;`,
};

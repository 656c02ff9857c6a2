import type { StateTableSql } from '../../../projections/migrate-schema.ts';

/** Excluded from backups, because a restore must not resend old emails or make used links valid again. */
export const mailTables: StateTableSql = {
  name: 'mails and their links',
  schema: 'starling',
  sql: `
create table if not exists starling.mails (
  id uuid primary key default gen_random_uuid(),
  -- Null if the recipient has no account.
  user_id uuid,
  address text not null,
  message json not null,
  attempts integer not null default 0,
  -- While a gateway is sending the email, this is its lease expiry.
  due_at timestamptz not null default now(),
  expires_at timestamptz not null);
create index if not exists mails_by_end on starling.mails (expires_at);
create table if not exists starling.links (
  token_hash text collate "C" primary key,
  number bigint generated always as identity,
  purpose text not null,
  user_id uuid not null,
  -- users.sessions_from when the link was created. For an undo link, the end of the log at that time.
  place bigint not null,
  -- The email address to confirm or restore.
  address text,
  language text,
  refused boolean not null default false,
  expires_at timestamptz not null);
create index if not exists links_of_user on starling.links (user_id);
create table if not exists starling.mail_counts (
  key bytea primary key,
  count integer not null,
  expires_at timestamptz not null);`,
};

/** SQL for the time `parameter` milliseconds from now. It uses PostgreSQL's clock, which all gateways share. */
export const msFromNow = (parameter: `$${number}`): string => `now() + ${parameter}::float8 * interval '1 millisecond'`;

/** Rows from earlier releases and their backups have null here, and stay valid. */
export const linkIssuerColumns: StateTableSql = {
  name: 'issuers of links',
  schema: 'starling',
  sql: `
    alter table starling.links
      add column if not exists issuer_id uuid,
      add column if not exists issuer_role text,
      add column if not exists issuer_term integer,
      -- True if the link must stop working when --operators names its user.
      add column if not exists ends_on_promotion boolean`,
};

import type { StateTableSql } from '../../../projections/migrate.ts';

/** Confirmed e-mail addresses. They are no events, since the log forgets nothing. Accounts may share one, so nobody learns that it is taken. */
export const addressesTable: StateTableSql = {
  name: 'e-mail addresses',
  schema: 'starling',
  sql: `
create table if not exists starling.addresses (
  user_id uuid primary key,
  address text not null,
  language text not null,
  refused boolean not null default false);
create index if not exists addresses_by_text on starling.addresses (lower(address));`,
};

/** Rows from earlier releases and their backups have null here, and stay valid. */
export const addressTrustColumn: StateTableSql = {
  name: 'trust in email addresses',
  schema: 'starling',
  sql: `
    alter table starling.addresses add column if not exists trusted_since timestamptz`,
};

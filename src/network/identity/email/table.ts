import type { StateTableSql } from '../../../projections/migrate.ts';

/**
 * Confirmed email addresses. They are not events, because nothing can be erased from the log. Addresses need not be unique, so no error can
 * reveal that one is in use.
 */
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

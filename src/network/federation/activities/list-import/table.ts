import type { StateTableSql } from '../../../../projections/migrate-schema.ts';

export const listImportTable: StateTableSql = {
  name: 'list import entries',
  schema: 'starling',
  sql: `
create table if not exists starling.list_import_entries (
  user_id uuid not null,
  kind text not null,
  address text not null,
  hide_reposts boolean not null,
  notify boolean not null,
  -- Null while the entry waits.
  outcome text,
  -- How often the account's server has not responded.
  failures integer not null default 0,
  due_at timestamptz not null default now(),
  expires_at timestamptz not null,
  primary key (user_id, kind, address));
create index if not exists list_import_entries_due on starling.list_import_entries (user_id, due_at, kind, address) where outcome is null;`,
};

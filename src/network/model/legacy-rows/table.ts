import type { StateTableSql } from '../../../projections/migrate-schema.ts';

/** Versions 0.3.0 and 0.4.0 used the row as a lock. Now the table only shows that the database has the columns of all legacy rows. */
export const legacyRowsTable: StateTableSql = {
  name: 'migration of legacy rows',
  schema: 'starling',
  sql: `
  create table if not exists starling.row_migration (single boolean primary key default true check (single), frozen boolean not null);
  insert into starling.row_migration values (true, false) on conflict do nothing`,
};

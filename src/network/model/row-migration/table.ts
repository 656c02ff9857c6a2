import type { StateTableSql } from '../../../projections/migrate.ts';

/** Versions 0.3.0 and 0.4.0 used the row as a lock. Now the table only shows that the database has the columns that the migrations read. */
export const rowMigrationTable: StateTableSql = {
  name: 'migration of legacy rows',
  schema: 'starling',
  sql: `
  create table if not exists starling.row_migration (single boolean primary key default true check (single), frozen boolean not null);
  insert into starling.row_migration values (true, false) on conflict do nothing`,
};

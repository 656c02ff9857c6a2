import type { StateTableSql } from '../../../projections/migrate-schema.ts';

/** Nothing reads the row. The table only shows that the database has the columns of all unrecorded rows. */
export const unrecordedRowsTable: StateTableSql = {
  name: 'migration of legacy rows',
  schema: 'starling',
  sql: `
  create table if not exists starling.row_migration (single boolean primary key default true check (single), frozen boolean not null);
  insert into starling.row_migration values (true, false) on conflict do nothing`,
};

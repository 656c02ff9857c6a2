import type { StateTableSql } from '../../../projections/migrate.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';

// A node of version 0.3.0 writes legacy rows until it notices that the last 0.2.0 node has left, which can be after this node has started.
// It holds a lock on this row while it does, and stops permanently once the row is frozen.

export const rowMigrationTable: StateTableSql = {
  name: 'migration of legacy rows',
  schema: 'starling',
  sql: `
  create table if not exists starling.row_migration (single boolean primary key default true check (single), frozen boolean not null);
  insert into starling.row_migration values (true, false) on conflict do nothing`,
};

/** Waits for the writes to legacy rows that are in progress, and prevents further ones. */
export async function freezeRows(db: Queryable): Promise<void> {
  await db.query({ text: 'update starling.row_migration set frozen = true where not frozen' });
}

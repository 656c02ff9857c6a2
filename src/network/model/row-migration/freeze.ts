import type { StateTableSql } from '../../../projections/migrate.ts';
import type { Database, Queryable } from '../../../projections/postgres/database.ts';

// Nodes notice at different moments that an upgrade is complete. A lock on this row keeps one node from writing a legacy row after another
// has begun to migrate it.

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

/** Runs `write` in a transaction. Returns undefined without calling it if the rows are frozen. */
export function writeUnlessFrozen<Value>(
  database: Database,
  write: (db: Queryable) => Promise<Value>,
): Promise<{ readonly value: Value } | undefined> {
  return database.transaction({}, async (db) => {
    // Saving a filter sends a command for each keyword before it writes the row.
    await db.query({ text: `set local idle_in_transaction_session_timeout = '30s'` });
    const unfrozen = await db.query({ text: 'select from starling.row_migration where not frozen for share' });
    return unfrozen.length > 0 ? { value: await write(db) } : undefined;
  });
}

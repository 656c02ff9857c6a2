import { join } from 'node:path';
import { postgresFolder } from '../../platform/disk/data-directory.ts';
import { exists } from '../../platform/disk/exists.ts';
import { describeState, stateTables } from '../../network/state-tables.ts';
import { stateTableSql } from '../../network/tables.ts';
import { migrateSchema } from '../../projections/migrate-schema.ts';
import { openDatabase } from '../../projections/postgres/pg-database.ts';
import { omitPositions, readRows, type SavedRow } from '../backup/saved-tables.ts';
import { counted } from '../../text/counted.ts';
import { replaceTables, writeCopiedTables } from './copied-tables.ts';
import { redactRows } from './forget-rows.ts';
import type { CopyPlan, PartResult } from './plan.ts';
import { readDatabaseLogId, type TableSnapshot } from './table-snapshot.ts';

/** Writes the snapshot into the target directory or, for a log on servers, into DATABASE_URL. Never changes a database that a node has used. */
export async function copyTables(plan: CopyPlan, snapshot: TableSnapshot | undefined): Promise<PartResult> {
  const { from, to, databaseUrl, ports } = plan;
  if (snapshot === undefined)
    return skipped('The database of FROM was not found: set DATABASE_URL to it, or start TO with that same database.');
  if (to.engine === 'lmdb') return transfer(plan, snapshot, 'TO', (rows) => writeCopiedTables(to.directory, rows));
  if (databaseUrl === undefined)
    return skipped('Set DATABASE_URL to the empty database of the new nodes, and copy again before they start.');

  const database = await openDatabase({ url: databaseUrl }, { logger: ports.logger, applicationName: 'starling log copy' });
  try {
    const databaseLogId = await readDatabaseLogId(database);
    if (databaseLogId === undefined) {
      await migrateSchema(database, stateTableSql);
      return await transfer(plan, snapshot, 'DATABASE_URL', (rows) => replaceTables(database, rows));
    }
    if (databaseLogId !== plan.sourceLogId) return skipped('DATABASE_URL belongs to another log: set it to an empty database.');
    if (!plan.keepsPositions)
      return skipped('TO needs a new database: copy FROM into a data directory first, and from there with the new DATABASE_URL.');
    if (from.engine === 'lmdb' && (await exists(join(from.directory, postgresFolder))))
      return skipped(
        'Nodes have already used DATABASE_URL. Keep it if FROM runs on it; if FROM uses its embedded PostgreSQL, name an empty database.',
      );
    return {
      outcome: 'done',
      message: 'DATABASE_URL already has the tables outside this log, and is unchanged: start TO with the same database.',
    };
  } finally {
    await database.close();
  }
}

function skipped(advice: string): PartResult {
  return { outcome: 'skipped', message: `the tables outside the log (${describeState()}). ${advice}` };
}

async function transfer(
  { redactions, keepsPositions, operation }: CopyPlan,
  { file, origin }: TableSnapshot,
  destination: string,
  write: (rows: AsyncIterable<SavedRow>) => Promise<void>,
): Promise<PartResult> {
  const invalid = keepsPositions ? [] : stateTables.filter(({ dependsOnPositions }) => dependsOnPositions);
  let count = 0;
  async function* rows(): AsyncIterable<SavedRow> {
    const saved = redactions ? redactRows(readRows(file), redactions) : readRows(file);
    for await (const row of keepsPositions ? saved : omitPositions(saved)) {
      operation.signal.throwIfAborted();
      count += 1;
      yield row;
    }
  }
  await write(rows());
  const copied = `Copied ${counted(count, 'row')} outside the log from ${origin} to ${destination}.`;
  if (invalid.length === 0) return { outcome: 'done', message: copied };
  return { outcome: 'skipped', message: `the tables that refer to positions of FROM (${describeState(invalid)}). ${copied}` };
}

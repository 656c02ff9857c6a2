import { limits } from '../../config/limits.ts';
import type { MigrationServices } from '../../network/integration/migration/batch.ts';
import { findRowEntries } from '../../network/integration/migration/ledger/rows.ts';
import { rowTypes, type RowType } from '../../network/integration/migration/rows/types.ts';
import { storedRowsSql } from '../../network/integration/migration/stored-rows.ts';
import { streamRows } from '../verify/compare-tables.ts';

/** Returns the types that a file lacks, although Starling has something of that type from a row. */
export async function findUncheckedTypes(
  services: MigrationServices,
  inFile: ReadonlySet<RowType>,
  signal: AbortSignal,
): Promise<RowType[]> {
  const types: RowType[] = [];
  for (const type of rowTypes) if (!inFile.has(type) && (await wasMigrated(services, type, signal))) types.push(type);
  return types;
}

/** The ledger has only hashes, so it cannot be searched by type. */
function wasMigrated(services: MigrationServices, type: RowType, signal: AbortSignal): Promise<boolean> {
  const rows: { readonly type: RowType }[] = [];
  const hasEntry = async () => [...(await findRowEntries(services, rows.splice(0))).values()].some(({ version }) => version !== null);
  return services.database.transaction({ readOnly: true, noTimeout: true }, async (db) => {
    for await (const fields of streamRows(db, storedRowsSql[type])) {
      signal.throwIfAborted();
      if (rows.push({ type, ...fields }) === limits.migrationRowsMax && (await hasEntry())) return true;
    }
    return hasEntry();
  });
}

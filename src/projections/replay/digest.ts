import type { Queryable } from '../postgres/database.ts';
import type { SchemaName } from '../projection.ts';

/** A table's row count, and an order-independent checksum of its rows. */
export interface TableDigest {
  readonly table: string;
  readonly rows: number;
  readonly digest: string;
}

/**
 * Computes the exact sum of 64-bit row hashes, in the transaction's snapshot if it has one. The chance of missing a difference is about 1 in
 * 10^19.
 */
export async function digestTable(db: Queryable, schema: SchemaName, table: string): Promise<TableDigest> {
  const [found] = await db.query<{ rows: string; digest: string }>({
    text: `select count(*) as rows, coalesce(sum(hash_record_extended(whole, 0)), 0)::text as digest from ${schema}.${table} whole`,
  });
  return { table, rows: Number(found!.rows), digest: found!.digest };
}

export interface TableComparison {
  readonly table: string;
  readonly liveRows: number;
  readonly rebuiltRows: number;
  readonly equal: boolean;
}

export function compareDigests(live: readonly TableDigest[], rebuilt: readonly TableDigest[]): TableComparison[] {
  return live.map((before, index) => {
    const after = rebuilt[index]!;
    return {
      table: before.table,
      liveRows: before.rows,
      rebuiltRows: after.rows,
      equal: before.rows === after.rows && before.digest === after.digest,
    };
  });
}

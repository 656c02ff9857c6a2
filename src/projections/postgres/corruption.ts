import type { Queryable } from './database.ts';

/** Returns PostgreSQL's `data_corrupted` or `index_corrupted` error, if it is this error or one of its causes. */
export function findCorruption(error: unknown): Error | undefined {
  if (!(error instanceof Error)) return undefined;
  return 'code' in error && (error.code === 'XX001' || error.code === 'XX002') ? error : findCorruption(error.cause);
}

export interface CorruptTable {
  /** Qualified with the schema. */
  readonly name: string;
  readonly isReadModel: boolean;
  readonly oid: number;
  /** The damaged file, which may hold one of the table's indexes or its TOAST data. */
  readonly filenode: number;
}

/** PostgreSQL's message names a file, an index or a TOAST table, if anything. Returns the table that this belongs to. */
export async function findCorruptTable(db: Queryable, message: string): Promise<CorruptTable | undefined> {
  const filenode = /\/\d+\/(\d+)/.exec(message)?.[1] ?? null;
  const name = /pg_toast_\w+|(?<=")\w+(?=")/.exec(message)?.[0] ?? null;
  const [table] = await db.query<CorruptTable>({
    text: `select format('%I.%I', nspname, whole.relname) as name, whole.oid, pg_relation_filenode(part.oid) as filenode,
        nspname in (select projection from starling.checkpoints) as "isReadModel"
      from pg_class part left join pg_index on indexrelid = part.oid
      join pg_class whole on whole.relkind = 'r' and coalesce(indrelid, part.oid) in (whole.oid, whole.reltoastrelid)
      join pg_namespace on pg_namespace.oid = whole.relnamespace
      where pg_relation_filenode(part.oid) = $1::oid or part.relname = $2 order by nspname limit 1`,
    values: [filenode, name],
  });
  return table;
}

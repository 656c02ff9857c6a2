import { limits } from '../../../config/limits.ts';
import { DatabaseUnavailable, runAll, type Database } from '../../../projections/postgres/database.ts';
import { rootCauseOf } from '../../../projections/postgres/failures.ts';
import type { SchemaName } from '../../../projections/projection.ts';

/** An extension's statement is invalid or exceeds a limit. The message is meant for its author. */
export class QueryFailed extends Error {
  readonly code = 'EXTENSION_QUERY_FAILED';
  override readonly name = 'QueryFailed';
}

/** Starling's connections discourage sequential scans, but aggregating a whole table needs them. */
const settingsSql = `select set_config('search_path', $1, true), set_config('statement_timeout', $2, true),
  set_config('timezone', 'UTC', true), set_config('enable_seqscan', 'on', true), set_config('max_parallel_workers_per_gather', '0', true)`;

/**
 * Runs one query on an extension's tables. The restrictions guard against mistakes: an extension is trusted code.
 * @throws {QueryFailed}
 * @throws {DatabaseUnavailable}
 */
export async function runQuery(database: Database, schema: SchemaName, text: string, values: readonly unknown[]): Promise<object[]> {
  const { extensionQueryRowsMax: rowsMax, extensionQueryTimeoutMs: timeoutMs } = limits;
  // Only a query is valid as a subquery. The line break ends a trailing comment.
  const limited = `select * from (${text.trimEnd().replace(/;$/, '')}\n) result limit ${rowsMax + 1}`;
  const rows = await database.transaction({ readOnly: true, deferring: true }, async (db) => {
    await runAll(db, [{ name: 'configure extension query', text: settingsSql, values: [schema, String(timeoutMs)] }]);
    const found = await db.query({ text: limited, values, queryMode: 'extended' }).catch(rethrowExplained);
    // Undo any `set_config` in the query, because core requests use this connection too.
    await runAll(db, [{ text: 'rollback and chain' }]);
    return found;
  });
  if (rows.length > rowsMax) throw new QueryFailed(`context.sql returned more than ${rowsMax} rows; add a LIMIT clause`);
  return rows;
}

const onlyQueries = 'it accepts a single SELECT statement';

/** By SQLSTATE. The driver's wrapper would report the first two as an outage, and discard the connection. */
const remedies: Readonly<Record<string, string>> = {
  '57014': `the limit is ${limits.extensionQueryTimeoutMs} ms, so add an index or read fewer rows`,
  '25006': onlyQueries,
  '42601': onlyQueries,
};

function rethrowExplained(cause: unknown): never {
  const { code = '', message }: { code?: string; message?: string } = rootCauseOf(cause) ?? {};
  const remedy = remedies[code];
  if (cause instanceof DatabaseUnavailable && remedy === undefined) throw cause;
  throw new QueryFailed(`context.sql failed: ${message}${remedy === undefined ? '' : `; ${remedy}`}`);
}

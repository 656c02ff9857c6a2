import { hash } from 'node:crypto';
import { setImmediate } from 'node:timers/promises';
import type { Logger } from '../../../platform/logger.ts';
import { runAll, type Write } from '../../../projections/postgres/database.ts';
import type { Projection } from '../../../projections/projection.ts';
import { inSchema } from '../../../projections/tables/table-sql.ts';
import { accountCleanup } from './account-cleanup.ts';
import { collectChanges } from './changes.ts';
import { layOutTables } from './layout.ts';
import type { Skipped } from './map-rows.ts';
import { extensionProjectionName, schemaOf, type TablesDeclaration } from './schemas.ts';
import { statementsFor } from './statements.ts';

/** Returns undefined if the extension declares no tables. */
export function createExtensionProjection(extension: TablesDeclaration): Projection | undefined {
  const { version, tables } = extension;
  if (Object.keys(tables).length === 0) return undefined;
  const logSkipped = createSkipLog();
  return {
    name: extensionProjectionName,
    schema: schemaOf(extension),
    version,
    isOptional: true,
    tables: layOutTables(tables),
    cleanUp: accountCleanup(tables),
    async write(db, schema, commits, logger) {
      const prepare = (statement: Write): Write => {
        const text = inSchema(statement.text, schema);
        return { ...statement, text, name: `extension ${hash('sha1', text)}` };
      };
      for (const [index, changes] of [...collectChanges(commits)].entries()) {
        // This process may also be serving requests.
        if (index > 0) await setImmediate();
        const statements = statementsFor(tables, changes, (table, skipped) => logger && logSkipped(logger, table, skipped));
        await runAll(db, Array.from(statements, prepare));
      }
    },
  };
}

/** Logs the 1st, 10th, 100th and so on of each kind of failure, because one mistake can affect every post in the log. */
function createSkipLog() {
  const counts = new Map<string, number>();
  return (logger: Logger, table: string, { source, reason, error }: Skipped): void => {
    const kind = `${table} ${reason.split(':')[0]}`;
    const count = (counts.get(kind) ?? 0) + 1;
    counts.set(kind, count);
    if (!/^10*$/.test(String(count))) return;
    const thrown = error instanceof Error ? error.stack : typeof error === 'string' ? error : undefined;
    logger.warn({ table, id: source.id, reason, count, ...(thrown && { error: thrown }) }, 'skipped a row of an extension table');
  };
}

import { limits } from '../../config/limits.ts';
import type { EventLog } from '../../events/event-log.ts';
import { extensionProjectionName, findExtensionSchemas } from '../../network/extension/tables/schemas.ts';
import type { Database } from '../../projections/postgres/database.ts';
import type { SchemaName } from '../../projections/projection.ts';
import { readProjectionStatuses, type ProjectionStatus } from '../../projections/runner/statuses.ts';
import { counted } from '../../text/counted.ts';

/** The posts or records that currently have no row in a table for the same reason. */
interface SkippedRows {
  readonly table: string;
  readonly reason: string;
  readonly count: number;
  readonly exampleId: string;
}

export interface ExtensionTablesStatus extends ProjectionStatus {
  readonly extension: {
    readonly name: string;
    readonly version: number;
    readonly schema: SchemaName;
    /** The most frequent reasons. */
    readonly skipped: readonly SkippedRows[];
  };
}

const reasonsMax = 20;

/** Returns a status for each extension version in the database. Errors are ignored, because an outage is reported separately. */
export async function readExtensionTables(database: Database | undefined, log: EventLog): Promise<ExtensionTablesStatus[]> {
  if (database === undefined) return [];
  const statuses: ExtensionTablesStatus[] = [];
  for (const { name, version, schema } of await findExtensionSchemas(database).catch(() => [])) {
    const [status] = await readProjectionStatuses(database, log, [{ name: extensionProjectionName, schema }]).catch(() => []);
    const text = `select table_name as table, reason, count(*)::int, max(id::text collate "C") as "exampleId"
      from ${schema}._skipped group by 1, 2 order by 3 desc, 1, 2 limit ${reasonsMax}`;
    const skipped = await database.query<SkippedRows>({ text }).catch(() => []);
    if (status) statuses.push({ ...status, extension: { name, version, schema, skipped } });
  }
  return statuses;
}

/** These are not problems, because the rest of the system works, and a restart after a failed health check would not help. */
export function findExtensionTableWarnings(statuses: readonly ExtensionTablesStatus[]): string[] {
  return statuses.flatMap(({ extension: { name, version, skipped }, stoppedBy, heldBy, lagEvents }) => {
    const tables = `the tables of the extension "${name}" (version ${version})`;
    if (heldBy === null) {
      const remedy = statuses.some((other) => other.heldBy !== null)
        ? 'they will be dropped, so upgrade any gateway that still has this version'
        : 'start a projections node with --extension, or run "npx starling extension remove"';
      return [`no node is updating ${tables}: ${remedy}`];
    }
    return [
      ...(stoppedBy === null ? [] : [`${tables} have stopped updating: run "npx starling replay extension"`]),
      ...(stoppedBy === null && lagEvents >= limits.readyLagCommitsMax ? [`${tables} cannot be read until they have caught up`] : []),
      ...skipped.map(
        ({ table, reason, count, exampleId }) =>
          `the extension table "${table}" (version ${version}) skipped ${counted(count, 'row')}, such as ${exampleId}: ${reason}`,
      ),
    ];
  });
}

import { hash } from 'node:crypto';
import type { Database, Queryable } from '../../../projections/postgres/database.ts';
import type { Projection, SchemaName } from '../../../projections/projection.ts';
import { dropSchema } from '../../../projections/replay/shadow.ts';
import { lockSchemas, notifySwap, takeReplayLock } from '../../../projections/runner/checkpoints.ts';
import type { LoadedExtension } from '../module/load.ts';
import { layoutVersion } from './layout.ts';

/** The name of the projection, in `starling replay` and in the metrics. */
export const extensionProjectionName = 'extension';

export type TablesDeclaration = Pick<LoadedExtension, 'name' | 'version' | 'tables'>;

/**
 * The name includes a hash of the declarations, so changed columns get a new schema even if the version is the same. It omits the source of
 * `map`, which changes with formatting and does not include the functions that it calls.
 */
export function schemaOf({ name, version, tables }: TablesDeclaration): SchemaName {
  const shapes = Object.entries(tables).map(([table, { from, columns, indexes = [], includeNonPublic = false, includeChannels = false }]) =>
    JSON.stringify([table, from, columns, indexes, includeNonPublic, includeChannels]),
  );
  return `ext_${name}_v${version}_${hash('sha256', [layoutVersion, ...shapes.toSorted()].join()).slice(0, 8)}`;
}

/** The tables of one version of an extension, as found in the database. */
export interface StoredSchema {
  readonly schema: SchemaName;
  readonly name: string;
  readonly version: number;
  readonly place: string | null;
  /** Whether a node is updating the tables. */
  readonly isLeased: boolean;
}

/** Needs no module. It also finds a version of which only an interrupted replay's shadow exists. */
export function findExtensionSchemas(db: Queryable): Promise<StoredSchema[]> {
  return db.query<StoredSchema>({
    text: `select parts[1] as schema, parts[2] as name, version, max(place) as place,
        exists (select from starling.leases where leases.projection = parts[1] and expires_at >= clock_timestamp()) as "isLeased"
      from starling.checkpoints, regexp_match(projection, '^(ext_(.+)_v[0-9]+_[0-9a-f]{8})(?:_shadow|_old)?$') parts
      where parts is not null group by parts, version order by name, version, schema`,
  });
}

/** Returns the extension schemas that none of these projections builds. */
export async function findOtherSchemas(db: Queryable, projections: readonly Projection[]): Promise<StoredSchema[]> {
  return (await findExtensionSchemas(db)).filter((stored) => !projections.some(({ schema }) => schema === stored.schema));
}

/**
 * Drops the tables of all extension versions, or of those that `shouldDrop` selects, and returns the number of versions.
 * @throws {ReplayRunning}
 */
export async function dropExtensionTables(database: Database, shouldDrop: (stored: StoredSchema) => boolean = () => true): Promise<number> {
  const chosen = (await findExtensionSchemas(database)).filter(shouldDrop);
  for (const { schema } of chosen)
    await database.transaction({}, async (db) => {
      await takeReplayLock(db);
      await lockSchemas(db);
      for (const suffix of ['', '_shadow', '_old']) await dropSchema(db, `${schema}${suffix}`);
      await db.query({ text: 'delete from starling.leases where projection = $1', values: [schema] });
      // Gateways must forget the position that the tables had reached.
      await notifySwap(db);
    });
  return chosen.length;
}

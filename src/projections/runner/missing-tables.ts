import type { LogId } from '../../events/ids.ts';
import type { Logger } from '../../platform/logger.ts';
import { migrateSchema, type StateTableSql } from '../migrate-schema.ts';
import type { Database } from '../postgres/database.ts';
import type { Projection } from '../projection.ts';
import { ensureLive } from './checkpoints.ts';

/** Recreates the tables if they were dropped or the database came back empty. Returns whether any were missing. */
export async function recreateMissingTables(
  database: Database,
  {
    projections,
    stateTableSql = [],
    logId,
    logger,
  }: {
    readonly projections: readonly Projection[];
    readonly stateTableSql?: readonly StateTableSql[];
    readonly logId: LogId;
    readonly logger: Logger;
  },
): Promise<boolean> {
  const [found] = await database.query<{ missing: boolean }>({
    name: 'find missing tables',
    text: `select to_regclass('starling.checkpoints') is null
             or exists (select from unnest($1::text[]) as live (name) where to_regnamespace(name) is null) as missing`,
    values: [[...projections, ...stateTableSql].map(({ schema }) => schema)],
  });
  if (!found!.missing) return false;
  logger.warn({}, 'the database has lost its tables; recreating them and rebuilding the read models from the log');
  await migrateSchema(database, stateTableSql);
  for (const projection of projections) await ensureLive(database, projection, logId);
  return true;
}

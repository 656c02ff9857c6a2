import { limits } from '../../../config/limits.ts';
import type { Clock } from '../../../platform/clock.ts';
import type { Logger } from '../../../platform/logger.ts';
import type { Database } from '../../../projections/postgres/database.ts';
import type { SchemaName } from '../../../projections/projection.ts';
import { dropExtensionTables } from './schemas.ts';
import type { PeriodicJob } from '../../model/jobs/job.ts';

interface Ports {
  readonly database: Database;
  readonly clock: Clock;
  readonly logger: Logger;
}

export function versionSweepJob(current: SchemaName | undefined, isCluster: boolean, ports: Ports): PeriodicJob {
  return {
    name: 'sweep of extension tables',
    sends: false,
    firstMs: 0,
    intervalMs: 60_000,
    failure: 'could not drop the tables of unused extension versions; retrying every minute',
    run: createVersionSweep(current, isCluster, ports),
  };
}

/**
 * Returns a function that drops the tables of other extension versions, which would otherwise retain deleted content. In a cluster, they
 * are kept while any node updates them, and long enough for that node to restart.
 */
export function createVersionSweep(current: SchemaName | undefined, isCluster: boolean, { database, clock, logger }: Ports) {
  const lastUsedAt = new Map<SchemaName, number>();
  return async (): Promise<void> => {
    const now = clock.monotonicMs();
    const versions = await dropExtensionTables(database, ({ schema, isLeased }) => {
      if (isLeased || !lastUsedAt.has(schema)) lastUsedAt.set(schema, now);
      return schema !== current && (!isCluster || now - lastUsedAt.get(schema)! >= limits.extensionUnusedTablesMs);
    }).catch((error: unknown) => {
      // Leases expire during an outage, so it must not count as disuse.
      lastUsedAt.clear();
      throw error;
    });
    if (versions > 0) logger.info({ versions }, 'dropped the tables of unused extension versions');
  };
}

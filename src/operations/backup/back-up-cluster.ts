import type { Config } from '../../config/config.ts';
import type { EventLog } from '../../events/event-log.ts';
import { loadNetwork } from '../../node/network.ts';
import { createShutdownStack } from '../../node/shutdown-stack.ts';
import { createMetrics } from '../../platform/metrics.ts';
import { fullSpeed } from '../../platform/throttle.ts';
import { compareSchemaVersion, type StateTableSql } from '../../projections/migrate-schema.ts';
import type { Database } from '../../projections/postgres/database.ts';
import { openDatabase } from '../../projections/postgres/pg-database.ts';
import type { OperationContext } from '../runtime/context.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';
import { configuredLog, openLogToRead, type LogPorts } from '../log-copy/log-address.ts';
import { readDatabaseLogId } from '../log-copy/table-snapshot.ts';
import { createBackup, type BackupOptions, type CreatedBackup } from './create-backup.ts';
import { recordSoundBackup } from '../../network/instance/damage/backups.ts';
import { recallForReading } from '../remembered-settings/recall-for-reading.ts';

/**
 * Backs up a cluster through its servers, whether or not its nodes are running. It does not start a temporary node, which would answer a
 * wrong setting by creating an empty log, or by recording the loss of the database in the real one.
 * @throws {OperationFailed}
 * @throws {LogUnavailable}
 */
export async function backUpCluster(
  config: Config & { readonly databaseUrl: string },
  options: BackupOptions,
  ports: LogPorts,
  operation: OperationContext,
): Promise<CreatedBackup> {
  const { projections, stateTableSql = [] } = await loadNetwork(config);
  const stack = createShutdownStack(ports.logger);
  try {
    const address = configuredLog(config);
    const { log } = await openLogToRead(address, ports);
    stack.push('event log', () => log.close());
    const database = await openDatabase({ url: config.databaseUrl }, { ...ports, applicationName: 'starling backup' });
    stack.push('database', () => database.close());
    await requireDatabaseOf(log, database, stateTableSql);
    const { media = config.media } = await recallForReading(config, { log, address }, options.withoutMedia ? [] : ['media']);
    const parts = { log, embeddedLog: undefined, database, projections, media, siteKeySource: config.siteKey };
    const backup = await createBackup({ ...ports, ...parts, throttle: fullSpeed, metrics: createMetrics() }, options, operation);
    if (!backup.damage) await recordSoundBackup(database, log, backup.createdAt);
    return backup;
  } finally {
    await stack.stop();
  }
}

async function requireDatabaseOf(log: EventLog, database: Database, stateTableSql: readonly StateTableSql[]): Promise<void> {
  if ((await readDatabaseLogId(database)) !== log.id)
    throw new OperationFailed(
      'BACKUP_REFUSED',
      "DATABASE_URL is not the database of this event log: use the same DATABASE_URL, STARLING_SPACE and servers as the cluster's gateways",
    );
  // Another version has other state tables, and would leave some out.
  const version = await compareSchemaVersion(database, stateTableSql);
  if (version === 'same') return;
  throw new OperationFailed(
    'BACKUP_REFUSED',
    version === 'newer'
      ? 'a newer version of Starling has run on this cluster: back it up with that version'
      : 'this cluster runs an older version of Starling: back it up with that version, as described in docs/running/backups.md',
  );
}

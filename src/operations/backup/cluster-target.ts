import type { Config } from '../../config/config.ts';
import { LogUnavailable } from '../../events/event-log.ts';
import type { LogId } from '../../events/ids.ts';
import { UnfinishedCopy } from '../../events/log-descriptor.ts';
import { readSiteKey, siteKeyFile } from '../../platform/disk/site-key-file.ts';
import type { Database } from '../../projections/postgres/database.ts';
import type { OperationContext } from '../runtime/context.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';
import { configuredLog, formatLogAddress, openLogToRead, type LogAddress, type LogPorts } from '../log-copy/log-address.ts';
import { readDatabaseLogId } from '../log-copy/table-snapshot.ts';
import { findNodes } from '../log-copy/running-nodes.ts';
import type { Manifest } from './manifest.ts';

/** STARLING_LOG chooses the cluster even if STARLING_DATA is set, which may not be what the operator meant. */
const orDirectory = 'To restore into a data directory instead, add --data DIRECTORY';

/**
 * Accepts a cluster that is empty, or contains an interrupted restore.
 * @throws {OperationFailed}
 */
export async function requireEmptyCluster(config: Config, database: Database, ports: LogPorts, operation: OperationContext): Promise<void> {
  const address = configuredLog(config);
  const { natsUrl: servers, natsFiles: files, space = 'starling' } = config;
  // A node that has outlived its NATS servers reconnects to the new ones, and would append to the restored log.
  const nodes = servers ? await findNodes({ servers, files, space }, { ports, operation }) : [];
  if (nodes.length > 0)
    refuse(`Starling is running on ${formatLogAddress(address)} (${nodes.join(', ')}): stop every node first. ${orDirectory}`);
  const unfinishedId = await requireNoLog(address, ports);
  const databaseLogId = await readDatabaseLogId(database);
  if (databaseLogId !== undefined && databaseLogId !== unfinishedId)
    refuse(
      `Starling has already run on this database, and a restore never overwrites data: set DATABASE_URL to an empty database. ${orDirectory}`,
    );
}

/** Returns the id of an unfinished copy. */
async function requireNoLog(address: LogAddress, ports: LogPorts): Promise<LogId | undefined> {
  try {
    await (await openLogToRead(address, ports)).log.close();
  } catch (cause) {
    if (cause instanceof UnfinishedCopy) return cause.logId;
    // There is no log, or a problem that is reported when the log is created.
    if (cause instanceof LogUnavailable) return undefined;
    throw cause;
  }
  return refuseOtherLog(address);
}

export function refuseOtherLog(address: LogAddress): never {
  refuse(
    `${formatLogAddress(address)} already contains an event log, and a restore never overwrites data. A node creates one when it first starts. ` +
      `Set STARLING_SPACE to a new name, for this command and for the nodes, or use empty servers. ${orDirectory}`,
  );
}

/**
 * A cluster keeps its media store and site key in its settings, so the restore cannot create them.
 * @throws {OperationFailed}
 */
export async function requireSettings(config: Config, { pictures }: Manifest, folder: string): Promise<void> {
  const [saved, given] = await Promise.all([readSiteKey({ directory: folder }), readSiteKey(config.siteKey)]);
  const missing = [
    pictures && !config.media && 'STARLING_MEDIA to the media store of the gateways',
    saved &&
      saved !== given &&
      `STARLING_SITE_KEY to the key in the backup, which "tar -xzOf FILE ${siteKeyFile}" prints. For a continuous backup, restore with --data first, and read ${siteKeyFile} in that directory`,
  ].filter(Boolean);
  if (missing.length > 0) refuse(`the settings do not match the backup: set ${missing.join('; ')}`);
}

export function refuse(reason: string): never {
  throw new OperationFailed('RESTORE_REFUSED', reason);
}

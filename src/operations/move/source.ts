import { join } from 'node:path';
import { readProgramSearch } from '../../config/config.ts';
import { confirmedEnd } from '../../events/confirmed-end.ts';
import type { EventLog } from '../../events/event-log.ts';
import { projections } from '../../network/tables.ts';
import { openDataDirectory, postgresFolder } from '../../platform/disk/data-directory.ts';
import { exists } from '../../platform/disk/exists.ts';
import { readSiteKey } from '../../platform/disk/site-key-file.ts';
import type { Database } from '../../projections/postgres/database.ts';
import { startEmbeddedPostgres } from '../../projections/postgres/embedded/server.ts';
import { findCheckpoint } from '../../projections/runner/checkpoints.ts';
import { startClusterServers } from '../log-copy/cluster-servers.ts';
import { lacksAllUploads } from '../log-copy/copy-images.ts';
import { openLogToRead } from '../log-copy/log-address.ts';
import { findImages, givenSettings, type StoredImages, type SystemAddress, type SystemLocation } from '../log-copy/system-location.ts';
import { openSourceTables, takeSnapshot, type SourceTables, type TableSnapshot } from '../log-copy/table-snapshot.ts';
import { allowsTemporaryTables } from '../verify/rebuild.ts';
import { refuse, type MoveContext } from './context.ts';
import { recallForReading } from '../remembered-settings/recall-for-reading.ts';

export interface MoveSource {
  readonly address: SystemAddress;
  readonly log: EventLog;
  /** The last commit before the tables were read. */
  readonly end: number;
  /** Undefined if the source was restored or copied, and has not been started since. */
  readonly database: Database | undefined;
  readonly usesDatabaseUrl: boolean;
  readonly snapshot: TableSnapshot;
  readonly images: readonly StoredImages[];
  readonly siteKey: string | undefined;
}

/**
 * Opens every part of a stopped system. Its directory stays locked, so that it cannot start during the move.
 * @throws {OperationFailed} if a part cannot be found.
 */
export async function openSource(address: SystemAddress, context: MoveContext): Promise<MoveSource> {
  const { ports, stack } = context;
  const given = await startServers(address, context);
  const { log } = await openLogToRead(given.log, ports);
  stack.push('source log', () => log.close());
  const recalled =
    address.engine === 'cluster' ? {} : await recallForReading(context.config, { log, address }, ['database', 'media', 'siteKey']);
  const location = { ...given, ...recalled };
  const end = (await confirmedEnd(log))?.position.commit ?? 0;

  const tables = await findTables(location, log, context);
  const database = 'database' in tables ? tables.database : undefined;
  if (database) await requireComparable(database);
  const snapshot = await takeSnapshot(tables, stack);

  const images = await findImages(location, context);
  if (await lacksAllUploads(images, snapshot)) refuse('the images of the source were not found: set STARLING_MEDIA to its media store');

  const usesDatabaseUrl = address.engine !== 'cluster' && tables.origin === 'DATABASE_URL';
  return { address, log, end, database, usesDatabaseUrl, snapshot, images, siteKey: await requireSiteKey(address, context) };
}

async function startServers(address: SystemAddress, { config, ports, stack }: MoveContext): Promise<SystemLocation> {
  if (address.engine === 'cluster') return startClusterServers(address.directory, config, ports, stack);
  if (address.engine === 'lmdb') {
    const locked = await openDataDirectory(address.directory);
    stack.push('source directory', () => locked.release());
    const directory = locked.inside(postgresFolder);
    if (await exists(directory)) {
      const postgres = await startEmbeddedPostgres({ directory, ...ports, environment: readProgramSearch() });
      stack.push('PostgreSQL of the source', () => postgres.stop());
    }
  }
  return { log: address, ...givenSettings(config) };
}

async function findTables({ log: from, databaseUrl }: SystemLocation, log: EventLog, { ports, stack }: MoveContext): Promise<SourceTables> {
  const tables = await openSourceTables({ from, sourceLogId: log.id, databaseUrl, ports }, stack);
  if (tables === undefined)
    refuse('the database of the source was not found: set DATABASE_URL to it or, if it was lost, start Starling on the source once');
  const embedded = from.engine === 'lmdb' ? join(from.directory, postgresFolder) : undefined;
  if (tables.origin === 'DATABASE_URL' && embedded && (await exists(embedded)))
    refuse(
      `Starling has used both DATABASE_URL and ${embedded} with this log. If the source runs on DATABASE_URL, move that folder away. Otherwise, set DATABASE_URL to an empty database`,
    );
  return tables;
}

async function requireComparable(database: Database): Promise<void> {
  for (const { schema, cleanUp } of projections)
    if ((await findCheckpoint(database, schema)) === undefined || (await cleanUp?.isNeeded(database, schema)))
      refuse(
        'the read models of the source are not up to date, so the move could not be verified: run this version of Starling on the source until "starling verify" succeeds',
      );
  if (!(await allowsTemporaryTables(database)))
    refuse('verification needs temporary tables: set DATABASE_URL to a primary server and a role with the TEMPORARY privilege');
}

async function requireSiteKey(address: SystemAddress, { config }: MoveContext): Promise<string | undefined> {
  const { siteKey: given } = givenSettings(config);
  if (address.engine === 'jetstream')
    return (
      given ?? refuse('set STARLING_SITE_KEY to the key of the gateways or, if they have none, to the output of "openssl rand -hex 32"')
    );
  const stored = await readSiteKey(address);
  if (given && stored && given !== stored)
    refuse(
      `STARLING_SITE_KEY differs from site.key in ${address.directory}: correct the variable or, if the source runs with it, move the file away`,
    );
  return given ?? stored;
}

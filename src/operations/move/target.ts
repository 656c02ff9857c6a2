import { join } from 'node:path';
import { nameOfStore, type StoreAddress } from '../../config/addresses/media-store.ts';
import type { LogImport } from '../../events/copy/log-import.ts';
import { listImageIds, openStorage } from '../../media/storage.ts';
import { stateTableSql } from '../../network/tables.ts';
import { logFolder, postgresFolder } from '../../platform/disk/data-directory.ts';
import { exists } from '../../platform/disk/exists.ts';
import { siteKeyFile } from '../../platform/disk/site-key-file.ts';
import { migrateSchema } from '../../projections/migrate-schema.ts';
import type { Database } from '../../projections/postgres/database.ts';
import { openDatabase } from '../../projections/postgres/pg-database.ts';
import { startClusterServers } from '../log-copy/cluster-servers.ts';
import { givenSettings, type SystemAddress, type SystemLocation } from '../log-copy/system-location.ts';
import { readDatabaseLogId } from '../log-copy/table-snapshot.ts';
import { isRecovered } from '../recover/isolation.ts';
import { refuse, type MoveContext } from './context.ts';
import type { MoveSource } from './source.ts';

export interface MoveTarget {
  readonly log: SystemLocation['log'];
  /** A data directory receives the rows in a file. `shared` means that the target takes over the source's database. */
  readonly tables: { readonly directory: string } | { readonly database: Database } | 'shared';
  readonly media: StoreAddress | undefined;
}

/** @throws {OperationFailed} unless every part of the source has a destination that nothing else uses. */
export async function prepareTarget(address: SystemAddress, source: MoveSource, context: MoveContext): Promise<MoveTarget> {
  const { config, ports, operation, stack } = context;
  if (address.engine === 'jetstream') {
    const { databaseUrl, media } = requireClusterSettings(source, context);
    if (media) await (await openStorage(media, ports.clock, operation)).withFolder(async () => undefined);
    return { log: address, media, tables: source.usesDatabaseUrl ? 'shared' : await openEmptyDatabase(databaseUrl, context) };
  }

  const { engine, directory } = address;
  for (const trace of engine === 'lmdb' ? [postgresFolder, 'snapshots'] : [logFolder, 'gateway-1'])
    if (await exists(join(directory, trace)))
      refuse(`Starling has already run in ${directory}, and a move never overwrites data: choose a new directory`);
  if (engine === 'lmdb') return { log: address, tables: { directory }, media: { folder: join(directory, 'media') } };
  const { log, databaseUrl, media } = await startClusterServers(directory, config, ports, stack);
  return { log, media, tables: await openEmptyDatabase(databaseUrl!, context) };
}

function requireClusterSettings({ address, images, siteKey }: MoveSource, { config }: MoveContext) {
  const given = givenSettings(config);
  const missing = [
    !given.databaseUrl && 'DATABASE_URL to an empty database',
    !given.media && images.length > 0 && 'STARLING_MEDIA to the media store of the new gateways',
    !given.siteKey && siteKey && 'directory' in address && `STARLING_SITE_KEY to the contents of ${join(address.directory, siteKeyFile)}`,
  ].filter(Boolean);
  if (missing.length > 0) refuse(`the cluster needs more settings: set ${missing.join('; ')}`);
  return { databaseUrl: given.databaseUrl!, media: given.media };
}

/** The rows of an interrupted move do not count, because only a node creates checkpoints. */
async function openEmptyDatabase(url: string, { ports, stack }: MoveContext): Promise<{ readonly database: Database }> {
  const database = await openDatabase({ url }, { logger: ports.logger, applicationName: 'starling move' });
  stack.push('target database', () => database.close());
  if ((await readDatabaseLogId(database)) !== undefined)
    refuse('Starling has already run on the target database, and a move never overwrites data: set DATABASE_URL to an empty database');
  await migrateSchema(database, stateTableSql);
  return { database };
}

/** A recovered system and its original have the same image ids, so each would delete files that the other still shows. */
export async function refuseStoreOfOriginal(
  { address }: MoveSource,
  { media }: MoveTarget,
  copy: LogImport,
  { ports, operation }: MoveContext,
): Promise<void> {
  // Images are copied after the log, so a resumed move has passed this check before.
  if (!media || copy.count() > 0 || address.engine !== 'lmdb' || !(await isRecovered(address.directory))) return;
  if ((await listImageIds(media, ports.clock, operation.signal)).size > 0)
    refuse(`a recovered system needs its own media store, but ${nameOfStore(media)} contains images: set STARLING_MEDIA to an empty store`);
}

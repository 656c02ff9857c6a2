import { join } from 'node:path';
import { nameOfStore, type StoreAddress } from '../../config/addresses/media-store.ts';
import { ConfigError, none } from '../../config/config.ts';
import { openStorage, storeAt } from '../../media/storage.ts';
import { MediaStoreUnavailable, type MediaKey } from '../../media/store/media-store.ts';
import { readExpectedFiles } from '../../network/instance/media/expected-files.ts';
import { imagesInEvent } from '../../network/instance/media/images-in-event.ts';
import { isClosedByDefault } from '../../network/instance/new-site/setting.ts';
import type { RememberedSetting } from '../../network/instance/remembered-settings/setting.ts';
import { unlessDamaged } from '../../network/instance/damage/damage.ts';
import { inspectDatabase } from '../../node/launch-database.ts';
import type { OpenedStores } from '../../node/launch.ts';
import { systemClock } from '../../platform/clock.ts';
import { postgresFolder } from '../../platform/disk/data-directory.ts';
import { exists } from '../../platform/disk/exists.ts';
import type { Logger } from '../../platform/logger.ts';
import type { Queryable } from '../../projections/postgres/database.ts';
import { savedSessionsName } from '../backup/saved-sessions.ts';
import { beginsWithAny } from './log-beginning.ts';
import type { Start } from './plan.ts';
import { protections } from './protections.ts';

/** Image ids are random, so the first files are a fair sample. Looking them up in a bucket takes a few seconds at most. */
const sampleSize = 100;

/**
 * A store without the uploads would answer 404, and erasures would miss the files in the previous one. The files of the store that the
 * site has been using are not checked, because the site must run while they are unavailable. `start.config` must have the remembered settings.
 * Returns the record of a default store that a site of an earlier release turns out to use, so that it is checked only once.
 * @throws {ConfigError}
 */
export async function refuseStoreWithoutUploads(start: Start, stores: OpenedStores, logger: Logger): Promise<RememberedSetting[]> {
  const { config, logId, location } = start;
  const [previous, current] = [await findPreviousStore(start, stores), protections.media.describe(config)];
  const isStated = config.stated.includes('media');
  if (current === none && (isStated || previous !== undefined)) return [];
  if (previous === current) return refuseMissingFolder(start, stores, logger).then(() => []);
  const confirmed: RememberedSetting[] =
    start.isServer && !isStated ? [{ type: 'SettingRemembered', name: 'media', value: none, logId, location }] : [];
  const hasImages = () => beginsWithAny(stores.log, (event) => imagesInEvent(event).length > 0);
  // A restore or a copy has reported which media it brought along.
  if (start.isNewCopy || (await exists(stores.directory.inside(savedSessionsName)))) return (await hasImages()) ? confirmed : [];

  const keys = await sampleFiles(start, stores, logger);
  if (keys === undefined) {
    if (isStated || (await exists(stores.directory.inside('media'))) || !(await hasImages())) return [];
    throw new ConfigError(
      'STARLING_MEDIA is not set, but this site has uploads, and its data directory has no media folder. Set the variable, and DATABASE_URL ' +
        `if the site had one, as before the upgrade. If the files are lost, set STARLING_MEDIA to ${none}`,
    );
  }
  if (keys.length === 0) return [];
  const problem = await findProblem(config.media, keys, previous !== undefined);
  if (problem === undefined) return confirmed;
  const known = previous === none ? config.logEngine === 'lmdb' && join(config.dataDirectory, 'media') : previous;
  throw new ConfigError(
    `STARLING_MEDIA: ${problem}. Set it to ${known ? `the previous store, ${known}` : 'the store that the site has been using'}, or copy all files from ` +
      'there first. If they are lost, run "starling media repair" with the new setting, and with --from BACKUP or --give-up',
  );
}

/** If the disk is not mounted, a start would create an empty folder, and new uploads would go there. */
async function refuseMissingFolder(start: Start, stores: OpenedStores, logger: Logger): Promise<void> {
  const { media } = start.config;
  if (media === undefined || !('folder' in media)) return;
  const files = join(media.folder, 'files');
  if ((await exists(files)) || !(await sampleFiles(start, stores, logger))?.length) return;
  throw new ConfigError(
    `STARLING_MEDIA: ${files} is missing, but this site has uploads. Mount its disk or, if you have moved the store, set the variable to ` +
      'its new path. If the files are lost, create that folder, and run "starling media repair"',
  );
}

/** A repair creates no folder, which would hide an unmounted disk. No start creates a new store either, until the repair has filled it. */
export async function createNewStore(start: Start, stores: OpenedStores, logger: Logger): Promise<void> {
  const { config } = start;
  if (config.media === undefined) return;
  const isNew = (await findPreviousStore(start, stores)) !== protections.media.describe(config);
  await (isNew ? openStorage(config.media, systemClock) : refuseMissingFolder(start, stores, logger));
}

/** Returns undefined for a site of an earlier release, which has not recorded its store. */
async function findPreviousStore({ recorded, logId }: Start, { log }: OpenedStores): Promise<string | undefined> {
  const found = recorded.get('media');
  if (found) return found.logId === logId ? found.value : none;
  return (await unlessDamaged(isClosedByDefault.read(log), isClosedByDefault.empty)).value ? none : undefined;
}

/** Returns undefined if no node has used the database. */
async function sampleFiles({ config }: Start, { directory, database }: OpenedStores, logger: Logger): Promise<MediaKey[] | undefined> {
  // Asking for the embedded database would create it.
  if (database === undefined || (config.databaseUrl === undefined && !(await exists(directory.inside(postgresFolder))))) return undefined;
  return inspectDatabase(database, logger, 'starling.uploads', (db) => readExpected(db).catch(() => readClaimed(db)));
}

async function readExpected(db: Queryable): Promise<MediaKey[]> {
  const keys: MediaKey[] = [];
  for await (const page of readExpectedFiles(db)) {
    for (const { key, isLost } of page.values()) if (!isLost) keys.push(key);
    if (keys.length >= sampleSize) break;
  }
  return keys.slice(0, sampleSize);
}

/** The read models of an earlier release may be unable to say which uploads are in use. */
async function readClaimed(db: Queryable): Promise<MediaKey[]> {
  const rows = await db.query<{ id: string }>({ text: `select id from starling.uploads where state = 'claimed' limit ${sampleSize}` });
  return rows.map(({ id }) => `${id}.original` as const);
}

/** A new store must be complete. At an upgrade, the store may be the right one although it is damaged or unavailable. */
async function findProblem(address: StoreAddress | undefined, keys: readonly MediaKey[], isNew: boolean): Promise<string | undefined> {
  if (address === undefined) return 'it is not set, but this site has uploads';
  const store = storeAt(address, systemClock);
  try {
    const hasFolder = !('folder' in address) || (await exists(join(address.folder, 'files')));
    const found = hasFolder ? (await Promise.all(keys.map((key) => store.get(key)))).filter(Boolean).length : 0;
    if (found >= (isNew ? keys.length : 1)) return undefined;
    return `${nameOfStore(address)} lacks ${found > 0 ? 'some of ' : ''}this site's uploads`;
  } catch (error) {
    if (!(error instanceof MediaStoreUnavailable)) throw error;
    return isNew ? `${nameOfStore(address)} cannot be read (${error.message})` : undefined;
  }
}

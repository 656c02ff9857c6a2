import { mkdir, rename, rm } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { readConfig } from '../../config/config.ts';
import { logFolder, openDataDirectory, unfinishedRestore } from '../../platform/disk/data-directory.ts';
import { logFileName, openLmdbLog, renewLogId } from '../../events/lmdb/log.ts';
import { createLogger } from '../../platform/logger.ts';
import type { Logger } from '../../platform/logger.ts';
import { systemRandom } from '../../platform/random.ts';
import { readSiteKey, siteKeyFile, writeSiteKey } from '../../platform/disk/site-key-file.ts';
import { syncPath } from '../../platform/disk/sync-path.ts';
import type { Arguments, CommandSpec } from '../terminal/arguments.ts';
import { unpack } from '../../operations/backup/archive.ts';
import { type Manifest, damaged, manifestName, verifyManifest } from '../../operations/backup/manifest.ts';
import { savedSessionsName } from '../../operations/backup/saved-sessions.ts';
import type { CommandContext } from '../command.ts';
import { eventTypes } from '../../network/events.ts';
import { openStorage } from '../../media/storage.ts';
import { nameOfStore } from '../../config/addresses/media-store.ts';
import { isOfPictures, restorePictures, verifyPictures } from '../../operations/backup/saved-pictures.ts';
import { JobFailed } from '../control/protocol.ts';
import { counted } from '../terminal/counted.ts';

export const spec: CommandSpec = {
  name: 'restore',
  summary: 'Make a data directory of a backup. The directory must be empty or not exist; it is never overwritten.',
  positionals: [{ name: 'FILE', says: 'written by starling backup' }],
  settings: ['data', 'logLevel'],
  environment: ['media'],
  meanings: { media: 'where the pictures go, if not into the data directory' },
  notes: [
    'An interrupted restore is run again. The next start builds the read models from the log: until all is there, /readyz answers 503.',
    'The restored log is another log: positions and cursors from before are refused, since they might name what was lost. So is a DATABASE_URL with the read models of the former log: take another database, or drop the schemas that the refusal names.',
  ],
};

export async function run(given: Arguments, { terminal, clock }: CommandContext): Promise<number> {
  const config = readConfig(given.flags);
  const directory = await openDataDirectory(config.dataDirectory, { forRestore: true });
  let isUnpacked = false;
  try {
    // While this folder exists, the restore is not finished and no node starts on the directory.
    const folder = directory.inside(unfinishedRestore);
    const log = directory.inside(logFolder);
    const ownMedia = directory.inside('media');
    const media = config.media ?? { folder: ownMedia };
    await Promise.all(
      [folder, log, ownMedia, directory.inside(savedSessionsName), directory.inside(siteKeyFile)].map((path) =>
        rm(path, { recursive: true, force: true }),
      ),
    );
    await mkdir(folder, { mode: 0o700 });
    let manifest: Manifest;
    try {
      await unpack(
        resolve(given.positionals[0]!),
        folder,
        (name) => [manifestName, logFileName, savedSessionsName, siteKeyFile].includes(name) || isOfPictures(name),
      );
      manifest = await verifyManifest(folder, [logFileName, savedSessionsName]);
      if (manifest.pictures) await verifyPictures(folder);
      const logger = createLogger(config.logLevel);
      await verifyLog(folder, manifest, logger);
      await renewLogId({ eventTypes, directory: folder, random: systemRandom, logger });
    } catch (error) {
      // Files that were being unpacked may still appear, so the folder may not be empty at the first try.
      await rm(folder, { recursive: true, force: true, maxRetries: 5 });
      throw error;
    }
    await Promise.all([logFileName, savedSessionsName].map((name) => syncPath(join(folder, name))));
    isUnpacked = true;
    try {
      if (manifest.pictures) await restorePictures(folder, await openStorage(media, clock, {}));
    } catch (cause) {
      throw new JobFailed(
        'MEDIA_STORE_UNAVAILABLE',
        `${nameOfStore(media)} does not take the pictures (${(cause as Error).message}): mend that, and restore again`,
        { cause },
      );
    }
    const siteKey = await readSiteKey({ directory: folder });
    if (siteKey !== undefined) await writeSiteKey(directory.path, siteKey);
    await mkdir(log, { mode: 0o700 });
    await rename(join(folder, savedSessionsName), directory.inside(savedSessionsName));
    await rename(join(folder, logFileName), join(log, logFileName));
    await syncPath(log);
    await rm(folder, { recursive: true, force: true });
    await syncPath(directory.path);
    terminal.print(
      `Restored ${manifest.commits.toLocaleString('en-US')} commits and ${manifest.sessions.toLocaleString('en-US')} sessions of ${manifest.createdAt} to ${directory.path}.`,
    );
    if (manifest.pictures) terminal.print(`Restored ${counted(manifest.pictures, 'picture')} to ${nameOfStore(media)}.`);
    return 0;
  } finally {
    await (isUnpacked ? directory.release() : directory.discard());
  }
}

async function verifyLog(folder: string, manifest: Manifest, logger: Logger): Promise<void> {
  const log = await openLmdbLog({ eventTypes, directory: folder, readOnly: true, random: systemRandom, logger });
  try {
    if (log.id !== manifest.logId || log.commitCount !== manifest.commits) throw damaged('the log is not the one of the manifest');
  } finally {
    await log.close();
  }
}

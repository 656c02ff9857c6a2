import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { nameOfStore } from '../../config/addresses/media-store.ts';
import type { Config } from '../../config/config.ts';
import { DataDirectoryError } from '../../platform/disk/data-directory-error.ts';
import { exists } from '../../platform/disk/exists.ts';
import { syncPath } from '../../platform/disk/sync-path.ts';

// An operator is likely to start a recovered system with the settings of its original. In the same NATS space, it would execute the
// original's commands, and in the same media store it would delete its images. The same database is rejected anyway, but with the advice to
// empty it. A backup does not record these locations, so a marker file rules out all of them.

export const recoveredMarker = 'recovered';

export async function markRecovered(directory: string): Promise<void> {
  const path = join(directory, recoveredMarker);
  await writeFile(path, 'While this file exists, Starling rejects settings that this system could share with its original.\n');
  await syncPath(path);
}

export function isRecovered(directory: string): Promise<boolean> {
  return exists(join(directory, recoveredMarker));
}

/** @throws {DataDirectoryError} */
export async function refuseSharedServices({ dataDirectory, logEngine, natsUrl, space, databaseUrl, media }: Config): Promise<void> {
  const shared = [
    logEngine !== 'lmdb' && 'STARLING_LOG',
    natsUrl && space && 'STARLING_SPACE',
    databaseUrl && 'DATABASE_URL',
    media && nameOfStore(media) !== join(dataDirectory, 'media') && 'STARLING_MEDIA',
  ].filter(Boolean);
  if (shared.length === 0 || !(await isRecovered(dataDirectory))) return;
  throw new DataDirectoryError(
    `${dataDirectory} is a recovered copy, which could damage its original through these settings: ${shared.join(', ')}. ` +
      `Unset them or, if the original does not use the same values, delete ${join(dataDirectory, recoveredMarker)}`,
  );
}

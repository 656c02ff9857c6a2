import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { nameOfStore } from '../../config/addresses/media-store.ts';
import type { Config } from '../../config/config.ts';
import { DataDirectoryError } from '../../platform/disk/data-directory-error.ts';
import { exists } from '../../platform/disk/exists.ts';
import { syncPath } from '../../platform/disk/sync-path.ts';

// An operator is likely to start a recovered system with the settings of its original. The new log id already makes it reject the original's
// database. But in the same NATS space it would execute the original's commands, and in the same media store it would delete its images. A
// backup does not record either location, so a marker file rules out all of them.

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
export async function refuseSharedServices({ dataDirectory, logEngine, natsUrl, space, media }: Config): Promise<void> {
  const shared = [
    logEngine !== 'lmdb' && 'STARLING_LOG',
    natsUrl && space && 'STARLING_SPACE',
    media && nameOfStore(media) !== join(dataDirectory, 'media') && 'STARLING_MEDIA',
  ].filter(Boolean);
  if (shared.length === 0 || !(await isRecovered(dataDirectory))) return;
  throw new DataDirectoryError(
    `${dataDirectory} is a recovered copy, which could damage its original through these settings: ${shared.join(', ')}. ` +
      `Unset them or, if the original does not use them anymore, delete ${join(dataDirectory, recoveredMarker)}`,
  );
}

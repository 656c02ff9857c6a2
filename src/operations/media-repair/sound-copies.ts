import { join } from 'node:path';
import type { MediaKey } from '../../media/store/media-store.ts';
import { imageIdOf, type ExpectedFile } from '../../network/instance/media/expected-files.ts';
import { exists } from '../../platform/disk/exists.ts';
import type { Backup } from '../backup/find-backups.ts';
import { digest } from '../backup/manifest.ts';
import { digestsName, savedFiles, toEntryName } from '../backup/saved-images.ts';
import { unpack } from '../backup/unpack.ts';
import { downloadMedia } from '../continuous-backup/read/media.ts';
import type { OperationContext } from '../runtime/context.ts';

/**
 * Yields the backups' copies of the wanted files that have the right checksum. Nothing else is unpacked, so this needs little space, and
 * puts no erased content on the disk.
 * @throws {OperationFailed}
 */
export async function* fetchSoundCopies(
  backups: readonly Backup[],
  wanted: ReadonlyMap<MediaKey, ExpectedFile>,
  folder: string,
  operation: OperationContext,
): AsyncIterable<{ readonly key: MediaKey; readonly path: string }> {
  const keys = [...wanted.keys()];
  const [file] = backups;
  if (typeof file === 'string') {
    const names = new Set([digestsName, ...keys.map(toEntryName)]);
    await unpack(file, folder, (name) => names.has(name), { isOptional: (name) => !names.has(name), skipOptional: true, operation });
  } else {
    const stores = new Set(backups.flatMap((backup) => (typeof backup === 'string' ? [] : backup.store)));
    await downloadMedia([...stores], new Set(keys.map(imageIdOf)), folder, operation);
  }

  // If an upload's checksum was lost with the database, the backup's own has to do. Only a missing file is wanted in that case.
  const saved = new Map<MediaKey, string>();
  if (await exists(join(folder, digestsName)))
    for await (const { key, sha256 } of savedFiles(folder)) if (wanted.has(key)) saved.set(key, sha256);
  for (const key of keys) {
    const path = join(folder, toEntryName(key));
    if ((await exists(path)) && (await digest(path)).sha256 === (wanted.get(key)?.digest?.sha256 ?? saved.get(key))) yield { key, path };
  }
}

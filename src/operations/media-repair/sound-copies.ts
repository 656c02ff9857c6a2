import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { nameOfStore } from '../../config/addresses/media-store.ts';
import { limits } from '../../config/limits.ts';
import type { MediaKey } from '../../media/store/media-store.ts';
import { imageIdOf, type ExpectedFile } from '../../network/instance/media/expected-files.ts';
import { exists } from '../../platform/disk/exists.ts';
import { digest } from '../backup/manifest.ts';
import { salvageEntries } from '../backup/salvage-entries.ts';
import { digestsName, toEntryName } from '../backup/saved-images.ts';
import { unpack } from '../backup/unpack.ts';
import { isDamagedBackup } from '../continuous-backup/format/full-backups.ts';
import { scanMedia } from '../continuous-backup/format/media-files.ts';
import type { Series } from '../continuous-backup/format/series.ts';
import { downloadFile } from '../continuous-backup/read/media.ts';
import { UnreadableFile } from '../continuous-backup/store/backup-store.ts';
import type { OperationContext } from '../runtime/context.ts';

export interface Search {
  /** If an upload's checksum was lost with the database, the backup's own has to do. Only a missing file is wanted in that case. */
  readonly wanted: readonly ExpectedFile[];
  readonly folder: string;
  readonly operation: OperationContext;
  /** Called if a part of the backup that may have the file is out of reach. */
  readonly onUnread: (key: MediaKey, problem: string) => void;
}

export interface SoundCopy {
  readonly key: MediaKey;
  readonly path: string;
}

const concurrency = 8;

/**
 * Yields the backup's copies of the wanted files that have the right checksum, whatever else in it is damaged. Nothing else is unpacked, so
 * this needs little space, and puts no erased content on the disk.
 * @throws {OperationFailed}
 */
export const fetchSoundCopies = (backup: string | Series, search: Search): AsyncIterable<SoundCopy> =>
  typeof backup === 'string' ? unpackCopies(backup, search) : downloadCopies(backup, search);

async function* unpackCopies(file: string, { wanted, folder, operation }: Search): AsyncGenerator<SoundCopy> {
  const lacking = new Map(wanted.map((each) => [toEntryName(each.key), each]));
  const listNames = () => new Set([digestsName, ...lacking.keys()]);

  async function* takeSound(): AsyncGenerator<SoundCopy> {
    const saved = (await exists(join(folder, digestsName))) ? await readFile(join(folder, digestsName), 'latin1') : '';
    for (const [name, { key, digest: expected }] of lacking) {
      const path = join(folder, name);
      if (!(await exists(path))) continue;
      const { sha256 } = await digest(path);
      if (expected ? sha256 !== expected.sha256 : !saved.includes(`${sha256}  ${name}`)) continue;
      lacking.delete(name);
      yield { key, path };
    }
  }

  const names = listNames();
  const options = { isOptional: (name: string) => !names.has(name), skipOptional: true, operation };
  const damage = await unpack(file, folder, (name) => names.has(name), options).catch((error: unknown) =>
    isDamagedBackup(error) ? error : Promise.reject(error),
  );
  yield* takeSound();
  if (lacking.size === 0) return;
  // The file may be no backup at all.
  if (!(await salvageEntries(file, folder, listNames(), operation)) && damage) throw damage;
  yield* takeSound();
}

async function* downloadCopies({ address, store }: Series, { wanted, folder, operation, onUnread }: Search): AsyncGenerator<SoundCopy> {
  const { signal, report } = operation;
  let [done, unreadInRow, problem] = [0, 0, ''];

  function passOver(key: MediaKey, cause: unknown): undefined {
    signal.throwIfAborted();
    unreadInRow += 1;
    problem = `${nameOfStore(address)}: ${(cause as Error).message}`;
    onUnread(key, problem);
  }

  async function download({ key, digest: expected }: ExpectedFile): Promise<SoundCopy[]> {
    // The whole series is unavailable, and each further request could take a timeout.
    if (unreadInRow >= limits.storeFailuresPerPassMax) {
      onUnread(key, problem);
      return [];
    }
    const path = join(folder, toEntryName(key));
    // With a listing for each image, a folder that cannot be read hides no other.
    const copies = await Array.fromAsync(scanMedia(store, imageIdOf(key))).catch((cause: unknown) => passOver(key, cause));
    report({ phase: 'downloading the media', done: (done += 1), total: wanted.length, unit: 'files' });
    for (const copy of copies ?? []) {
      if (copy.key !== key || copy.sha256 !== (expected ?? copy).sha256) continue;
      const isSound = await downloadFile(store, copy, path, signal).catch((error: unknown) =>
        error instanceof UnreadableFile ? passOver(key, error) : Promise.reject(error),
      );
      if (!isSound) continue;
      unreadInRow = 0;
      return [{ key, path }];
    }
    return [];
  }

  yield* Readable.from(wanted).flatMap(download, { concurrency, signal });
}

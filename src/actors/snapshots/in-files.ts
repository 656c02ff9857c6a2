import { mkdir, readFile, readdir, rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { StreamName } from '../../events/ids.ts';
import { syncPath } from '../../platform/disk/sync-path.ts';
import { createInFlight } from '../../platform/in-flight.ts';
import { Semaphore } from '../../platform/semaphore.ts';
import type { SnapshotStore } from './snapshots.ts';

/**
 * Stores one file per stream, spread over 256 folders.
 * Opening the store removes partially written files, so only one process may use it at a time.
 * Files are not synced: one that is damaged by a power failure fails its checksum and is ignored.
 */
export async function openFileSnapshots(directory: string): Promise<SnapshotStore> {
  await mkdir(directory, { recursive: true, mode: 0o700 });
  await removeHalfWritten(directory);
  const folderOf = (stream: StreamName) => join(directory, stream.slice(-2));
  const fileOf = (stream: StreamName) => join(folderOf(stream), `${stream}.snapshot`);
  const saving = createInFlight();
  const erasing = new Semaphore(1);
  let erasures = 0;

  async function write(stream: StreamName, version: number, bytes: Uint8Array): Promise<void> {
    await mkdir(folderOf(stream), { recursive: true, mode: 0o700 });
    // Including the version gives concurrent saves of the same stream separate temporary files.
    const tempFile = `${fileOf(stream)}.${version}.new`;
    await writeFile(tempFile, bytes, { mode: 0o600 });
    await rename(tempFile, fileOf(stream));
  }

  return {
    // Reading this many events from the embedded log takes about as long as a post.
    eventsMin: 100,
    get epoch() {
      return String(erasures);
    },
    async load(stream) {
      try {
        return await readFile(fileOf(stream));
      } catch (error) {
        if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
        throw error;
      }
    },
    async save(stream, version, bytes, epoch) {
      if (erasing.size === 0 && epoch === String(erasures)) await saving.add(write(stream, version, bytes));
    },
    erase: () =>
      erasing.run(async () => {
        await saving.drained();
        await mkdir(directory, { recursive: true, mode: 0o700 });
        for (const name of await readdir(directory)) await rm(join(directory, name), { recursive: true, force: true });
        await syncPath(directory);
        // The epoch ends last, because an actor could load an old snapshot until now.
        erasures += 1;
      }),
  };
}

async function removeHalfWritten(directory: string): Promise<void> {
  for (const folder of await readdir(directory, { withFileTypes: true })) {
    if (!folder.isDirectory()) continue;
    const names = await readdir(join(directory, folder.name));
    const halfWritten = names.filter((name) => name.endsWith('.new'));
    await Promise.all(halfWritten.map((name) => rm(join(directory, folder.name, name), { force: true })));
  }
}

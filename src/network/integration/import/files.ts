import { createWriteStream } from 'node:fs';
import { readdir, rm, stat } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { finished, type Readable, Transform } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { limits } from '../../../config/limits.ts';
import type { Clock } from '../../../platform/clock.ts';
import { freeBytes } from '../../../platform/disk/disk-space.ts';
import { type ImportTask, ImportStopped } from './importer.ts';

export const folderPrefix = 'starling-import-';

/** A running import touches its folder every second. */
export const abandonedMs = 5 * 60_000;

/** More than other uploads leave free, so that they still work while an archive is on the disk. */
const reservedBytes = 2 * limits.mediaFreeBytesMin;

/** Free space is checked repeatedly, because other uploads use it too. */
const spaceCheckBytes = 16 * 1024 ** 2;

/**
 * Streams an upload to disk. A failure leaves `body` open, so that the client gets a response.
 * @throws {ImportStopped}
 */
export async function receiveFile(
  body: Readable,
  { path, report, signal }: Pick<ImportTask, 'path' | 'report' | 'signal'>,
  clock: Clock,
): Promise<void> {
  const { total } = report.progress;
  const startedAt = clock.monotonicMs();
  let [done, nextCheck] = [0, 0];
  async function admit(bytes: number): Promise<void> {
    if (done >= nextCheck) {
      nextCheck = done + spaceCheckBytes;
      if ((await freeBytes(dirname(path))) < total - done + reservedBytes) throw new ImportStopped('no-space');
    }
    done += bytes;
    if (done < Math.floor((clock.monotonicMs() - startedAt) / 60_000) * limits.ownImportMinuteBytesMin)
      throw new ImportStopped('interrupted');
    report.progress = { phase: 'uploading', done, total };
  }
  const meter = new Transform({ transform: (chunk: Buffer, _, next) => void admit(chunk.length).then(() => next(null, chunk), next) });
  // This also fires if the client has already disconnected.
  finished(body, (error) => error && meter.destroy(new ImportStopped('interrupted')));
  try {
    await pipeline(body.pipe(meter), createWriteStream(path, { mode: 0o600 }), { signal });
  } finally {
    body.unpipe(meter).resume();
  }
}

/** If this fails, `removeAbandoned` retries later. */
export function removeFolder(folder: string): Promise<void> {
  return rm(folder, { recursive: true, force: true }).catch(() => undefined);
}

/** Removes the uploads of killed gateways. */
export async function removeAbandoned(parent: string, clock: Clock): Promise<void> {
  for (const name of await readdir(parent)) {
    const found = name.startsWith(folderPrefix) && (await stat(join(parent, name)).catch(() => undefined));
    if (found && found.mtimeMs < clock.now() - abandonedMs) await removeFolder(join(parent, name));
  }
}

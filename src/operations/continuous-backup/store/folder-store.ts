import { createHash } from 'node:crypto';
import { mkdir, open, readdir, rename, rm, rmdir, stat, type FileHandle } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { Readable } from 'node:stream';
import { freeBytes } from '../../../platform/disk/disk-space.ts';
import { syncPath } from '../../../platform/disk/sync-path.ts';
import { Semaphore } from '../../../platform/semaphore.ts';
import type { StreamedContent } from '../../../media/store/content.ts';
import { temporaryFolder, type BackupStore } from './backup-store.ts';
import { systemRandom } from '../../../platform/random.ts';

export interface FolderOptions {
  readonly signal?: AbortSignal;
  /** The space that writes must leave free. */
  readonly reservedBytes?: number;
}

const chunkBytes = 256 * 1024;

/** A call to a network disk that hangs blocks one of Node's four I/O threads. The event log and logins need the others. */
const oneThread = new Semaphore(1);

/** Runs a call to the backup's disk. An abort ends the wait, although the call itself cannot be canceled. */
export function onBackupDisk<T>(call: () => Promise<T>, signal: AbortSignal | undefined): Promise<T> {
  return new Promise((resolve, reject) => {
    signal?.throwIfAborted();
    const abort = () => reject(signal!.reason);
    signal?.addEventListener('abort', abort);
    void oneThread
      .run(async () => (signal?.throwIfAborted(), call()))
      .then(resolve, reject)
      .finally(() => signal?.removeEventListener('abort', abort));
  });
}

export function openFolderStore(folder: string, { signal, reservedBytes = 0 }: FolderOptions): BackupStore {
  const run = <T>(call: () => Promise<T>) => onBackupDisk(call, signal);
  const cleanUp = (call: () => Promise<unknown>) => void oneThread.run(call).catch(() => undefined);
  const readFolder = async (name: string) => (await run(() => readdir(join(folder, name), { withFileTypes: true }).catch(ifMissing))) ?? [];

  async function openFile(path: string, flags: string): Promise<FileHandle> {
    const file = await open(path, flags, 0o600);
    // The caller has stopped waiting.
    if (signal?.aborted) await file.close();
    return file;
  }

  /** Never creates the parent of `folder`, which would hide that a disk is not mounted. */
  async function createFolder(path: string): Promise<void> {
    try {
      await mkdir(path, { mode: 0o700 });
      await syncPath(dirname(path));
    } catch (cause) {
      const { code } = cause as NodeJS.ErrnoException;
      if (code === 'EEXIST') return;
      if (code !== 'ENOENT' || path === folder) throw cause;
      await createFolder(dirname(path));
      await createFolder(path);
    }
  }

  async function fill(file: FileHandle, content: Buffer | StreamedContent): Promise<void> {
    if (Buffer.isBuffer(content)) return run(() => file.appendFile(content));
    const hash = createHash('sha256');
    for await (const chunk of content.read() as AsyncIterable<Buffer>) {
      hash.update(chunk);
      await run(() => file.appendFile(chunk));
    }
    if (hash.digest('hex') !== content.sha256) throw new Error('a file changed while it was being copied');
  }

  async function* readChunks(file: FileHandle): AsyncGenerator<Buffer> {
    try {
      const { size } = await run(() => file.stat());
      for (let left = size; left > 0;) {
        const { buffer, bytesRead } = await run(() => file.read({ buffer: Buffer.allocUnsafe(Math.min(left, chunkBytes)) }));
        if (bytesRead === 0) return;
        left -= bytesRead;
        yield buffer.subarray(0, bytesRead);
      }
    } catch (error) {
      if (!isBadDisk(error)) throw error;
    } finally {
      cleanUp(() => file.close());
    }
  }

  async function* list(start: string): AsyncGenerator<string> {
    const parent = start.slice(0, start.lastIndexOf('/') + 1);
    for (const entry of await readFolder(parent)) {
      const name = parent + entry.name;
      if (name.startsWith(start)) yield* entry.isDirectory() ? list(`${name}/`) : [name];
    }
  }

  return {
    async put(name, content) {
      const [path, draft] = [join(folder, name), join(folder, temporaryFolder, Buffer.from(systemRandom.bytes(8)).toString('hex'))];
      const bytes = Buffer.isBuffer(content) ? content.length : content.bytes;
      const file = await run(async () => {
        await createFolder(dirname(draft));
        if (reservedBytes > 0 && (await freeBytes(folder)) - bytes < reservedBytes)
          throw new Error('the disk is nearly full, and the data directory needs the rest');
        return openFile(draft, 'wx');
      });
      try {
        await fill(file, content);
        await run(async () => {
          await file.sync();
          await file.close();
          await createFolder(dirname(path));
          await rename(draft, path);
          await syncPath(dirname(path));
        });
      } catch (error) {
        cleanUp(() => file.close().finally(() => rm(draft, { force: true })));
        throw error;
      }
    },
    async open(name) {
      try {
        const file = await run(() => openFile(join(folder, name), 'r').catch(ifMissing));
        return file && readChunks(file);
      } catch (error) {
        if (!isBadDisk(error)) throw error;
        return Readable.from([]);
      }
    },
    list,
    async *listSizes(start) {
      for await (const name of list(start)) {
        const found = await run(() => stat(join(folder, name)).catch((error) => (isBadDisk(error) ? { size: 0 } : ifMissing(error))));
        if (found) yield [name, found.size];
      }
    },
    async *listFolders() {
      for (const entry of await readFolder('')) if (!entry.isFile()) yield entry.name;
    },
    delete: (name) =>
      run(async () => {
        await rm(join(folder, name), { force: true });
        // As in a bucket, a folder ends with its last file.
        let parent = dirname(join(folder, name));
        if (parent === folder) await removeIfEmpty(join(folder, temporaryFolder));
        while (parent.startsWith(folder) && (await removeIfEmpty(parent))) parent = dirname(parent);
        return true;
      }),
  };
}

const removeIfEmpty = (path: string): Promise<boolean> =>
  rmdir(path).then(
    () => true,
    () => false,
  );

const isBadDisk = (error: unknown): boolean => (error as NodeJS.ErrnoException).code === 'EIO';

function ifMissing(cause: NodeJS.ErrnoException): undefined {
  if (cause.code !== 'ENOENT') throw cause;
}

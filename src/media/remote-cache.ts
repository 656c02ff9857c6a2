import { hash } from 'node:crypto';
import { mkdir, readdir, readFile, rm, stat, utimes, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import type { StoreAddress } from '../config/addresses/media-store.ts';
import type { Clock } from '../platform/clock.ts';
import { freeBytes } from '../platform/disk/disk-space.ts';
import { parseRecord } from '../platform/json.ts';
import { Semaphore } from '../platform/semaphore.ts';
import type { Measurements } from './image.ts';
import { fileStoreAt, storedPath, toStoreError } from './store/file-store.ts';
import type { MediaKey, MediaStore } from './store/media-store.ts';

/** Trimming frees this share of the capacity. */
const headroom = 0.2;
/** A process measures the folder whenever it has added this share, which leaves headroom for other processes. */
const unmeasuredShareMax = 0.025;
const blockBytes = 4_096;
const accessResolutionMs = 60_000;

interface CachedFile {
  readonly path: string;
  readonly bytes: number;
  readonly usedAt: number;
  readonly storedAt: number;
}

/**
 * The cache is on the file system of `Storage.withFolder`, so that files can be moved into it. The log's namespace is secret, so other users of
 * the temporary directory cannot predict the name.
 */
export function remoteCacheFolder(address: StoreAddress, namespace: string): string {
  if ('folder' in address) return join(address.folder, 'remote');
  return join(tmpdir(), `starling-remote-media-${hash('sha256', `remote media ${namespace}`).slice(0, 16)}`);
}

/**
 * A least-recently-used cache of files from other servers. The folder is its only state, so gateways can share it, and it can be deleted at
 * any time. The methods throw `MediaStoreUnavailable`.
 */
export class RemoteMediaCache {
  readonly store: MediaStore;
  /** A larger file would displace nearly everything else. */
  readonly fileBytesMax: number;
  readonly #folder: string;
  readonly #bytesMax: number;
  readonly #clock: Clock;
  readonly #writing = new Semaphore(1);
  #bytesUntilTrim = 0;

  constructor(folder: string, bytesMax: number, clock: Clock) {
    this.store = fileStoreAt(folder);
    this.fileBytesMax = bytesMax / 2;
    this.#folder = folder;
    this.#bytesMax = bytesMax;
    this.#clock = clock;
  }

  /** Returns whether the file is cached, and marks it as used. */
  touch(key: MediaKey): Promise<boolean> {
    return this.#touch(storedPath(this.#folder, key));
  }

  async #touch(path: string): Promise<boolean> {
    const now = this.#clock.now();
    const found = await stat(path).catch(ignoreMissing);
    // Many file systems do not maintain access times themselves.
    if (found && now - found.atimeMs > accessResolutionMs) await utimes(path, now / 1_000, found.mtime).catch(ignoreMissing);
    return found !== undefined;
  }

  /** Moves the file at `path` into the cache. */
  add(key: MediaKey, path: string, bytes: number): Promise<void> {
    return this.#writing.run(async () => {
      await this.#makeRoom(bytes);
      await this.store.put(key, path);
    });
  }

  /** Each download has a small file with its measurements, which is evicted like any other. The result is empty if it is missing. */
  async readMeasurements(name: string): Promise<Measurements> {
    const path = this.#measurementsPath(name);
    return ((await this.#touch(path)) && parseRecord((await readFile(path, 'utf8').catch(ignoreMissing)) ?? '')) || {};
  }

  /** Keeps the earlier measurements that these do not replace. */
  addMeasurements(name: string, measured: Measurements): Promise<void> {
    return this.#writing.run(async () => {
      const [path, merged] = [this.#measurementsPath(name), { ...(await this.readMeasurements(name)), ...measured }];
      await this.#makeRoom(blockBytes);
      await mkdir(dirname(path), { mode: 0o700, recursive: true }).catch(ignoreMissing);
      await writeFile(path, JSON.stringify(merged), { mode: 0o600 }).catch(ignoreMissing);
    });
  }

  #measurementsPath(name: string): string {
    return `${storedPath(this.#folder, `${name}.original`)}.json`;
  }

  async #makeRoom(bytes: number): Promise<void> {
    await mkdir(this.#folder, { mode: 0o700, recursive: true }).catch(ignoreMissing);
    this.#bytesUntilTrim -= sizeOnDisk(bytes);
    if (this.#bytesUntilTrim < 0) await this.#trim(sizeOnDisk(bytes), 0);
  }

  /** Enforces the size limit, and removes all files that were stored before the given time. */
  trim(storedBefore: number): Promise<void> {
    return this.#writing.run(() => this.#trim(0, storedBefore));
  }

  async #trim(neededBytes: number, storedBefore: number): Promise<void> {
    const files = await this.#list();
    if (files.length === 0) return;
    let used = files.reduce((sum, { bytes }) => sum + bytes, 0);
    // The event log and uploads may need the same disk.
    const capacity = Math.min(this.#bytesMax, (used + (await freeBytes(this.#folder))) / 2);
    for (const { path, bytes, storedAt } of files.toSorted((a, b) => a.usedAt - b.usedAt)) {
      if (storedAt >= storedBefore && used + neededBytes <= capacity * (1 - headroom)) continue;
      await rm(path).catch(ignoreMissing);
      used -= bytes;
    }
    this.#bytesUntilTrim = capacity * unmeasuredShareMax;
  }

  async #list(): Promise<CachedFile[]> {
    const files: CachedFile[] = [];
    for (const name of (await readdir(this.#folder, { recursive: true }).catch(ignoreMissing)) ?? []) {
      const path = join(this.#folder, name);
      const found = await stat(path).catch(ignoreMissing);
      if (found?.isFile()) files.push({ path, bytes: sizeOnDisk(found.size), usedAt: found.atimeMs, storedAt: found.mtimeMs });
    }
    return files;
  }
}

const sizeOnDisk = (bytes: number): number => Math.ceil(bytes / blockBytes) * blockBytes;

function ignoreMissing(cause: NodeJS.ErrnoException): undefined {
  if (cause.code !== 'ENOENT') throw toStoreError(cause);
}

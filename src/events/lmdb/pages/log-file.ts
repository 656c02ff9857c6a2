import { closeSync, fdatasyncSync, openSync } from 'node:fs';
import { LogCorrupt, LogUnavailable } from '../../event-log.ts';
import { unlessDamaged } from '../damage.ts';
import { commitOfKey, isSound, numberBytes } from '../format.ts';
import { damagedHeader, readMetas, transactionAt } from './meta.ts';
import { PageCache } from './page-cache.ts';
import { damagedPage, pageHeaderBytes, readBytes, transactionOf, uint64At } from './page.ts';
import { Snapshot } from './snapshot.ts';

// LMDB trusts its memory-mapped file, so a damaged page, a truncated file or a bad sector would kill the process with a signal. LMDB is
// therefore used only for writing. Reads are plain file reads, and check each page on their way.
//
// They take no lock either, so a slow reader neither delays the writer nor keeps it from reusing pages. LMDB overwrites no page of its
// latest transaction, so a read is valid if no other transaction has been committed by the time it ends. Otherwise it is repeated.

/** A meta page can look damaged while it is being written. */
const headerAttemptsMax = 3;

export class LogFile {
  #fd: number | undefined;
  #snapshot: Snapshot | undefined;
  #synced: number | undefined;
  readonly #isWriter: boolean;
  readonly #cache = new PageCache();
  readonly #transaction = Buffer.alloc(8);

  /** The writer calls `forget` after each of its transactions, so its reads need not look for a newer one. */
  constructor(path: string, { isWriter = false } = {}) {
    this.#isWriter = isWriter;
    this.#fd = openSync(path, 'r');
  }

  get fd(): number {
    if (this.#fd === undefined) throw new LogUnavailable('the log is closed');
    return this.#fd;
  }

  /**
   * Runs `read`, possibly several times, on a snapshot that is at least as new as the last `refresh`.
   * @throws {LogCorrupt}
   */
  read<T>(read: (snapshot: Snapshot) => T): T {
    for (;;) {
      const snapshot = (this.#snapshot ??= readSnapshot(this.fd, this.#cache));
      const { reads } = snapshot;
      try {
        const result = read(snapshot);
        if (this.#isWriter || snapshot.reads === reads || this.#isLatest(snapshot)) return result;
      } catch (error) {
        if (this.#isLatest(snapshot)) throw error;
      }
      this.forget();
    }
  }

  refresh(): void {
    if (this.#snapshot && !this.#isLatest(this.#snapshot)) this.forget();
  }

  /** Makes the next reads look at the file again. */
  forget(): void {
    this.#snapshot = undefined;
  }

  /** Makes what was read durable. Another process's transaction is visible just before it is on disk. */
  sync(): void {
    const transaction = this.#snapshot?.meta.transaction;
    try {
      if (transaction !== this.#synced) fdatasyncSync(this.fd);
    } catch (error) {
      // A read-only file system has no writer.
      if (!['EROFS', 'EINVAL'].includes((error as NodeJS.ErrnoException).code ?? '')) throw error;
    }
    this.#synced = transaction;
  }

  close(): void {
    if (this.#fd !== undefined) closeSync(this.#fd);
    this.#fd = this.#snapshot = undefined;
  }

  #isLatest({ meta: { transaction, pageBytes } }: Snapshot): boolean {
    const at = ((transaction + 1) % 2) * pageBytes + transactionAt;
    return unlessDamaged(() => uint64At(readBytes(this.fd, at, 8, this.#transaction), 0) <= transaction) ?? false;
  }
}

/**
 * Returns the latest transaction.
 * @throws {LogCorrupt}
 */
export function readSnapshot(fd: number, cache?: PageCache): Snapshot {
  for (let failures = 0, failed: number | undefined; ;) {
    try {
      const [newest, previous] = readMetas(fd);
      if (newest.transaction !== failed) [failures, failed] = [0, newest.transaction];
      const snapshot = new Snapshot(fd, newest, cache);
      void snapshot.tables;
      // One flipped bit can make the newer meta page look like the older one, but its list of tables still has the true transaction.
      const { pageBytes, lastPage, main } = previous;
      const hasRoot = main.depth > 0 && main.root <= Math.min(lastPage, 2 ** 32);
      const root = hasRoot && unlessDamaged(() => readBytes(fd, main.root * pageBytes, pageHeaderBytes));
      if (root && transactionOf(root) === newest.transaction + 1) throw damagedHeader();
      return snapshot;
    } catch (error) {
      if (!(error instanceof LogCorrupt) || (failures += 1) === headerAttemptsMax) throw error;
    }
  }
}

/**
 * Returns the number of the last commit, or 0.
 * @throws {LogCorrupt}
 */
export function lastCommitOf(snapshot: Snapshot): number {
  const { commits } = snapshot.tables;
  const place = snapshot.seek(commits, 'last');
  if (place === undefined) return 0;
  const key = place.page.key(place.index);
  const last = key.length === numberBytes ? commitOfKey(key) : 0;
  // There are fewer entries only if the log has a gap. The checksum then confirms the key.
  if (last === commits.entries || (last > commits.entries && last < 2 ** 32 && isSound(last, snapshot.value(place)))) return last;
  throw damagedPage(place.page.number);
}

import { constants } from 'node:os';
import { openAsClass, type RootDatabase } from 'lmdb';
import { systemClock } from '../../platform/clock.ts';
import { systemRandom } from '../../platform/random.ts';

// The last process to close a file destroys the mutexes in its lock table. A process that opens the file at that moment waits for it, takes
// the table to be in use, and fails with EINVAL at its first transaction. LMDB repairs the table only once nobody has it open.

/** EINVAL has lasting causes too, such as a process with the same pid in another container. */
const retryingMsMax = 3_000;

/** What `openAsClass` returns. Its declared type lacks the constructor. */
interface RootClass {
  new (name: null, options: object): RootDatabase;
  readonly prototype: RootDatabase;
}

/**
 * Opens an LMDB file for writing, synchronously. No other process may be writing it, which the lock of the data directory ensures.
 *
 * Readers must not use LMDB either. When lmdb 3.5 opens a file, it copies the id of the latest transaction to the shared lock table. If
 * another process commits in between, the table goes back in time, and the next commit overwrites that one (ITS#9496).
 */
export function openEnvironment(path: string): RootDatabase {
  // Without `overlappingSync: false` a write resolves when it is visible, which is before it is on disk.
  const options = { path, noSubdir: true, overlappingSync: false, eventTurnBatching: false, maxDbs: 4, isRoot: true };
  const deadline = systemClock.monotonicMs() + retryingMsMax;
  for (let pauseMsMax = 4; ; pauseMsMax *= 2) {
    // If the first transaction of `open` fails, the file stays open and nothing can close it. The class can, even without an instance.
    const Root = openAsClass({ ...options }) as unknown as RootClass;
    try {
      return new Root(null, options);
    } catch (error) {
      void Root.prototype.close.call({ isRoot: true });
      if ((error as { code?: unknown }).code !== constants.errno.EINVAL || systemClock.monotonicMs() + pauseMsMax > deadline) throw error;
    }
    // Processes that retry in step would keep the destroyed table open for each other.
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, systemRandom.float() * pauseMsMax);
  }
}

/** Returns the path of the lock table, through which the processes that use a file share its readers and its latest transaction. */
export function lockFileOf(path: string): string {
  return `${path}-lock`;
}

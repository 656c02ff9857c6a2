import { closeSync, existsSync, openSync, statSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { ABORT, type RootDatabase } from 'lmdb';
import { createPrivateFile } from '../../platform/disk/private-file.ts';
import { LogUnavailable } from '../event-log.ts';
import { isBlankLmdbFile } from './check-file.ts';
import { lockFileOf, openEnvironment } from './environment.ts';
import { assertFreeSpace } from './failures.ts';

// When lmdb 3.5 opens a file, even for reading, it copies the id of the latest transaction from the file to the shared lock table. If
// another process commits in between, the table goes back in time, and the next commit overwrites that one. LMDB itself has fixed this
// as ITS#9496. The same happens if the file is replaced after it was opened, and before its lock table is.
//
// A mutex therefore keeps readers from opening the log while the writer changes it. It is the write lock of a second, empty LMDB file,
// because the kernel releases that lock when its holder dies, and Node has no file locks of its own. Only readers of
// version 0.5.0 need it, because later ones do not use LMDB.

export interface CommitMutex {
  /** Runs `work` while no other process opens the log. Calls may overlap. Blocks the thread while a process is opening it. */
  hold<T>(work: () => Promise<T>): Promise<T>;
  /** Work that is in progress keeps the mutex until it ends. */
  close(): Promise<void>;
}

interface OpenMutex {
  readonly env: RootDatabase;
  users: number;
  holders: number;
  unlock(): void;
}

/** A process must open each mutex only once, because closing any descriptor of a file releases the process's locks on it. */
const openByFile = new Map<string, OpenMutex>();

const mutexFileOf = (directory: string) => join(directory, 'mutex.mdb');

/** Opens the mutex for the log's writer. It is created if it is missing or damaged. */
export async function openCommitMutex(directory: string): Promise<CommitMutex> {
  const path = mutexFileOf(directory);
  if (!isBlankLmdbFile(path) || !existsSync(lockFileOf(path))) await assertFreeSpace(directory, 0);
  const mutex = openByFile.get(identityOf(path)) ?? openOrCreate(path);
  const identity = identityOf(path);
  openByFile.set(identity, mutex);
  mutex.users += 1;
  let isClosed = false;

  async function release(): Promise<void> {
    mutex.users -= 1;
    if (mutex.users > 0) return;
    openByFile.delete(identity);
    await mutex.env.close();
  }

  return {
    async hold(work) {
      if (isClosed) throw new LogUnavailable('the log is closed');
      if (mutex.holders === 0) mutex.unlock = lock(mutex.env);
      mutex.holders += 1;
      mutex.users += 1;
      try {
        return await work();
      } finally {
        mutex.holders -= 1;
        if (mutex.holders === 0) mutex.unlock();
        await release();
      }
    },
    async close() {
      if (isClosed) return;
      isClosed = true;
      await release();
    },
  };
}

function openOrCreate(path: string): OpenMutex {
  for (const file of [path, lockFileOf(path)]) {
    createPrivateFile(file);
    // LMDB would crash on a file that it cannot write.
    closeSync(openSync(file, 'r+'));
  }
  if (!isBlankLmdbFile(path)) truncateSync(path);
  return { env: openEnvironment(path), users: 0, holders: 0, unlock: () => {} };
}

/** Begins a write transaction, and returns the function that ends it. Unlike a promise, this thenable ends it synchronously. */
function lock(env: RootDatabase): () => void {
  let end!: (result: unknown) => void;
  // oxlint-disable-next-line unicorn/no-thenable
  env.transactionSync(() => ({ then: (finish: typeof end) => void (end = finish) }));
  return () => end(ABORT);
}

function identityOf(path: string): string {
  const stats = statSync(path, { bigint: true, throwIfNoEntry: false });
  return `${stats?.dev} ${stats?.ino}`;
}

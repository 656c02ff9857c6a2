import { statSync, unwatchFile, watchFile } from 'node:fs';
import { LogUnavailable } from '../../event-log.ts';
import type { LogId } from '../../ids.ts';
import { lockFileOf } from '../environment.ts';
import type { StoredCommits } from '../journal/frames.ts';
import { createReadOnlyStore } from '../journal/recovery.ts';
import { openForReading, type LmdbStore, type LmdbStoreOptions } from '../store.ts';
import { delegateTo } from './delegate.ts';

/** How often a reader that is idle or catching up checks whether it keeps a deleted file open. */
const watchIntervalMs = 250;

/** Opens a log that another process may be writing, and reopens it whenever that process replaces its files (see `files.ts`). */
export function followEditions(options: LmdbStoreOptions, readJournal: (id: LogId) => readonly StoredCommits[]): LmdbStore {
  const { path } = options;
  const lockPath = lockFileOf(path);
  const readInodes = () => ({ data: inodeOf(path), lock: inodeOf(lockPath) });
  /** The files as they were just before they were opened. */
  let inodes = readInodes();
  let store: LmdbStore | undefined;
  let logId: LogId | undefined;
  let isClosed = false;

  function isReplaced(): boolean {
    const { data, lock } = readInodes();
    // The lock table is missing in the middle of a switch. Nothing is appended then, so the open edition is still complete.
    if (store !== undefined && data !== undefined && lock === undefined) return false;
    return data !== inodes.data || lock !== inodes.lock;
  }

  function open(): LmdbStore {
    inodes = readInodes();
    if (isClosed) throw new LogUnavailable('the log is closed');
    if (inodes.data === undefined) throw new LogUnavailable(`${path} was deleted while it was being read`);
    const table = openForReading(options);
    try {
      if (table.id !== (logId ??= table.id)) throw new LogUnavailable(`${path} was replaced by another log while it was being read`);
      return createReadOnlyStore(table, () => readJournal(table.id));
    } catch (error) {
      void table.close();
      throw error;
    }
  }

  async function release(): Promise<void> {
    const former = store;
    store = undefined;
    await former?.close();
  }

  /** Repeats a read if the files were replaced before it ended, because it may have combined parts of two editions. */
  function readConsistently<T>(read: (from: LmdbStore) => T): T {
    for (;;) {
      try {
        const result = read((store ??= open()));
        if (!isReplaced()) return result;
      } catch (error) {
        if (!isReplaced()) throw error;
      }
      void release();
    }
  }

  function onChange(): void {
    try {
      if (isReplaced()) void release();
    } catch {
      // The next read reports why the files cannot be accessed.
    }
  }

  const delegate = delegateTo(() => store ?? readConsistently((opened) => opened));
  for (const file of [path, lockPath]) watchFile(file, { persistent: false, interval: watchIntervalMs }, onChange);
  return {
    ...delegate,
    last: () => readConsistently((from) => from.last()),
    backup: async (to, copy) => readConsistently((opened) => opened).backup(to, copy),
    close() {
      isClosed = true;
      for (const file of [path, lockPath]) unwatchFile(file, onChange);
      return release();
    },
  };
}

function inodeOf(path: string): bigint | undefined {
  return statSync(path, { bigint: true, throwIfNoEntry: false })?.ino;
}

import { statSync, unwatchFile, watchFile } from 'node:fs';
import { LogUnavailable } from '../../event-log.ts';
import type { LogId } from '../../ids.ts';
import type { StoredCommits } from '../journal/frames.ts';
import { createReadOnlyStore } from '../journal/recovery.ts';
import { openForReading } from '../reader.ts';
import type { LmdbStore, LmdbStoreOptions } from '../store.ts';
import { delegateTo } from './delegate.ts';

/** How often a reader that is idle or catching up checks whether it keeps a deleted file open. */
const watchIntervalMs = 250;

/** Opens a log that another process may be writing, and reopens it whenever that process replaces its file (see `files.ts`). */
export function followEditions(options: LmdbStoreOptions, readJournal: (id: LogId) => readonly StoredCommits[]): LmdbStore {
  const { path } = options;
  /** The file as it was just before it was opened. */
  let inode: bigint | undefined = statSync(path, { bigint: true }).ino;
  let store: LmdbStore | undefined;
  let logId: LogId | undefined;
  let isClosed = false;

  const isReplaced = () => inodeOf(path) !== inode;

  function open(): LmdbStore {
    inode = inodeOf(path);
    if (isClosed) throw new LogUnavailable('the log is closed');
    if (inode === undefined) throw new LogUnavailable(`${path} was deleted while it was being read`);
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

  /** Repeats a read if the file was replaced before it ended, because it may have combined parts of two editions. */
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
      // The next read reports why the file cannot be accessed.
    }
  }

  const delegate = delegateTo(() => store ?? readConsistently((opened) => opened));
  watchFile(path, { persistent: false, interval: watchIntervalMs }, onChange);
  return {
    ...delegate,
    last: () => readConsistently((from) => from.last()),
    close() {
      isClosed = true;
      unwatchFile(path, onChange);
      return release();
    },
  };
}

function inodeOf(path: string): bigint | undefined {
  return statSync(path, { bigint: true, throwIfNoEntry: false })?.ino;
}

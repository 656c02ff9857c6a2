import { rm, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import type { StreamHead } from '../../event-log.ts';
import type { StreamName } from '../../ids.ts';
import type { LogDescriptor } from '../../log-descriptor.ts';
import { lockFileOf, openEnvironment } from '../environment.ts';
import { assertFreeSpace, toWriteError } from '../failures.ts';
import { commitKey, encodeHead } from '../format.ts';
import type { IndexCheckpoint } from '../index-checkpoint.ts';
import { bufferedHeadsMax } from '../stream-heads.ts';
import { openTables } from '../tables.ts';

/** Each transaction is synced, and a large sync would delay the appends to a log on the same disk. */
const transactionBytesMax = 1024 * 1024;
const headEntryBytes = Math.ceil(transactionBytesMax / bufferedHeadsMax);

/** Buffers writes to a new log file. A method returns a promise if the caller must wait for the disk. */
export interface CopyTarget {
  putCommit(commit: number, stored: Uint8Array): Promise<void> | undefined;
  putHead(stream: StreamName, head: StreamHead): Promise<void> | undefined;
  finish(descriptor: LogDescriptor, checkpoint: IndexCheckpoint): Promise<void>;
  close(): Promise<void>;
}

/** `path` must not exist. */
export async function createCopyTarget(path: string): Promise<CopyTarget> {
  const directory = dirname(path);
  const fail = async (error: unknown) => Promise.reject(await toWriteError(error, { directory, nothingWritten: () => true }));
  await assertFreeSpace(directory, 0).catch(fail);
  await writeFile(path, '', { flag: 'wx', mode: 0o600 });
  const tables = openTables(openEnvironment(path));
  let puts: (() => unknown)[] = [];
  let bytes = 0;
  // Buffers that wait for their transaction would live long enough to need a full garbage collection.
  const waiting = Buffer.allocUnsafeSlow(transactionBytesMax);

  async function flush(): Promise<void> {
    await assertFreeSpace(directory, bytes).catch(fail);
    await tables.env.batch(() => puts.forEach((put) => put())).catch(fail);
    [puts, bytes] = [[], 0];
  }

  function add(size: number, put: () => unknown): Promise<void> | undefined {
    puts.push(put);
    bytes += size;
    return bytes < transactionBytesMax ? undefined : flush();
  }

  return {
    putCommit(commit, stored) {
      const [start, end] = [bytes, bytes + stored.length];
      const last = end > waiting.length ? stored : undefined;
      if (last === undefined) waiting.set(stored, start);
      return add(stored.length, () => tables.commits.put(commitKey(commit), last ?? waiting.subarray(start, end)));
    },
    putHead: (stream, head) => add(headEntryBytes, () => tables.heads.put(stream, encodeHead(head))),
    finish(descriptor, checkpoint) {
      puts.push(() => (tables.putCheckpoint(checkpoint), tables.putDescriptor(descriptor)));
      return flush();
    },
    async close() {
      await tables.env.close();
      await rm(lockFileOf(path), { force: true });
    },
  };
}

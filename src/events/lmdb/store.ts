import { chmod, open as openFile } from 'node:fs/promises';
import type { Database, RootDatabase } from 'lmdb';
import type { StreamHead } from '../event-log.ts';
import type { LogId, StreamName } from '../ids.ts';
import type { EventTypes } from '../event-types.ts';
import type { Logger } from '../../platform/logger.ts';
import { createInFlight } from '../../platform/in-flight.ts';
import { createPrivateFile } from '../../platform/disk/private-file.ts';
import { syncPath } from '../../platform/disk/sync-path.ts';
import { assertFreeSpace, toOpenError, toWriteError } from './failures.ts';
import { assertLmdbFile } from './check-file.ts';
import { parseDescriptor, serializeDescriptor, type LogDescriptor } from '../log-descriptor.ts';
import { betweenCommits, openCommitMutex, type CommitMutex } from './commit-mutex.ts';
import { lockFileOf, openEnvironment } from './environment.ts';
import { commitKey, commitOfKey, encodeHead, type EncodedCommit } from './format.ts';
import {
  parseIndexCheckpoint,
  indexCheckpointAfter,
  legacyIndexedValue,
  assertReadable,
  type IndexCheckpoint,
} from './index-checkpoint.ts';

/** Byte-level storage for the commits of the embedded log. */
export interface CommitStore {
  readonly eventTypes: EventTypes;
  readonly id: LogId;
  readonly namespace: string;
  /** Used in error messages. */
  readonly path: string;
  /** Returns the number of the last commit on disk, even if another process has just written it, or 0 if there is none. */
  last(): number;
  /** The returned bytes are valid only until the next call, so decode them immediately. */
  commit(number: number): Uint8Array | undefined;
  head(stream: StreamName): Uint8Array | undefined;
  /** Returns the number of the last commit that the stored head index covers. */
  indexed(): number;
  /**
   * Writes atomically, and resolves once the commits are on disk. Heads are only an index, and may be written later.
   * Returns false without writing if the first commit number already exists.
   * @throws {LogUnavailable} if nothing was written.
   * @throws {AppendOutcomeUnknown}
   */
  write(commits: readonly EncodedCommit[], heads: HeadSlice | undefined): Promise<boolean>;
  close(): Promise<void>;
}

export interface LmdbStoreOptions {
  readonly eventTypes: EventTypes;
  /** The log's directory, which contains `path`. */
  readonly directory: string;
  readonly path: string;
  readonly logger: Logger;
  /** Returns the descriptor for a new file. */
  readonly describeNew: () => LogDescriptor;
}

export interface LmdbStore extends CommitStore {
  /** The descriptor at the time the file was opened. */
  readonly descriptor: LogDescriptor;
  /** Resolves once the descriptor is synced to disk. */
  writeDescriptor(descriptor: LogDescriptor): Promise<void>;
  /** Writes a consistent, synced copy of the file that only its owner can read. `path` must not exist. */
  backup(path: string, copy?: (path: string) => Promise<void>): Promise<void>;
}

/**
 * Opens the file of an embedded log for writing, and creates it if it is missing.
 * @throws {LogUnavailable} with a suggested fix.
 * @throws {LogCorrupt}
 */
export async function openLmdbStore(options: LmdbStoreOptions): Promise<LmdbStore> {
  const { directory, path } = options;
  let env: RootDatabase | undefined;
  let mutex: CommitMutex | undefined;
  try {
    createPrivateFile(path, directory);
    await assertLmdbFile(path, false);
    createPrivateFile(lockFileOf(path), directory);
    // Check that the lock table is writable, because LMDB would crash otherwise.
    await (await openFile(lockFileOf(path), 'r+')).close();
    mutex = await openCommitMutex(directory);
    const tables = await mutex.hold(async () => {
      const opened = openTables((env = openEnvironment(path, false)));
      if (opened.aboutTable?.get('log') === undefined) await putDescriptor(opened, options.describeNew(), directory);
      return opened;
    });
    return withMutex(createStore(tables, options), mutex);
  } catch (error) {
    await env?.close();
    await mutex?.close();
    throw await toOpenError(error, directory);
  }
}

function withMutex(store: LmdbStore, mutex: CommitMutex): LmdbStore {
  return {
    ...store,
    write: (group, slice) => mutex.hold(() => store.write(group, slice)),
    writeDescriptor: (descriptor) => mutex.hold(() => store.writeDescriptor(descriptor)),
    close: () => store.close().finally(mutex.close),
  };
}

/** Opens a file synchronously. It must be known to be an intact LMDB file (see `assertLmdbFile`). */
export function openForReading(options: LmdbStoreOptions): LmdbStore {
  try {
    // LMDB would create a missing lock table for the current user.
    createPrivateFile(lockFileOf(options.path));
  } catch {
    // A reader of a read-only directory needs none.
  }
  const env = openEnvironment(options.path, true, (open) => betweenCommits(options.directory, open));
  try {
    return createStore(openTables(env), options);
  } catch (error) {
    void env.close();
    throw error;
  }
}

type Tables = ReturnType<typeof openTables>;

function openTables(env: RootDatabase) {
  // Despite its type, this returns undefined if the table is missing from a read-only file.
  const aboutTable = env.openDB<unknown, string>('about', { encoding: 'json' }) as Database<unknown, string> | undefined;
  const commits = env.openDB<Uint8Array, Uint8Array>('commits', { encoding: 'binary', keyEncoding: 'binary' });
  const heads = env.openDB<Uint8Array, StreamName>('heads', { encoding: 'binary' });
  return { env, aboutTable, commits, heads };
}

async function putDescriptor({ aboutTable }: Tables, descriptor: LogDescriptor, directory: string): Promise<void> {
  await aboutTable?.put('log', serializeDescriptor(descriptor));
  await syncPath(directory);
}

function createStore(tables: Tables, { directory, path, logger, eventTypes }: LmdbStoreOptions): LmdbStore {
  const { env, aboutTable, commits, heads } = tables;
  const backups = createInFlight();
  const descriptor = parseDescriptor(aboutTable?.get('log'), path);

  /** Always reads the latest value, because another process may be writing. */
  const readCheckpoint = () => {
    env.resetReadTxn();
    return parseIndexCheckpoint(aboutTable?.get('index'), aboutTable?.get('indexed'));
  };
  assertReadable(readCheckpoint(), path, eventTypes);

  const last = () => {
    env.resetReadTxn();
    for (const key of commits.getKeys({ reverse: true, limit: 1 })) return commitOfKey(key);
    return 0;
  };

  let failing = false;

  const putAll = (group: readonly EncodedCommit[], slice: HeadSlice | undefined, checkpoint: IndexCheckpoint | undefined): void => {
    for (const { recorded, encoded } of group) void commits.put(commitKey(recorded.commit), encoded);
    for (const [stream, head] of slice?.heads ?? []) void heads.put(stream, encodeHead(head));
    if (checkpoint === undefined) return;
    void aboutTable?.put('index', checkpoint);
    void aboutTable?.put('indexed', legacyIndexedValue(checkpoint));
  };

  /** Writes one transaction. Returns false if the first commit number already exists. */
  const writeAll = (group: readonly EncodedCommit[], slice: HeadSlice | undefined): Promise<boolean> => {
    const first = group[0]?.recorded.commit;
    const before = readCheckpoint();
    const groupCommits = group.map(({ recorded }) => recorded);
    const checkpoint = indexCheckpointAfter(before, groupCommits, eventTypes, slice?.indexed);
    const puts = () => putAll(group, slice, checkpoint === before ? undefined : checkpoint);
    return first === undefined ? commits.batch(puts) : commits.ifNoExists(commitKey(first), puts);
  };

  return {
    id: descriptor.id,
    namespace: descriptor.namespace,
    eventTypes,
    descriptor,
    path,
    last,
    writeDescriptor: (changed) => putDescriptor(tables, changed, directory),
    commit(number) {
      // Return a view into the library's buffer, which may be longer than the value. A copy would cost as much as the lookup.
      const value = commits.getBinaryFast(commitKey(number));
      return value?.subarray(0, value.length);
    },
    head: (stream) => heads.get(stream),
    indexed: () => readCheckpoint().indexed,
    async write(group, slice) {
      const first = group[0]?.recorded.commit;
      try {
        await assertFreeSpace(directory, estimateBytes(group, slice));
        const written = await writeAll(group, slice);
        if (failing) logger.warn({ commit: first }, 'the event log is writable again');
        failing = false;
        return written;
      } catch (error) {
        const failure = await toWriteError(error, { directory, nothingWritten: () => first === undefined || last() === first - 1 });
        // Log once, not for each of the thousands of appends that fail while the disk is full.
        if (!failing) logger.error({ err: failure, commits: group.length }, 'cannot write to the event log');
        failing = true;
        throw failure;
      }
    },
    async backup(to, copy = (file) => backups.add(env.backup(file, true))) {
      await copy(to);
      await chmod(to, 0o600);
      await syncPath(to);
    },
    async close() {
      // A backup reads the memory map on another thread.
      if (backups.count > 0) await backups.drained();
      await env.close();
    },
  };
}

/** Estimates the space that a write takes in the file. */
function estimateBytes(group: readonly EncodedCommit[], slice: HeadSlice | undefined): number {
  const headBytes = 128;
  return group.reduce((sum, { bytes }) => sum + bytes, 0) + headBytes * (slice?.heads.length ?? 0);
}

export interface HeadSlice {
  readonly heads: readonly (readonly [StreamName, StreamHead])[];
  /** Set only in the final slice: once that is written, the index covers all commits up to this one. */
  readonly indexed: number | undefined;
}

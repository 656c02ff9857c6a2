import { open as openFile } from 'node:fs/promises';
import type { RootDatabase } from 'lmdb';
import { LogCorrupt, type StreamHead } from '../event-log.ts';
import type { LogId, StreamName } from '../ids.ts';
import type { EventTypes } from '../event-types.ts';
import type { Logger } from '../../platform/logger.ts';
import { createPrivateFile } from '../../platform/disk/private-file.ts';
import { syncPath } from '../../platform/disk/sync-path.ts';
import { assertFreeSpace, isFull, toOpenError, toWriteError } from './failures.ts';
import { assertNotTruncated, checkWritePath, isMissingOrEmpty } from './check-file.ts';
import type { LogDescriptor } from '../log-descriptor.ts';
import { unlessDamaged, withRemedy } from './damage.ts';
import { lockFileOf, openEnvironment } from './environment.ts';
import { commitKey, encodeHead, type EncodedCommit } from './format.ts';
import { indexCheckpointAfter } from './index-checkpoint.ts';
import { LogFile } from './pages/log-file.ts';
import { checkStructure, createReader, readDescriptor } from './reader.ts';
import { openTables, type WritableTables } from './tables.ts';

/** Byte-level storage for the commits of the embedded log. */
export interface CommitStore {
  readonly eventTypes: EventTypes;
  readonly id: LogId;
  readonly namespace: string;
  /** Used in error messages. */
  readonly path: string;
  /** Returns the number of the last commit on disk, even if another process has just written it, or 0 if there is none. */
  last(): number;
  /** The caller must check the checksum. */
  commit(number: number): Uint8Array | undefined;
  head(stream: StreamName): Uint8Array | undefined;
  /** Returns the number of the last commit that the stored head index covers. */
  indexed(): number;
  /**
   * Writes atomically, and resolves once the commits are on disk. Heads are only an index, and may be written later.
   * Returns false without writing if the first commit number already exists.
   * @throws {LogUnavailable} if nothing was written.
   * @throws {LogCorrupt} if damage prevented the write. Nothing was written.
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
}

/**
 * Opens the file of an embedded log for writing, and creates it if it is missing.
 * @throws {LogUnavailable} with a suggested fix.
 * @throws {LogCorrupt}
 */
export async function openLmdbStore(options: LmdbStoreOptions): Promise<LmdbStore> {
  const { directory, path } = options;
  let env: RootDatabase | undefined;
  let file: LogFile | undefined;
  try {
    createPrivateFile(path, directory);
    file = new LogFile(path, { isWriter: true });
    const stored = inspectFile(file, path);
    createPrivateFile(lockFileOf(path), directory);
    // Check that the files are writable, because LMDB would crash otherwise.
    for (const each of [path, lockFileOf(path)]) await (await openFile(each, 'r+')).close();
    env = openEnvironment(path);
    const tables = openTables(env);
    // The descriptor of an older version gets its checksum here, unless the disk is full.
    if (stored === undefined || !(stored.hasChecksum || (await isFull(directory)))) {
      await tables.putDescriptor(stored?.descriptor ?? options.describeNew());
      await syncPath(directory);
    }
    return createStore(tables, file, options);
  } catch (error) {
    file?.close();
    await env?.close();
    throw await toOpenError(error, directory);
  }
}

/** Checks a file before LMDB opens it. Returns undefined if it is new. */
function inspectFile(file: LogFile, path: string) {
  if (isMissingOrEmpty(path)) return undefined;
  checkStructure(path);
  const isNew = file.read(({ tables }) => tables.about.depth === 0 && tables.commits.depth === 0);
  return isNew ? undefined : withRemedy(path, () => file.read((snapshot) => readDescriptor(snapshot, path)));
}

function createStore(tables: WritableTables, file: LogFile, options: LmdbStoreOptions): LmdbStore {
  const { directory, path, logger, eventTypes } = options;
  const { env, commits, heads } = tables;
  const reader = createReader(file, options);
  const { last } = reader;
  /** The heads that belong into damaged pages. They stay in memory, and the next start finds them by reindexing. */
  const unwritable = new Map<StreamName, Buffer>();
  const readFreePages = () => file.read((snapshot) => ({ transaction: snapshot.meta.transaction, hash: checkWritePath(snapshot) }));
  let free = unlessDamaged(readFreePages);
  let failing = false;

  function afterTransaction(): void {
    file.forget();
    free = unlessDamaged(readFreePages);
  }

  /** Checks the pages that LMDB is about to read, as they are now. */
  function checkPages(slice: HeadSlice | undefined): void {
    file.forget();
    withRemedy(path, () => {
      assertNotTruncated(file.fd);
      const now = readFreePages();
      // A wrong number in this list looks like any other, and would make LMDB overwrite a page that is in use.
      if (now.transaction === free?.transaction && now.hash !== free.hash) throw new LogCorrupt('the list of free pages is damaged');
    });
    for (const [stream, head] of slice?.heads ?? []) {
      const isIntact = unlessDamaged(() => file.read((snapshot) => (snapshot.seek(snapshot.tables.heads, Buffer.from(stream)), true)));
      if (!isIntact || unwritable.has(stream)) unwritable.set(stream, encodeHead(head));
    }
  }

  /** Writes one transaction. Returns false if the first commit number already exists. */
  function writeAll(group: readonly EncodedCommit[], slice: HeadSlice | undefined): Promise<boolean> {
    checkPages(slice);
    const first = group[0]?.recorded.commit;
    const before = reader.checkpoint();
    const groupCommits = group.map(({ recorded }) => recorded);
    const checkpoint = indexCheckpointAfter(before, groupCommits, eventTypes, unwritable.size > 0 ? undefined : slice?.indexed);
    const puts = () => {
      for (const { recorded, encoded } of group) void commits.put(commitKey(recorded.commit), encoded);
      for (const [stream, head] of slice?.heads ?? []) if (!unwritable.has(stream)) void heads.put(stream, encodeHead(head));
      if (checkpoint !== before) tables.putCheckpoint(checkpoint);
    };
    return (first === undefined ? commits.batch(puts) : commits.ifNoExists(commitKey(first), puts)).finally(afterTransaction);
  }

  return {
    ...reader,
    head: (stream) => unwritable.get(stream) ?? reader.head(stream),
    async writeDescriptor(changed) {
      checkPages(undefined);
      await tables.putDescriptor(changed).finally(afterTransaction);
      await syncPath(directory);
    },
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
    close: () => env.close().finally(reader.close),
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

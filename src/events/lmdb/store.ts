import { chmod, open as openFile } from 'node:fs/promises';
import { open } from 'lmdb';
import type { Database, RootDatabase } from 'lmdb';
import type { StreamHead } from '../event-log.ts';
import type { LogId, StreamName } from '../ids.ts';
import type { EventTypes } from '../event-types.ts';
import type { Logger } from '../../platform/logger.ts';
import { syncPath } from '../../platform/disk/sync-path.ts';
import { assertRoom, openFailure, writeFailure } from './failures.ts';
import { assertLmdbFile } from './check-file.ts';
import { parseAbout, storedAbout } from '../log-about.ts';
import type { LogAbout } from '../log-about.ts';
import { commitKey, commitOfKey, encodeHead } from './format.ts';
import type { EncodedCommit } from './format.ts';
import { reachOf, reachAfter, indexedForOlder, assertReadable } from './index-reach.ts';
import type { IndexReach } from './index-reach.ts';

/** Where the embedded log keeps its commits: bytes in, bytes out. */
export interface CommitStore {
  readonly eventTypes: EventTypes;
  readonly id: LogId;
  readonly namespace: string;
  /** For messages. */
  readonly path: string;
  /** Number of the last commit on disk, also when another process has just written it. 0 for none. */
  last(): number;
  /** Valid until the next call: decode it at once. */
  commit(number: number): Uint8Array | undefined;
  head(stream: StreamName): Uint8Array | undefined;
  /** The heads of all commits up to this one are stored. */
  indexed(): number;
  /**
   * Writes all of it or nothing. When it resolves, the commits are on disk. Heads are only an index and may follow later.
   * Returns false, and writes nothing, when the first number is taken already.
   * @throws {LogUnavailable} when nothing was written. @throws {AppendOutcomeUnknown}
   */
  write(commits: readonly EncodedCommit[], heads: HeadSlice | undefined): Promise<boolean>;
  close(): Promise<void>;
}

export interface LmdbStoreOptions {
  readonly eventTypes: EventTypes;
  /** Where `path` stands. */
  readonly directory: string;
  readonly path: string;
  /** Neither makes the file nor writes to it. */
  readonly readOnly: boolean;
  readonly logger: Logger;
  /** Called for a new file. */
  readonly aboutNew: () => LogAbout;
}

export interface LmdbStore extends CommitStore {
  /** As it was when the file was opened. */
  readonly about: LogAbout;
  /** Synced when it resolves. */
  writeAbout(about: LogAbout): Promise<void>;
  /** A copy of the file as of one moment, synced, readable by its owner alone. `path` must not exist. */
  backup(path: string, copy?: (path: string) => Promise<void>): Promise<void>;
}

/** The file of an embedded log. Nothing else knows that it is LMDB. @throws {LogUnavailable} with the cure. @throws {LogCorrupt} */
export async function openLmdbStore(options: LmdbStoreOptions): Promise<LmdbStore> {
  const { directory, path, readOnly } = options;
  let env: RootDatabase | undefined;
  try {
    await assertLmdbFile(path, readOnly);
    // Opened once to see that it can be written: LMDB would crash over a lock table that it may not write.
    if (!readOnly) await (await openFile(`${path}-lock`, 'a', 0o600)).close();
    // Without `overlappingSync: false` a write resolves when it is visible, which is before it is on disk.
    env = open({ path, noSubdir: true, readOnly, overlappingSync: false, eventTurnBatching: false, maxDbs: 4 });
    return await openTables(env, options);
  } catch (error) {
    await env?.close();
    throw await openFailure(error, directory);
  }
}

async function openTables(
  env: RootDatabase,
  { directory, path, readOnly, logger, aboutNew, eventTypes }: LmdbStoreOptions,
): Promise<LmdbStore> {
  // Undefined when it is missing in a file that is opened to read only, though the type says otherwise.
  const abouts = env.openDB<unknown, string>('about', { encoding: 'json' }) as Database<unknown, string> | undefined;
  const commits = env.openDB<Uint8Array, Uint8Array>('commits', { encoding: 'binary', keyEncoding: 'binary' });
  const heads = env.openDB<Uint8Array, StreamName>('heads', { encoding: 'binary' });

  const writeAbout = async (about: LogAbout) => {
    await abouts?.put('log', storedAbout(about));
    await syncPath(directory);
  };
  if (!readOnly && abouts?.get('log') === undefined) await writeAbout(aboutNew());
  const about = parseAbout(abouts?.get('log'), path);

  /** Another process may write it. */
  const readReach = () => {
    env.resetReadTxn();
    return reachOf(abouts?.get('index'), abouts?.get('indexed'));
  };
  assertReadable(readReach(), path, eventTypes);

  const last = () => {
    env.resetReadTxn();
    for (const key of commits.getKeys({ reverse: true, limit: 1 })) return commitOfKey(key);
    return 0;
  };

  let failing = false;

  const putAll = (group: readonly EncodedCommit[], slice: HeadSlice | undefined, reach: IndexReach | undefined): void => {
    for (const { recorded, encoded } of group) void commits.put(commitKey(recorded.commit), encoded);
    for (const [stream, head] of slice?.heads ?? []) void heads.put(stream, encodeHead(head));
    if (reach === undefined) return;
    void abouts?.put('index', reach);
    void abouts?.put('indexed', indexedForOlder(reach));
  };

  /** One transaction. False when the first number is taken. */
  const writeAll = (group: readonly EncodedCommit[], slice: HeadSlice | undefined): Promise<boolean> => {
    const first = group[0]?.recorded.commit;
    const before = readReach();
    const commitsOfGroup = group.map(({ recorded }) => recorded);
    const reach = reachAfter(before, commitsOfGroup, eventTypes, slice?.indexed);
    const puts = () => putAll(group, slice, reach === before ? undefined : reach);
    return first === undefined ? commits.batch(puts) : commits.ifNoExists(commitKey(first), puts);
  };

  return {
    id: about.id,
    namespace: about.namespace,
    eventTypes,
    about,
    path,
    last,
    writeAbout,
    commit(number) {
      // A view into the library's own buffer, which may be longer than the value: a copy would cost as much as the look-up.
      const value = commits.getBinaryFast(commitKey(number));
      return value?.subarray(0, value.length);
    },
    head: (stream) => heads.get(stream),
    indexed: () => readReach().indexed,
    async write(group, slice) {
      const first = group[0]?.recorded.commit;
      try {
        await assertRoom(directory, bytesOf(group, slice));
        const written = await writeAll(group, slice);
        if (failing) logger.warn({ commit: first }, 'the event log writes again');
        failing = false;
        return written;
      } catch (error) {
        const failure = await writeFailure(error, { directory, nothingWritten: () => first === undefined || last() === first - 1 });
        // Once, and not for each of the thousands of appends that fail while a disk is full.
        if (!failing) logger.error({ err: failure, commits: group.length }, 'the event log cannot write');
        failing = true;
        throw failure;
      }
    },
    async backup(to, copy = (file) => env.backup(file, true)) {
      await copy(to);
      await chmod(to, 0o600);
      await syncPath(to);
    },
    close: () => env.close(),
  };
}

/** About the room that they take in the file. */
function bytesOf(group: readonly EncodedCommit[], slice: HeadSlice | undefined): number {
  const headBytes = 128;
  return group.reduce((sum, { bytes }) => sum + bytes, 0) + headBytes * (slice?.heads.length ?? 0);
}

export interface HeadSlice {
  readonly heads: readonly (readonly [StreamName, StreamHead])[];
  /** In the last slice: the heads of all commits up to this one are then on disk. */
  readonly indexed: number | undefined;
}

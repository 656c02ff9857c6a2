import { chmod, open as openFile } from 'node:fs/promises';
import { crc32 } from 'node:zlib';
import { open } from 'lmdb';
import type { Database, RootDatabase } from 'lmdb';
import type { SizedCommit } from '../commit-feed.ts';
import type { RecordedCommit, StreamHead } from '../event-log.ts';
import type { LogId, StreamName } from '../ids.ts';
import type { EventTypes } from '../event-types.ts';
import type { Logger } from '../../platform/logger.ts';
import { syncPath } from '../../platform/disk/sync-path.ts';
import { assertRoom, openFailure, writeFailure } from './failures.ts';
import { assertLmdbFile } from './check-file.ts';
import { parseAbout, storedAbout } from '../log-about.ts';
import type { LogAbout } from '../log-about.ts';
import { decodeCommit, encodeCommit, generationOf, newestGeneration } from '../codec.ts';
import { LogCorrupt, LogUnavailable, headAfter } from '../event-log.ts';

/** A commit that has its number, ready to be written. */
export interface EncodedCommit extends SizedCommit {
  /** As `encodeStored` makes it. */
  readonly encoded: Buffer;
  /** Where its stream ends after it. */
  readonly head: StreamHead;
}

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

// How the embedded log stands on disk: three tables of LMDB. Numbers are big-endian, so that they sort; they have 6 bytes unless it says otherwise.
//   commits:  number of the commit → CRC-32 (4) of the number and all that follows; predecessor or 0; version of the first event; the JSON of the codec
//   heads:    name of the stream → number of its last commit; version of its last event; index of that event in the commit (2)
//   about:    'log' → JSON of `log-about.ts`; 'index' → JSON: how far `heads` goes (see stored-log.ts); 'indexed' → the same for versions before
//             (see `IndexReach`)

const numberBytes = 6;
const checksumBytes = 4;
const headerBytes = checksumBytes + 2 * numberBytes;

export function commitKey(commit: number): Buffer {
  const key = Buffer.allocUnsafe(numberBytes);
  key.writeUIntBE(commit, 0, numberBytes);
  return key;
}

export function commitOfKey(key: Uint8Array): number {
  return asBuffer(key).readUIntBE(0, numberBytes);
}

/** `encoded`: where the bytes are known already. */
export function encodedCommit(
  logId: LogId,
  recorded: RecordedCommit,
  types: EventTypes,
  encoded = encodeStored(recorded, types),
): EncodedCommit {
  return { recorded, encoded, bytes: encoded.length, head: headAfter(logId, recorded) };
}

export function encodeStored(commit: RecordedCommit, types: EventTypes): Buffer {
  const stored = encodeCommit(commit, types, headerBytes);
  stored.writeUIntBE(commit.predecessor ?? 0, checksumBytes, numberBytes);
  stored.writeUIntBE(commit.firstVersion, checksumBytes + numberBytes, numberBytes);
  stored.writeUInt32BE(checksumOf(commit.commit, stored));
  return stored;
}

/** @throws {LogCorrupt} */
export function decodeStored(commit: number, stored: Uint8Array, types: EventTypes): RecordedCommit {
  const bytes = asBuffer(stored);
  if (bytes.length <= headerBytes) throw new LogCorrupt(`commit ${commit}: is cut short`);
  if (bytes.readUInt32BE() !== checksumOf(commit, bytes)) throw new LogCorrupt(`commit ${commit}: the checksum does not fit the content`);
  return decodeCommit(bytes.subarray(headerBytes), commit, types);
}

/** Reads only what leads back through a stream, without the cost of decoding. @throws {LogCorrupt} */
export function decodeLink(commit: number, stored: Uint8Array): { readonly predecessor: number; readonly firstVersion: number } {
  const bytes = asBuffer(stored);
  if (bytes.length <= headerBytes) throw new LogCorrupt(`commit ${commit}: is cut short`);
  const predecessor = bytes.readUIntBE(checksumBytes, numberBytes);
  if (predecessor >= commit) throw new LogCorrupt(`commit ${commit}: has a predecessor that does not stand before it`);
  return { predecessor, firstVersion: bytes.readUIntBE(checksumBytes + numberBytes, numberBytes) };
}

export function encodeHead({ version, position }: StreamHead): Buffer {
  const value = Buffer.allocUnsafe(2 * numberBytes + 2);
  value.writeUIntBE(position.commit, 0, numberBytes);
  value.writeUIntBE(version, numberBytes, numberBytes);
  value.writeUInt16BE(position.index, 2 * numberBytes);
  return value;
}

export function decodeHead(logId: LogId, value: Uint8Array): StreamHead {
  const bytes = asBuffer(value);
  return {
    version: bytes.readUIntBE(numberBytes, numberBytes),
    position: { logId, commit: bytes.readUIntBE(0, numberBytes), index: bytes.readUInt16BE(2 * numberBytes) },
  };
}

// LMDB has no checksums, so a flipped bit in a text would go unnoticed. The number of the commit is part of it: no commit is taken for another one.
function checksumOf(commit: number, stored: Buffer): number {
  return crc32(stored.subarray(checksumBytes), commit % 2 ** 32);
}

function asBuffer(bytes: Uint8Array): Buffer {
  if (Buffer.isBuffer(bytes)) return bytes;
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}

// HOW FAR THE INDEX OF STREAMS GOES, AND WHO MAY OPEN THE LOG. A version that cannot read some event must refuse the whole log. Otherwise its read models stop
// there, while it goes on taking commands. So the log says which generation of events it needs.
//
// Version 0.1.0 does not look there. But it reads all commits after `indexed` when it opens the log, since the index may lack them. So `indexed` stays before
// the last commit that needs the newest generation: who cannot read that one does not open the log, and others only read a little more.
// A higher format of the data directory would also shut out versions that can read everything.

/** As it stands in the table `about`, under 'index'. */
export interface IndexReach {
  /** Number of the last commit that the index knows of. */
  readonly indexed: number;
  /** The newest generation of all events, and the last commit that needs it. 1 and 0 where nothing newer is known. */
  readonly generation: number;
  readonly newest: number;
}

/** `indexed`: as an older version may have left it. */
export function reachOf(stored: unknown, indexed: unknown): IndexReach {
  const reach = (stored ?? { indexed: 0, generation: 1, newest: 0 }) as IndexReach;
  return { ...reach, indexed: Math.max(reach.indexed, Number(indexed ?? 0)) };
}

/** Once these commits are written, and the index goes up to `indexed`. The same object where nothing changes. */
export function reachAfter(
  before: IndexReach,
  commits: readonly Pick<RecordedCommit, 'commit' | 'events'>[],
  types: EventTypes,
  indexed = before.indexed,
): IndexReach {
  let { generation, newest } = before;
  for (const { commit, events } of commits) {
    for (const event of events) {
      const needed = generationOf(event, types);
      if (needed > 1 && needed >= generation) [generation, newest] = [needed, commit];
    }
  }
  return newest === before.newest && indexed === before.indexed ? before : { indexed, generation, newest };
}

/** What older versions may take for indexed. */
export function indexedForOlder({ indexed, newest }: IndexReach): number {
  return newest === 0 ? indexed : Math.min(indexed, newest - 1);
}

/** @throws {LogUnavailable} where this version cannot read all events. */
export function assertReadable({ generation }: IndexReach, path: string, types: EventTypes): void {
  if (generation <= newestGeneration(types)) return;
  throw new LogUnavailable(
    `${path} has events that this version of Starling cannot read: start it with the newer one that wrote them, or restore a backup from before`,
  );
}

export interface HeadSlice {
  readonly heads: readonly (readonly [StreamName, StreamHead])[];
  /** In the last slice: the heads of all commits up to this one are then on disk. */
  readonly indexed: number | undefined;
}

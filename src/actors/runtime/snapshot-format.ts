import { crc32 } from 'node:zlib';
import type { LogId, UserId } from '../../events/ids.ts';
import { IdSet } from '../id-set.ts';
import type { CachedStream, LogIdentity } from './cached-stream.ts';
import { RecentCommands } from './recent-commands.ts';
import type { ActorState, Decider } from '../decider.ts';

// A snapshot consists of a checksum, a length-prefixed JSON header, and binary parts. Snapshots are disposable: if one cannot be used, the
// stream is replayed instead.
//
// It contains every field of a user's state. A field whose initial value is undefined is an `IdSet`, and is stored as a binary part. All
// other fields are stored in the header. A snapshot that lacks a field is ignored.

const currentFormat = 3;

interface Header {
  readonly format: number;
  readonly logId: LogId;
  readonly userId: UserId;
  readonly time: number;
  readonly version: number;
  readonly commit: number;
  readonly index: number;
  /** The names of the sets. Features can be added in any order, so a set cannot be identified by its position. */
  readonly sets: readonly string[];
  /** The length in bytes of each part that follows: the recent commands, then the sets. */
  readonly parts: readonly number[];
}

const checksumBytes = 4;
const lengthBytes = 4;

function classifyFields(initial: ActorState) {
  const fields = Object.entries(initial).filter(([name]) => name !== 'userId');
  return {
    plainFields: fields.flatMap(([name, value]) => (value === undefined ? [] : [name])),
    setFields: fields.flatMap(([name, value]) => (value === undefined ? [name] : [])),
  };
}

/** Changes whenever existing snapshots may have become unusable. */
export function describeFormat(decider: Decider): string {
  return [currentFormat, ...Object.keys(decider.initial('' as UserId)).toSorted()].join();
}

/** @throws {TypeError} if the stream is empty. */
export function encodeSnapshot(cached: CachedStream, decider: Decider): Uint8Array {
  if (cached.head === 'no-stream') throw new TypeError('an empty stream has no snapshot');
  const { plainFields, setFields } = classifyFields(decider.initial(cached.state.userId));
  const state = cached.state as unknown as Readonly<Record<string, IdSet | undefined>>;
  const recentCommands = cached.recentCommands.packed();
  const parts = [
    new Uint8Array(recentCommands.buffer, 0, recentCommands.byteLength),
    ...setFields.map((name) => state[name]?.packed() ?? new Uint8Array()),
  ];
  const { version, position } = cached.head;
  const header: Header = {
    format: currentFormat,
    logId: position.logId,
    userId: cached.state.userId,
    ...Object.fromEntries(plainFields.map((name) => [name, state[name]])),
    time: cached.time,
    version,
    commit: position.commit,
    index: position.index,
    sets: setFields,
    parts: parts.map(({ length }) => length),
  };
  const text = Buffer.from(JSON.stringify(header));
  const bytes = Buffer.concat([Buffer.alloc(checksumBytes + lengthBytes), text, ...parts]);
  bytes.writeUInt32LE(text.length, checksumBytes);
  bytes.writeUInt32LE(crc32(bytes.subarray(checksumBytes)), 0);
  return bytes;
}

/** Returns undefined if the snapshot is damaged, has a different format, or belongs to another log or user. */
export function decodeSnapshot(bytes: Uint8Array, userId: UserId, log: LogIdentity, decider: Decider): CachedStream | undefined {
  const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  if (buffer.length < checksumBytes + lengthBytes) return undefined;
  if (crc32(buffer.subarray(checksumBytes)) !== buffer.readUInt32LE(0)) return undefined;
  const partsAt = checksumBytes + lengthBytes + buffer.readUInt32LE(checksumBytes);
  const header = JSON.parse(buffer.toString('utf8', checksumBytes + lengthBytes, partsAt)) as Header & Readonly<Record<string, unknown>>;
  if (header.format !== currentFormat || header.logId !== log.id || header.userId !== userId) return undefined;
  const initial = decider.initial(userId);
  const { plainFields, setFields } = classifyFields(initial);
  if (setFields.some((name) => !header.sets.includes(name)) || plainFields.some((name) => header[name] === undefined)) return undefined;

  let at = partsAt;
  // Copy each part, so that it is aligned and does not retain the whole snapshot buffer.
  const [recentCommands, ...parts] = header.parts.map((length) => new Uint8Array(buffer.subarray(at, (at += length))));
  const plain = plainFields.map((name) => [name, header[name]]);
  const sets = setFields.map((name) => {
    const part = parts[header.sets.indexOf(name)]!;
    return [name, part.length === 0 ? undefined : new IdSet(part)];
  });
  return {
    state: Object.assign(initial, Object.fromEntries([...plain, ...sets])),
    recentCommands: new RecentCommands(new Uint32Array(recentCommands!.buffer)),
    head: { version: header.version, position: { logId: header.logId, commit: header.commit, index: header.index } },
    time: header.time,
    snapshotVersion: header.version,
    snapshotBytes: bytes.length,
    snapshotEpoch: undefined,
  };
}

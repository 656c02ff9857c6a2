import { crc32 } from 'node:zlib';
import type { SizedCommit } from '../batches.ts';
import type { LogId, StreamName } from '../ids.ts';
import type { EventTypes } from '../event-types.ts';
import { decodeCommit, encodeCommit, envelopeVersion } from '../codec.ts';
import { LogCorrupt, type RecordedCommit, type StreamHead } from '../event-log.ts';
import { headAfter } from '../stream-chain.ts';

/** A commit that has its number, ready to be written. */
export interface EncodedCommit extends SizedCommit {
  /** The output of `encodeStored`. */
  readonly encoded: Buffer;
  /** The stream's head after this commit. */
  readonly head: StreamHead;
}

/** The file in the log's directory. LMDB keeps its lock table beside it. */
export const logFileName = 'log.mdb';

/** Holds the newest commits, which are not in the log's file yet. */
export const journalFileName = 'journal';

// The on-disk layout of the embedded log: three LMDB tables. Numbers are big-endian, so that they sort, and have 6 bytes unless noted.
//   commits  commit number → CRC-32 (4) of the number and the rest of the value; predecessor or 0; first version; the codec's JSON
//   heads    stream name → number of its last commit; version of its last event; index of that event in the commit (2)
//   about    'log' → the descriptor as JSON (see `log-descriptor.ts` and `about.ts`)
//            'index' → the `IndexCheckpoint` of `heads` as JSON

export const numberBytes = 6;
export const checksumBytes = 4;
export const headBytes = 2 * numberBytes + 2;
export const headerBytes = checksumBytes + 2 * numberBytes;

export function commitKey(commit: number): Buffer {
  const key = Buffer.allocUnsafe(numberBytes);
  key.writeUIntBE(commit, 0, numberBytes);
  return key;
}

export function commitOfKey(key: Uint8Array): number {
  return asBuffer(key).readUIntBE(0, numberBytes);
}

/** Pass `encoded` if the commit has already been encoded. */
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
  assertSound(commit, stored);
  return decodeCommit(stored.subarray(headerBytes), commit, types);
}

/** @throws {LogCorrupt} */
export function assertSound(commit: number, stored: Uint8Array): void {
  if (stored.length <= headerBytes) throw new LogCorrupt(`commit ${commit}: is truncated`, { commit });
  if (!isSound(commit, stored)) throw new LogCorrupt(`commit ${commit}: the checksum does not match the content`, { commit });
}

/** Returns whether these bytes are the intact commit with this number, even if this version cannot decode its events. */
export function isSound(commit: number, stored: Uint8Array): boolean {
  const bytes = asBuffer(stored);
  return bytes.length > headerBytes && bytes.readUInt32BE() === checksumOf(commit, bytes);
}

/**
 * Reads only the header fields needed to walk back through a stream, without parsing the JSON.
 * @throws {LogCorrupt}
 */
export function decodeLink(commit: number, stored: Uint8Array): { readonly predecessor: number; readonly firstVersion: number } {
  const bytes = asBuffer(stored);
  if (bytes.length <= headerBytes) throw new LogCorrupt(`commit ${commit}: is truncated`);
  const predecessor = bytes.readUIntBE(checksumBytes, numberBytes);
  if (predecessor >= commit) throw new LogCorrupt(`commit ${commit}: has a predecessor that does not precede it`);
  return { predecessor, firstVersion: bytes.readUIntBE(checksumBytes + numberBytes, numberBytes) };
}

/** Returns the stream of a sound commit, and its head after that commit, even if the events are unknown to this version. */
export function decodeEnd(logId: LogId, commit: number, stored: Uint8Array): readonly [StreamName, StreamHead] {
  const envelope = JSON.parse(asBuffer(stored).toString('utf8', headerBytes)) as unknown[];
  const index = (envelope[6] as unknown[]).length - 1;
  return [envelope[1] as StreamName, { version: (envelope[2] as number) + index, position: { logId, commit, index } }];
}

/** Returns whether an entry of the index has the stream and the version of this commit, without parsing the JSON. */
export function isHeadOf(key: Buffer, head: Buffer, stored: Buffer): boolean {
  const firstVersion = head.readUIntBE(numberBytes, numberBytes) - head.readUInt16BE(2 * numberBytes);
  const fields = `,${JSON.stringify(key.toString())},${firstVersion},`;
  const at = headerBytes + `[${envelopeVersion}`.length;
  return stored.toString('utf8', at, at + Buffer.byteLength(fields)) === fields;
}

export function encodeHead({ version, position }: StreamHead): Buffer {
  const value = Buffer.allocUnsafe(headBytes);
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

// LMDB has no checksums, so a flipped bit would go unnoticed. Including the commit number also detects a commit stored under the wrong key.
function checksumOf(commit: number, stored: Buffer): number {
  return crc32(stored.subarray(checksumBytes), commit % 2 ** 32);
}

function asBuffer(bytes: Uint8Array): Buffer {
  if (Buffer.isBuffer(bytes)) return bytes;
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}

import { crc32 } from 'node:zlib';
import type { SizedCommit } from '../batches.ts';
import type { RecordedCommit, StreamHead } from '../event-log.ts';
import type { LogId } from '../ids.ts';
import type { EventTypes } from '../event-types.ts';
import { decodeCommit, encodeCommit } from '../codec.ts';
import { LogCorrupt } from '../event-log.ts';
import { headAfter } from '../stream-chain.ts';

/** A commit that has its number, ready to be written. */
export interface EncodedCommit extends SizedCommit {
  /** As `encodeStored` makes it. */
  readonly encoded: Buffer;
  /** Where its stream ends after it. */
  readonly head: StreamHead;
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

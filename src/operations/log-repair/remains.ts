import { crc32 } from 'node:zlib';
import { LogCorrupt, type RecordedCommit } from '../../events/event-log.ts';
import type { StreamName } from '../../events/ids.ts';
import { decodeStored, encodeStored } from '../../events/lmdb/format.ts';
import { eventTypes } from '../../network/events.ts';

// Reads the stored bytes of a commit whose checksum fails. `events/lmdb/format.ts` describes them.

const checksumBytes = 4;
const polynomial = 0xedb88320;

/** Up to this length, CRC-32 has a Hamming distance of 4, so two flipped bits never look like one. */
const correctableBytesMax = 11_450;

/** Returns the commit if a single flipped bit explains the checksum. */
export function correctFlippedBit(number: number, remains: Uint8Array | undefined): RecordedCommit | undefined {
  if (remains === undefined || remains.length <= checksumBytes || remains.length > correctableBytesMax) return undefined;
  const bytes = Buffer.from(remains);
  const actual = crc32(bytes.subarray(checksumBytes), number % 2 ** 32);
  const difference = actual ^ bytes.readUInt32BE();
  if ((difference & (difference - 1)) === 0) bytes.writeUInt32BE(actual);
  else
    // The effect of a bit on the checksum depends only on its distance from the end.
    for (let bit = bytes.length * 8 - 1, effect = 1; bit >= checksumBytes * 8; bit -= 1) {
      effect = (effect >>> 1) ^ (effect & 1 ? polynomial : 0);
      if (effect === difference) bytes[bit >> 3]! ^= 1 << (bit & 7);
    }
  try {
    return decodeStored(number, bytes, eventTypes);
  } catch (error) {
    if (error instanceof LogCorrupt) return undefined;
    throw error;
  }
}

/** Any part of the result may be wrong. */
export function readRemains(remains: Uint8Array = new Uint8Array()) {
  const text = Buffer.from(remains).toString('latin1');
  const [, stream, version, time] = /\[1,"([\w-]+)",(\d+),\w+,(\d+),/.exec(text) ?? [];
  return {
    envelope: stream === undefined ? undefined : { stream: stream as StreamName, firstVersion: Number(version), time: Number(time) },
    types: [...text.matchAll(/\["(\w+)",\d/g)].map(([, type]) => type!).filter((type) => Object.hasOwn(eventTypes, type)),
    handle: /"UserRegistered",\d+,"([^"]+)"/.exec(text)?.[1],
  };
}

/** Whether the bytes were once this commit, or undefined if too little is left to tell. An erasure changes the checksum, but not the time. */
export function matchesRemains(commit: RecordedCommit, remains: Uint8Array | undefined): boolean | undefined {
  if (remains === undefined) return undefined;
  if (encodeStored(commit, eventTypes).subarray(0, checksumBytes).equals(remains.subarray(0, checksumBytes))) return true;
  const { envelope } = readRemains(remains);
  return envelope && envelope.time === commit.time && envelope.stream === commit.stream;
}

import { crc32 } from 'node:zlib';
import type { LogId } from '../../ids.ts';

// The journal stores each group of commits as one frame. Frames are page-aligned, so a write never touches a page that an earlier write has
// synced. The fields are big-endian, with their sizes in bytes:
//   header      CRC-32 of the log id and the rest of the frame (4); frame length (4); first commit number (6); commit count (4)
//   per commit  length (4); the same bytes as in the table
//
// A frame is written only after the previous one is on disk, and never reuses an acknowledged commit number. So an intact frame that
// continues the previous frame's numbering is part of the log. Stale frames from an earlier use of the area may follow it.

export const frameAlignment = 4096;
const headerBytes = 18;
const lengthBytes = 4;

/** Consecutive commits in their stored encoding. */
export interface StoredCommits {
  /** The number of the first commit. */
  readonly first: number;
  readonly stored: readonly Uint8Array[];
}

/** Returns the size of a frame, including padding. */
export function frameBytes(stored: readonly Uint8Array[]): number {
  const bytes = stored.reduce((sum, { length }) => sum + lengthBytes + length, headerBytes);
  return Math.ceil(bytes / frameAlignment) * frameAlignment;
}

export function encodeFrame(logId: LogId, { first, stored }: StoredCommits): Buffer {
  const frame = Buffer.alloc(frameBytes(stored));
  let at = headerBytes;
  for (const commit of stored) {
    at = frame.writeUInt32BE(commit.length, at);
    frame.set(commit, at);
    at += commit.length;
  }
  frame.writeUInt32BE(at, 4);
  frame.writeUIntBE(first, 8, 6);
  frame.writeUInt32BE(stored.length, 14);
  frame.writeUInt32BE(checksumOf(logId, frame.subarray(4, at)), 0);
  return frame;
}

/** Decodes an area from its start, stopping at the first frame that is damaged or does not continue the numbering. */
export function decodeFrames(logId: LogId, area: Buffer): StoredCommits {
  let first = 0;
  const stored: Uint8Array[] = [];
  for (let at = 0; at + headerBytes <= area.length;) {
    const bytes = area.readUInt32BE(at + 4);
    if (bytes < headerBytes || at + bytes > area.length) break;
    const frame = area.subarray(at, at + bytes);
    if (frame.readUInt32BE(0) !== checksumOf(logId, frame.subarray(4))) break;
    const number = frame.readUIntBE(8, 6);
    if (stored.length > 0 && number !== first + stored.length) break;
    if (stored.length === 0) first = number;
    let from = headerBytes;
    for (let left = frame.readUInt32BE(14); left > 0; left -= 1) {
      const to = from + lengthBytes + frame.readUInt32BE(from);
      stored.push(frame.subarray(from + lengthBytes, to));
      from = to;
    }
    at += Math.ceil(bytes / frameAlignment) * frameAlignment;
  }
  return { first, stored };
}

function checksumOf(logId: LogId, bytes: Uint8Array): number {
  return crc32(bytes, crc32(logId));
}

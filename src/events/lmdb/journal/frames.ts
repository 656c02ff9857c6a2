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
  for (let at = 0; isIntactFrame(logId, area, at);) {
    const frame = decodeFrame(area, at);
    if (stored.length > 0 && frame.first !== first + stored.length) break;
    if (stored.length === 0) first = frame.first;
    for (const commit of frame.stored) stored.push(commit);
    at += frameBytes(frame.stored);
  }
  return { first, stored };
}

/** Like `decodeFrames`, but also returns the newer frames behind a damaged one. They prove that it was not an interrupted write. */
export function decodeArea(logId: LogId, area: Buffer): StoredCommits[] {
  const runs: StoredCommits[] = [];
  for (let at = 0, next = 1; at + headerBytes <= area.length; at += frameAlignment) {
    if (area.readUIntBE(at + 8, 6) < next || !isIntactFrame(logId, area, at)) continue;
    const run = decodeFrames(logId, area.subarray(at));
    runs.push(run);
    next = run.first + run.stored.length;
  }
  return runs;
}

export function isIntactFrame(logId: LogId, area: Buffer, at: number): boolean {
  if (at + headerBytes > area.length) return false;
  const bytes = area.readUInt32BE(at + 4);
  return (
    bytes >= headerBytes && at + bytes <= area.length && area.readUInt32BE(at) === checksumOf(logId, area.subarray(at + 4, at + bytes))
  );
}

/** Decodes as much as possible of a frame, which may be damaged. */
export function decodeFrame(area: Buffer, at: number): StoredCommits {
  const stored: Uint8Array[] = [];
  if (at + headerBytes > area.length) return { first: 0, stored };
  for (let left = area.readUInt32BE(at + 14), from = at + headerBytes; left > 0 && from + lengthBytes <= area.length; left -= 1) {
    const to = from + lengthBytes + area.readUInt32BE(from);
    stored.push(area.subarray(from + lengthBytes, to));
    from = to;
  }
  return { first: area.readUIntBE(at + 8, 6), stored };
}

function checksumOf(logId: LogId, bytes: Uint8Array): number {
  return crc32(bytes, crc32(logId));
}

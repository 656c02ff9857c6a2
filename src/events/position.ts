import { crc32 } from 'node:zlib';
import { limits } from '../config/limits.ts';
import { parseLogId, type LogId } from './ids.ts';

/** Locates an event in the total order of the log. Positions increase with every commit, but may have gaps. */
export interface Position {
  readonly logId: LogId;
  /** Number of the commit in the log; the first is 1. */
  readonly commit: number;
  /** Index of the event in its commit, from 0. */
  readonly index: number;
}

export function comparePositions(a: Position, b: Position): number {
  return a.commit - b.commit || a.index - b.index;
}

/** Returns the adjacent position, which need not have an event. It turns an inclusive bound into an exclusive one. */
export function shifted(position: Position, by: 1 | -1): Position {
  return unpackPosition(position.logId, packPosition(position) + BigInt(by));
}

/** Returns the position of a commit's last event. */
export function lastPositionOf(logId: LogId, commit: { readonly commit: number; readonly events: readonly unknown[] }): Position {
  return { logId, commit: commit.commit, index: commit.events.length - 1 };
}

const placesPerCommit = BigInt(limits.eventsPerCommitMax);

/**
 * Packs a position into a single number that has the same order and fits a signed 64-bit integer. SQL tables store it in columns named
 * `place`.
 */
export function packPosition(position: Position): bigint {
  return BigInt(position.commit) * placesPerCommit + BigInt(position.index);
}

/** The inverse of `packPosition`. SQL drivers return 64-bit integers as text. */
export function unpackPosition(logId: LogId, place: bigint | string): Position {
  const packed = BigInt(place);
  return { logId, commit: Number(packed / placesPerCommit), index: Number(packed % placesPerCommit) };
}

// version (1) | log id (16) | commit (8) | index (2) | CRC-32 of the preceding bytes (4); big-endian
const formatVersion = 1;
const checkedBytes = 27;
const formattedBytes = 31;
const formattedPattern = /^[A-Za-z0-9_-]{42}$/;

// The buffer is reused, because the event feed formats a position for every event.
const formatted = Buffer.alloc(formattedBytes);
const formattedWithoutChecksum = formatted.subarray(0, checkedBytes);
let formattedLogId: LogId | undefined;

/**
 * Encodes a position for clients as an opaque, 42-character base64url string. A checksum prevents a corrupted string from parsing as
 * another position.
 */
export function formatPosition({ logId, commit, index }: Position): string {
  if (logId !== formattedLogId) {
    formatted[0] = formatVersion;
    formatted.write(logId.replaceAll('-', ''), 1, 'hex');
    formattedLogId = logId;
  }
  formatted.writeUInt32BE(Math.floor(commit / 2 ** 32), 17);
  formatted.writeUInt32BE(commit >>> 0, 21);
  formatted.writeUInt16BE(index, 25);
  formatted.writeUInt32BE(crc32(formattedWithoutChecksum), checkedBytes);
  return formatted.toString('base64url');
}

/** The inverse of `formatPosition`. Returns undefined for invalid input. The caller must check that the position belongs to this log. */
export function parsePosition(text: string): Position | undefined {
  if (!formattedPattern.test(text)) return undefined;
  const bytes = Buffer.from(text, 'base64url');
  // The last character has spare bits, so several strings decode to the same bytes. Accept only the canonical one.
  if (bytes[0] !== formatVersion || bytes.toString('base64url') !== text) return undefined;
  if (bytes.readUInt32BE(checkedBytes) !== crc32(bytes.subarray(0, checkedBytes))) return undefined;
  const hex = bytes.toString('hex', 1, 17);
  const logId = parseLogId(`${hex.slice(0, 8)}-${hex.slice(8, 12)}-${hex.slice(12, 16)}-${hex.slice(16, 20)}-${hex.slice(20)}`);
  const commit = Number(bytes.readBigUInt64BE(17));
  const index = bytes.readUInt16BE(25);
  if (logId === undefined || !Number.isSafeInteger(commit) || index >= limits.eventsPerCommitMax) return undefined;
  return { logId, commit, index };
}

/** Like `packPosition`, but avoids BigInt for bulk processing. Exact below 8 * 10^12 commits. */
export function packEventPosition(commit: number, index: number): number {
  return commit * limits.eventsPerCommitMax + index;
}

/** Packs a position for use as an SQL parameter. */
export function positionParameter(position: Position): string {
  return packPosition(position).toString();
}

export function positionOrNull(logId: LogId, place: string | null): Position | null {
  return place === null ? null : unpackPosition(logId, place);
}

/** Returns the commit number of a packed position. */
export function unpackCommitNumber(place: string): number {
  return Number(BigInt(place) / BigInt(limits.eventsPerCommitMax));
}

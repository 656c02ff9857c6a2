import { crc32 } from 'node:zlib';
import type { LogId } from '../events/ids.ts';
import type { Position } from '../events/position.ts';
import { limits } from '../config/limits.ts';
import { apiError, badUserInput } from './errors.ts';
import type { GatewayServices } from './context.ts';

/** Which connection a cursor belongs to, such as `runs`. Where it names no viewer, thousands can be pushed the same bytes. */
export type CursorKind = string;

// version (1) | log id (16) | commit (8) | index (2) | id of the entry (16) | checksum (4); big-endian
const formatVersion = 1;
const checkedBytes = 43;
const formattedBytes = 47;
const formattedPattern = /^[A-Za-z0-9_-]{63}$/;

/**
 * An entry of a connection as an opaque text of 63 characters. `id`: of the entry, a UUID. The checksum covers the kind too, so that a cursor of another
 * connection is refused. It guards against mistakes, not against forgery: a cursor gives access to nothing.
 */
export function formatCursor(kind: CursorKind, position: Position, id: string): string {
  const bytes = Buffer.allocUnsafe(formattedBytes);
  bytes[0] = formatVersion;
  bytes.write(position.logId.replaceAll('-', ''), 1, 'hex');
  bytes.writeBigUInt64BE(BigInt(position.commit), 17);
  bytes.writeUInt16BE(position.index, 25);
  bytes.write(id.replaceAll('-', ''), 27, 'hex');
  bytes.writeUInt32BE(checksum(kind, bytes), checkedBytes);
  return bytes.toString('base64url');
}

/** The position in a cursor of the same connection and the same log. @throws CURSOR_INVALID for any other text. */
export function parseCursor(kind: CursorKind, text: string, logId: LogId): Position {
  if (!formattedPattern.test(text)) throw apiError('CURSOR_INVALID');
  const bytes = Buffer.from(text, 'base64url');
  // The last character has spare bits, so that several texts mean the same bytes. Only one of them is ours.
  if (bytes.toString('base64url') !== text) throw apiError('CURSOR_INVALID');
  if (bytes[0] !== formatVersion || bytes.readUInt32BE(checkedBytes) !== checksum(kind, bytes)) throw apiError('CURSOR_INVALID');
  if (bytes.toString('hex', 1, 17) !== logId.replaceAll('-', '')) throw apiError('CURSOR_INVALID', 'This cursor is one of another log.');
  const commit = Number(bytes.readBigUInt64BE(17));
  const index = bytes.readUInt16BE(25);
  // Only in a forged one. The database would fail over such numbers.
  if (!Number.isSafeInteger(commit) || index >= limits.eventsPerCommitMax) throw apiError('CURSOR_INVALID');
  return { logId, commit, index };
}

function checksum(kind: CursorKind, bytes: Buffer): number {
  return crc32(bytes.subarray(0, checkedBytes), crc32(kind));
}

/** Where a subscription begins. Neither: from now. */
export interface Since {
  readonly after?: string | null;
  readonly since?: Position | null;
}

/** Undefined: from now. @throws BAD_USER_INPUT, CURSOR_INVALID */
export function startOf({ after, since }: Since, kind: CursorKind, { logId }: Pick<GatewayServices, 'logId'>): Position | undefined {
  if (typeof after === 'string' && since) throw badUserInput('Resume "after" a cursor or "since" a position, not both.');
  if (typeof after === 'string') return parseCursor(kind, after, logId);
  if (since && since.logId !== logId) throw apiError('CURSOR_INVALID', 'This position is one of another log.');
  return since ?? undefined;
}

import { crc32 } from 'node:zlib';
import type { LogId } from '../events/ids.ts';
import type { Position } from '../events/position.ts';
import { limits } from '../config/limits.ts';
import { apiError, badUserInput } from './errors.ts';
import type { GatewayServices } from './context.ts';

/**
 * Identifies the connection that a cursor belongs to, such as `runs`. If it does not include the viewer, subscribers can share one
 * serialized event.
 */
export type CursorKind = string;

// version (1) | log id (16) | commit (8) | index (2) | id of the entry (16) | checksum (4); big-endian
const formatVersion = 1;
const checkedBytes = 43;
const formattedBytes = 47;
const formattedPattern = /^[A-Za-z0-9_-]{63}$/;

/**
 * Encodes an opaque 63-character cursor. `id` is the entry's UUID. The checksum also covers the kind, so cursors from other connections are
 * rejected. It catches mistakes, not forgery: a cursor grants no access.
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

/**
 * Decodes a cursor.
 * @throws CURSOR_INVALID if it is malformed or belongs to another connection or log.
 */
export function parseCursor(kind: CursorKind, text: string, logId: LogId): Position {
  if (!formattedPattern.test(text)) throw apiError('CURSOR_INVALID');
  const bytes = Buffer.from(text, 'base64url');
  // The last character has unused bits, so several strings decode to the same bytes. Accept only the canonical one.
  if (bytes.toString('base64url') !== text) throw apiError('CURSOR_INVALID');
  if (bytes[0] !== formatVersion || bytes.readUInt32BE(checkedBytes) !== checksum(kind, bytes)) throw apiError('CURSOR_INVALID');
  if (bytes.toString('hex', 1, 17) !== logId.replaceAll('-', ''))
    throw apiError('CURSOR_INVALID', 'This cursor belongs to a different event log. Start again without it.');
  const commit = Number(bytes.readBigUInt64BE(17));
  const index = bytes.readUInt16BE(25);
  // Only a forged cursor has such values, and they would cause a database error.
  if (!Number.isSafeInteger(commit) || index >= limits.eventsPerCommitMax) throw apiError('CURSOR_INVALID');
  return { logId, commit, index };
}

function checksum(kind: CursorKind, bytes: Buffer): number {
  return crc32(bytes.subarray(0, checkedBytes), crc32(kind));
}

/** The point from which a subscription resumes. If neither field is set, it receives only new events. */
export interface ResumeArguments {
  readonly after?: string | null;
  readonly since?: Position | null;
}

/**
 * Returns the position to resume from, or undefined to start now.
 * @throws BAD_USER_INPUT, CURSOR_INVALID
 */
export function resumePosition(
  { after, since }: ResumeArguments,
  kind: CursorKind,
  { logId }: Pick<GatewayServices, 'logId'>,
): Position | undefined {
  if (typeof after === 'string' && since) throw badUserInput('Use either "after" (a cursor) or "since" (a position), not both.');
  if (typeof after === 'string') return parseCursor(kind, after, logId);
  if (since && since.logId !== logId)
    throw apiError('CURSOR_INVALID', 'This position belongs to a different event log. Start again without it.');
  return since ?? undefined;
}

/**
 * A log that was rolled back to a disk snapshot keeps its id, so clients can hold positions beyond its end.
 * @throws CURSOR_INVALID
 */
export async function checkPositionExists(services: Pick<GatewayServices, 'logTail'>, position: Position): Promise<void> {
  if (position.commit > ((await services.logTail())?.commit ?? 0))
    throw apiError('CURSOR_INVALID', 'This position is not in the event log, which may have been restored. Start again without it.');
}

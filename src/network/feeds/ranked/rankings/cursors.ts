import { crc32 } from 'node:zlib';
import { apiError } from '../../../../gateway/errors.ts';

/** A place in a stored ranking. */
export interface RankCursor {
  /** 32 hexadecimal digits. */
  readonly rankingId: string;
  /** The number of ranked posts up to here. */
  readonly offset: number;
  /** For a list that continues after its ranked posts: the packed position of the last entry. Otherwise 0. */
  readonly place: bigint;
}

// id of the ranking (16) | offset (2) | place (8) | checksum (4); big-endian
const checkedBytes = 26;
const formattedPattern = /^[A-Za-z0-9_-]{40}$/;

/** `scope` names the list and its viewer. As in other cursors, the checksum catches mistakes and not forgery. */
export function formatRankCursor(scope: string, { rankingId, offset, place }: RankCursor): string {
  const bytes = Buffer.allocUnsafe(checkedBytes + 4);
  bytes.write(rankingId, 'hex');
  bytes.writeUInt16BE(offset, 16);
  bytes.writeBigInt64BE(place, 18);
  bytes.writeUInt32BE(checksum(scope, bytes), checkedBytes);
  return bytes.toString('base64url');
}

/** @throws CURSOR_INVALID */
export function parseRankCursor(scope: string, text: string): RankCursor {
  const bytes = formattedPattern.test(text) ? Buffer.from(text, 'base64url') : undefined;
  if (!bytes || bytes.readUInt32BE(checkedBytes) !== checksum(scope, bytes) || bytes.readBigInt64BE(18) < 0)
    throw apiError('CURSOR_INVALID', 'This cursor is invalid, or belongs to a request with another viewer or other arguments.');
  return { rankingId: bytes.toString('hex', 0, 16), offset: bytes.readUInt16BE(16), place: bytes.readBigInt64BE(18) };
}

const checksum = (scope: string, bytes: Buffer): number => crc32(bytes.subarray(0, checkedBytes), crc32(scope));

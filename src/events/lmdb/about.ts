import { crc32 } from 'node:zlib';
import { LogCorrupt } from '../event-log.ts';

// The objects in the `about` table carry a checksum as their last property. Those that 0.5.0 or an earlier release wrote have none.

export function withChecksum(value: object): object {
  return { ...value, checksum: crc32(JSON.stringify(value)) };
}

/** @throws {LogCorrupt} */
export function decodeAbout(bytes: Buffer): { readonly value: unknown; readonly hasChecksum: boolean } {
  let parsed: unknown;
  try {
    parsed = JSON.parse(bytes.toString());
  } catch {
    throw new LogCorrupt("the log's metadata is not JSON");
  }
  if (typeof parsed !== 'object' || parsed === null || !('checksum' in parsed)) return { value: parsed, hasChecksum: false };
  const { checksum, ...value } = parsed;
  if (checksum !== crc32(JSON.stringify(value))) throw new LogCorrupt("the log's metadata does not match its checksum");
  return { value, hasChecksum: true };
}

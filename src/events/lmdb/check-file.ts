import { existsSync, readFileSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { LogCorrupt, LogUnavailable } from '../event-log.ts';

/**
 * The file may be this many pages shorter than its header says, because LMDB does not write trailing pages that a transaction allocated and
 * freed.
 */
const logFileSlackPages = 16;

// LMDB memory-maps its file, so a foreign or truncated file crashes the process. The header is therefore checked before LMDB opens it.
// The first two pages are meta pages, and the newer one is current. Their little-endian fields (struct MDB_meta in mdb.c) are at these
// offsets: magic 24, version 28, page size 48, last page number 144, transaction id 152.
const magic = 0xbeefc0de;
const version = 2;
const metaBytes = 160;

/**
 * Checks the file's header and size. An empty file counts as a new log.
 * @throws {LogCorrupt} if the file is truncated or not a log.
 * @throws {LogUnavailable} if it is empty and opened read-only.
 */
export async function assertLmdbFile(path: string, readOnly: boolean): Promise<void> {
  const file = await open(path, readOnly ? 'r' : 'r+');
  try {
    const first = await file.read(Buffer.alloc(metaBytes), 0, metaBytes, 0);
    if (first.bytesRead === 0 && readOnly) throw new LogUnavailable(`${path} is empty: no event log has been created there`);
    if (first.bytesRead === 0) return;
    if (first.bytesRead < metaBytes || !isMeta(first.buffer)) {
      throw new LogCorrupt(`${path} is not a Starling event log, or its header is damaged`);
    }
    const pageBytes = first.buffer.readUInt32LE(48);
    const second = await file.read(Buffer.alloc(metaBytes), 0, metaBytes, pageBytes);
    const metas = [first.buffer, ...(second.bytesRead === metaBytes && isMeta(second.buffer) ? [second.buffer] : [])];
    const newest = metas.reduce((a, b) => (b.readBigUInt64LE(152) > a.readBigUInt64LE(152) ? b : a));
    const expectedBytes = (Number(newest.readBigUInt64LE(144)) + 1) * pageBytes;
    // Read the size after the header, because another process may be writing and the file only grows.
    const { size } = await file.stat();
    if (size + logFileSlackPages * pageBytes < expectedBytes) {
      throw new LogCorrupt(
        `${path} is truncated: it has ${size} of ${expectedBytes} bytes. Replace it with the complete file, or restore a backup into a new directory (starling restore)`,
      );
    }
  } finally {
    await file.close();
  }
}

/** Returns whether a small file exists, and starts with two complete meta pages. */
export function hasMetaPages(path: string): boolean {
  const bytes = existsSync(path) ? readFileSync(path) : Buffer.alloc(0);
  if (bytes.length < metaBytes || !isMeta(bytes)) return false;
  const pageBytes = bytes.readUInt32LE(48);
  return bytes.length >= 2 * pageBytes && isMeta(bytes.subarray(pageBytes));
}

function isMeta(bytes: Buffer): boolean {
  return bytes.readUInt32LE(24) === magic && bytes.readUInt32LE(28) === version;
}

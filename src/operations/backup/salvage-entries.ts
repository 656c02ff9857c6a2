import { createReadStream } from 'node:fs';
import { appendFile, mkdir, stat, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { Header } from 'tar';
import type { OperationContext } from '../runtime/context.ts';

// Decompression ends at the first damage. A backup file has its media uncompressed, so they can be found without it.

const tarHeaderBytes = 512;
const tarMagic = { text: 'ustar\0', offset: 257 };
/** An uncompressed block begins with a flag, its length, and the complement of that length (RFC 1951, section 3.2.4). */
const blockHeaderBytes = 5;
const gzipTrailerBytes = 8;
/** More than the longest block and what follows it. */
const lookaheadBytes = 65 * 1024;

/** Writes the entries with these names into `folder`. They may be damaged, so you must check them. Returns false if it saw no entry at all. */
export async function salvageEntries(
  file: string,
  folder: string,
  names: ReadonlySet<string>,
  operation: OperationContext,
): Promise<boolean> {
  let pending = Buffer.alloc(0);
  let entry: { readonly path: string | undefined; leftBytes: number } | undefined;
  for await (const chunk of withoutBlockHeaders(file, operation))
    for (pending = Buffer.concat([pending, chunk]); pending.length > 0;) {
      if (entry && entry.leftBytes > 0) {
        const content = pending.subarray(0, entry.leftBytes);
        if (entry.path) await appendFile(entry.path, content);
        entry.leftBytes -= content.length;
        pending = pending.subarray(content.length);
        continue;
      }
      const start = pending.indexOf(tarMagic.text, tarMagic.offset) - tarMagic.offset;
      if (start < 0 || start + tarHeaderBytes > pending.length) {
        pending = pending.subarray(-tarHeaderBytes);
        break;
      }
      const header = decodeHeader(pending.subarray(start));
      pending = pending.subarray(start + (header ? tarHeaderBytes : 1));
      if (header === undefined) continue;
      entry = { path: names.has(header.name) ? join(folder, header.name) : undefined, leftBytes: header.bytes };
      if (entry.path === undefined) continue;
      await mkdir(dirname(entry.path), { recursive: true, mode: 0o700 });
      await writeFile(entry.path, '', { mode: 0o600 });
    }
  return entry !== undefined;
}

function decodeHeader(bytes: Buffer): { readonly name: string; readonly bytes: number } | undefined {
  try {
    const { cksumValid, path = '', size = 0 } = new Header(bytes);
    return cksumValid ? { name: path, bytes: size } : undefined;
  } catch {
    // Damage has made a number invalid.
    return undefined;
  }
}

/** Everything else passes through, including compressed data and a block whose header is damaged. */
async function* withoutBlockHeaders(file: string, { signal, report }: OperationContext): AsyncGenerator<Buffer> {
  const { size } = await stat(file);
  let [pending, done] = [Buffer.alloc(0), 0];
  /** The offset in `pending` at which the current block ends. It is negative outside of a block. */
  let blockEnd = -1;
  for await (const chunk of createReadStream(file, { signal, highWaterMark: 1024 * 1024 }) as AsyncIterable<Buffer>) {
    pending = Buffer.concat([pending, chunk]);
    done += chunk.length;
    const limit = done < size ? Math.max(0, pending.length - lookaheadBytes) : pending.length;
    let start = 0;
    for (let at = Math.max(0, blockEnd); at < limit;) {
      const end = endOfBlock(pending, at);
      // Content may look like a header, but hardly like two that fit together.
      if (end === undefined || (at !== blockEnd && !isFollowed(pending, end))) at += 1;
      else {
        yield pending.subarray(start, at);
        [start, at, blockEnd] = [at + blockHeaderBytes, end, end];
      }
    }
    const passed = Math.max(start, limit);
    yield pending.subarray(start, passed);
    [pending, blockEnd] = [pending.subarray(passed), blockEnd - passed];
    report({ phase: 'searching the backup', done, total: size, unit: 'bytes' });
  }
}

/** Returns undefined unless an uncompressed block begins at `at`. */
function endOfBlock(bytes: Buffer, at: number): number | undefined {
  if (at + blockHeaderBytes > bytes.length || bytes[at]! > 1) return undefined;
  const length = bytes.readUInt16LE(at + 1);
  return length + bytes.readUInt16LE(at + 3) === 0xffff ? at + blockHeaderBytes + length : undefined;
}

/** After a block comes another, or the trailer of its gzip member and then the next member or the end of the file. */
function isFollowed(bytes: Buffer, end: number): boolean {
  const next = end + gzipTrailerBytes;
  return endOfBlock(bytes, end) !== undefined || next === bytes.length || (bytes[next] === 0x1f && bytes[next + 1] === 0x8b);
}

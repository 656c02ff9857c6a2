import assert from 'node:assert/strict';
import { closeSync, openSync, readSync, statfsSync, unlinkSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { StringDecoder } from 'node:string_decoder';
import { systemRandom } from '../../platform/random.ts';

/** The log may be on the same disk, so leave this much free. */
const freeBytesMin = 1024 ** 3;

/** The read buffer size of each run during a merge. */
const bytesPerRead = 8 * 1024;

/** An unlinked temporary file, which disappears when the process exits for any reason. */
export interface Spill {
  /** Writes lines, and returns a generator that reads them back once. */
  put(lines: readonly string[]): Generator<string, undefined>;
  close(): void;
}

/**
 * The file is created lazily in the first folder with enough free space. If there is none, lines stay in memory and `onFull` is called
 * once.
 */
export function createSpill(folders: readonly string[], onFull?: () => void): Spill {
  let file: ReturnType<typeof openIn>;
  let size = 0;
  let isFull = false;

  function write(bytes: Buffer): boolean {
    file ??= openIn(folders);
    try {
      return file !== undefined && hasFreeSpace(file.folder) && writeSync(file.descriptor, bytes, 0, bytes.length, size) === bytes.length;
    } catch {
      return false;
    }
  }

  return {
    put(lines) {
      const bytes = Buffer.from(`${lines.join('\n')}\n`);
      if (!isFull && write(bytes)) {
        size += bytes.length;
        return splitLines(readFileChunks(file!.descriptor, size - bytes.length, size));
      }
      if (!isFull) onFull?.();
      isFull = true;
      return splitLines(splitIntoChunks(bytes));
    },
    close() {
      if (file) closeSync(file.descriptor);
    },
  };
}

function* splitLines(chunks: Iterable<Buffer>): Generator<string, undefined> {
  const decoder = new StringDecoder();
  let rest = '';
  for (const chunk of chunks) {
    const lines = (rest + decoder.write(chunk)).split('\n');
    rest = lines.pop()!;
    yield* lines;
  }
}

function* readFileChunks(descriptor: number, start: number, end: number): Generator<Buffer> {
  const chunk = Buffer.allocUnsafe(bytesPerRead);
  for (let at = start; at < end;) {
    const length = readSync(descriptor, chunk, 0, Math.min(bytesPerRead, end - at), at);
    assert(length > 0, 'a temporary file was truncated');
    at += length;
    yield chunk.subarray(0, length);
  }
}

function* splitIntoChunks(bytes: Buffer): Generator<Buffer> {
  for (let at = 0; at < bytes.length; at += bytesPerRead) yield bytes.subarray(at, at + bytesPerRead);
}

function openIn(folders: readonly string[]): { readonly descriptor: number; readonly folder: string } | undefined {
  for (const folder of folders) {
    const path = join(folder, `starling-sort-${Buffer.from(systemRandom.bytes(8)).toString('hex')}`);
    try {
      if (!hasFreeSpace(folder)) continue;
      const descriptor = openSync(path, 'wx+', 0o600);
      unlinkSync(path);
      return { descriptor, folder };
    } catch {
      // The folder is missing or read-only.
    }
  }
  return undefined;
}

function hasFreeSpace(folder: string): boolean {
  const { bavail, bsize } = statfsSync(folder);
  return bavail * bsize >= freeBytesMin;
}

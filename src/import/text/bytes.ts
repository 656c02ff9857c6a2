import { open, stat } from 'node:fs/promises';
import { pipeline } from 'node:stream';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { createGunzip } from 'node:zlib';
import { encodingAdvice } from '../../text/decoder.ts';
import { ImportFileError } from './import-file-error.ts';
import type { InputFile } from './input-file.ts';

/** The read size. The first block is yielded whole, because format detection needs it. */
const blockBytes = 64 * 1024;
/** Later blocks are split, because processing each piece blocks the event loop. */
const pieceBytes = 8 * 1024;

const gzip = Buffer.from([0x1f, 0x8b]);
const markup = 'is HTML or XML, not plain text: save its rows as CSV';
const unmarked = `is not text, or is UTF-16 without a byte order mark: ${encodingAdvice}`;
/** Signatures of formats that are often mistaken for text, with the error message for each. */
const unsupportedFormats: readonly (readonly [beginning: string, at: number, what: string])[] = [
  // .xlsx, .ods and .numbers are ZIP archives.
  [
    'PK\u0003\u0004',
    0,
    'is a workbook or an archive, not text: save the sheet as "CSV UTF-8", and import that file. If it is an archive, pass it with --posts and without --posts-format',
  ],
  ['ustar', 257, 'is a tar archive, not text: unpack it, and import the folder'],
  ['\u00d0\u00cf\u0011\u00e0', 0, 'is a workbook or an archive, not text: save the sheet as "CSV UTF-8", and import that file'],
  ['%PDF-', 0, 'is a PDF, not text: import the original table or text instead'],
  ['<?xml', 0, markup],
  ['<!DOCTYPE', 0, markup],
  ['<!doctype', 0, markup],
  ['{\\rtf', 0, 'is rich text (RTF): save it as plain text, in UTF-8'],
  ['\0', 0, unmarked],
  ['\0', 1, unmarked],
];

/**
 * Streams a file, decompressing it if it starts with the gzip signature.
 * @throws {ImportFileError}
 */
export async function* readBytes(file: InputFile): AsyncGenerator<Buffer> {
  if (typeof file !== 'string') return yield* checkAndSplit(file, file.read());
  const found = await stat(file);
  // Check before opening, because opening a pipe with no writer would block a thread forever.
  if (!found.isFile() && !found.isDirectory())
    throw new ImportFileError(
      file,
      undefined,
      'is not a regular file, and the import needs to read it more than once: save the data to a file first',
    );
  const handle = await open(file, 'r');
  const start = Buffer.alloc(gzip.length);
  await handle.read(start, 0, start.length, 0).catch(async (cause: unknown) => {
    await handle.close();
    throw cause;
  });
  const { size } = await handle.stat();
  const bytes = handle.createReadStream({ start: 0, highWaterMark: blockBytes });
  if (!start.equals(gzip)) return yield* checkAndSplit(file, bytes);
  const gunzip = createGunzip({ chunkSize: blockBytes });
  // `pipeline` propagates every error to the consumer of the last stream.
  yield* checkAndSplit(
    file,
    pipeline(bytes, gunzip, () => undefined),
  );
  // zlib treats a zero byte after a gzip member as padding and ignores the rest of the file.
  if (gunzip.bytesWritten < size) {
    const where = `at byte ${gunzip.bytesWritten} of ${size}`;
    throw new ImportFileError(file, undefined, `the gzip data is followed by zero bytes, ${where}: part of the file may be missing`);
  }
}

async function* checkAndSplit(file: InputFile, blocks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  let isFirst = true;
  for await (const block of blocks) {
    const found = isFirst
      ? unsupportedFormats.find(([beginning, at]) => block.toString('latin1', at, at + beginning.length) === beginning)
      : undefined;
    if (found !== undefined) throw new ImportFileError(file, undefined, found[2]);
    const size = isFirst ? blockBytes : pieceBytes;
    isFirst = false;
    for (let at = 0; at < block.length; at += size) yield await nextTurn(block.subarray(at, at + size));
  }
}

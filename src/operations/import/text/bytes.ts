import { open, stat } from 'node:fs/promises';
import { pipeline } from 'node:stream';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { createGunzip } from 'node:zlib';
import { ImportFileError } from './import-file-error.ts';
import type { InputFile } from './input-file.ts';

/** Of one read. The first is handed on whole, since it shows the format. */
const blockBytes = 64 * 1024;
/** What comes at once is worked on at once, and all others wait for it. */
const pieceBytes = 8 * 1024;

const gzip = Buffer.from([0x1f, 0x8b]);
const markup = 'a page or a graph (HTML or XML), not text: save its rows as a table (CSV)';
/** What people take for a text, by how it begins, with the cure. */
const others: readonly (readonly [beginning: string, at: number, what: string])[] = [
  // .xlsx, .ods and .numbers are ZIP archives.
  [
    'PK\u0003\u0004',
    0,
    `a workbook or an archive, not text: save the sheet as "CSV UTF-8", and import that file; or if it is an archive, name it with --posts and without --posts-format`,
  ],
  ['ustar', 257, 'a tar archive, not text: unpack it, and import the folder'],
  ['\u00d0\u00cf\u0011\u00e0', 0, 'a workbook or an archive, not text: save the sheet as "CSV UTF-8", and import that file'],
  ['%PDF-', 0, 'a PDF, not text: save the table or the text that it was made of'],
  ['<?xml', 0, markup],
  ['<!DOCTYPE', 0, markup],
  ['<!doctype', 0, markup],
  ['{\\rtf', 0, 'a text with fonts and layout (RTF): save it as plain text, in UTF-8'],
];

/** Reads a file a block at a time, plain or gzip, which its first bytes tell apart. @throws {ImportFileError} */
export async function* readBytes(file: InputFile): AsyncGenerator<Buffer> {
  if (typeof file !== 'string') return yield* checked(file, file.read());
  const found = await stat(file);
  // Before it is opened: opening a pipe that nobody writes to holds a thread of the node for ever.
  if (!found.isFile() && !found.isDirectory())
    throw new ImportFileError(file, undefined, 'not a file that can be read more than once: write what a pipe gives into a file first');
  const handle = await open(file, 'r');
  const start = Buffer.alloc(gzip.length);
  await handle.read(start, 0, start.length, 0).catch(async (cause: unknown) => {
    await handle.close();
    throw cause;
  });
  const { size } = await handle.stat();
  const bytes = handle.createReadStream({ start: 0, highWaterMark: blockBytes });
  if (!start.equals(gzip)) return yield* checked(file, bytes);
  const gunzip = createGunzip({ chunkSize: blockBytes });
  // The pipeline hands every error to the reader of the last stream.
  yield* checked(
    file,
    pipeline(bytes, gunzip, () => undefined),
  );
  // The library takes a zero byte behind a part for padding, and ignores all that follows.
  if (gunzip.bytesWritten < size) {
    const where = `at byte ${gunzip.bytesWritten} of ${size}`;
    throw new ImportFileError(file, undefined, `the gzip data is followed by zero bytes, ${where}: was a part of the file lost?`);
  }
}

async function* checked(file: InputFile, blocks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  let isFirst = true;
  for await (const block of blocks) {
    const found = isFirst ? others.find(([beginning, at]) => block.toString('latin1', at, at + beginning.length) === beginning) : undefined;
    if (found !== undefined) throw new ImportFileError(file, undefined, found[2]);
    const size = isFirst ? blockBytes : pieceBytes;
    isFirst = false;
    for (let at = 0; at < block.length; at += size) yield await nextTurn(block.subarray(at, at + size));
  }
}

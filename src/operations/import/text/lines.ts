import { isUtf8 } from 'node:buffer';
import { limits } from '../../../config/limits.ts';
import { readBytes } from './bytes.ts';
import { toLineFeeds, toUtf8 } from './encoding.ts';
import { ImportFileError } from './import-file-error.ts';
import type { InputFile } from './input-file.ts';

/** Some whole lines in a row, with a line feed between them. */
export interface TextBlock {
  /** Number of the first line, from 1. */
  readonly firstLine: number;
  readonly text: string;
}

/** The first characters of a file, some thousands of them. @throws {ImportFileError} */
export async function readBeginning(file: InputFile): Promise<string> {
  try {
    for await (const block of toUtf8(readBytes(file))) return new TextDecoder().decode(block);
  } catch (cause) {
    throw explain(file, 1, cause);
  }
  return '';
}

/** Reads text as people save it, plain or gzip, a block at a time. @throws {ImportFileError} */
export async function* readText(file: InputFile): AsyncGenerator<TextBlock> {
  let line = 1;
  let rest: Buffer = Buffer.alloc(0);
  let isMarked = false;
  const decode = (firstLine: number, block: Buffer): TextBlock => {
    const text = decodeLines(file, firstLine, block);
    if (!text.includes(mark)) return { firstLine, text };
    if (firstLine === 1) isMarked = text.startsWith(mark);
    // Another file was put behind this one. Programs that write the mark at the beginning write it in each.
    const whole = text.replace(/^\uFEFF+/gm, '');
    return { firstLine, text: isMarked ? whole.replaceAll(mark, '\n') : whole };
  };
  try {
    for await (const chunk of toLineFeeds(toUtf8(readBytes(file)))) {
      const block = rest.length === 0 ? chunk : Buffer.concat([rest, chunk]);
      const end = block.lastIndexOf(10) + 1;
      rest = block.subarray(end);
      if (rest.length > limits.importLineBytesMax)
        throw new ImportFileError(file, line + count(block, end), `the line is longer than ${limits.importLineBytesMax} bytes`);
      if (end === 0) continue;
      yield decode(line, block.subarray(0, end - 1));
      line += count(block, end);
    }
  } catch (cause) {
    throw explain(file, line, cause);
  }
  if (rest.length > 0) yield decode(line, rest);
}

/** Some lines in a row, without their ends. */
export interface LineBatch {
  /** Number of the first one, from 1. */
  readonly firstLine: number;
  readonly lines: readonly string[];
}

/** @throws {ImportFileError} */
export async function* readLines(file: InputFile): AsyncGenerator<LineBatch> {
  for await (const { firstLine, text } of readText(file)) yield { firstLine, lines: text.split('\n') };
}

/** The byte-order mark. */
const mark = '\uFEFF';

function decodeLines(file: InputFile, firstLine: number, block: Buffer): string {
  try {
    const text = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(block);
    return text.includes('\r') ? text.replace(/\r(?=\n|$)/g, '') : text;
  } catch {
    throw new ImportFileError(
      file,
      firstLine + count(block, firstBrokenLine(block)),
      'not UTF-8, but an old code page, it seems: save the file again as UTF-8 (in Excel "CSV UTF-8", in Notepad the encoding "UTF-8")',
    );
  }
}

/** Where the first line that is not UTF-8 begins. */
function firstBrokenLine(block: Buffer): number {
  let start = 0;
  for (;;) {
    const end = block.indexOf(10, start);
    if (end < 0 || !isUtf8(block.subarray(start, end))) return start;
    start = end + 1;
  }
}

function count(block: Buffer, end: number): number {
  let lines = 0;
  for (let at = block.indexOf(10); at >= 0 && at < end; at = block.indexOf(10, at + 1)) lines++;
  return lines;
}

/** What went wrong with the file, in words. `line`: the first one that was not read. */
export function explain(file: InputFile, line: number, cause: unknown): unknown {
  const { code } = cause as NodeJS.ErrnoException;
  const near = `after about line ${line - 1}`;
  const wrong = (what: string) => new ImportFileError(file, undefined, what, { cause });
  if (code === 'Z_BUF_ERROR') return wrong(`the gzip data ends too soon (${near}): was the file cut?`);
  if (code?.startsWith('Z_')) return wrong(`the gzip data is damaged (${near})`);
  if (code === 'ERR_ENCODING_INVALID_ENCODED_DATA') return wrong(`the UTF-16 text is damaged (${near}): was the file cut?`);
  if (code === 'ENOENT') return wrong('no such file');
  if (code === 'EISDIR') return wrong('a directory, not a file: name the file in it');
  if (code === 'EACCES' || code === 'EPERM') return wrong('this user may not read it');
  return cause;
}

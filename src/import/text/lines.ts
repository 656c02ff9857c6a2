import { isUtf8 } from 'node:buffer';
import { limits } from '../../config/limits.ts';
import { readBytes } from './bytes.ts';
import { toLineFeeds, toUtf8 } from './encoding.ts';
import { ImportFileError } from './import-file-error.ts';
import type { InputFile } from './input-file.ts';

/** Consecutive complete lines, separated by line feeds. */
export interface TextBlock {
  /** 1-based. */
  readonly firstLine: number;
  readonly text: string;
}

/**
 * Reads the first block of a file as text.
 * @throws {ImportFileError}
 */
export async function readBeginning(file: InputFile): Promise<string> {
  try {
    for await (const block of toUtf8(readBytes(file))) return new TextDecoder().decode(block);
  } catch (cause) {
    throw toImportError(file, 1, cause);
  }
  return '';
}

/**
 * Streams a plain or gzipped text file, normalizing its encoding and line endings.
 * @throws {ImportFileError}
 */
export async function* readText(file: InputFile): AsyncGenerator<TextBlock> {
  let line = 1;
  let rest: Buffer = Buffer.alloc(0);
  let startsWithBom = false;
  const decode = (firstLine: number, block: Buffer): TextBlock => {
    const text = decodeLines(file, firstLine, block);
    if (!text.includes(byteOrderMark)) return { firstLine, text };
    if (firstLine === 1) startsWithBom = text.startsWith(byteOrderMark);
    // Concatenated files contain further byte order marks. If the file starts with one, each later one starts a new line.
    const whole = text.replace(/^\uFEFF+/gm, '');
    return { firstLine, text: startsWithBom ? whole.replaceAll(byteOrderMark, '\n') : whole };
  };
  try {
    for await (const chunk of toLineFeeds(toUtf8(readBytes(file)))) {
      const block = rest.length === 0 ? chunk : Buffer.concat([rest, chunk]);
      const end = block.lastIndexOf(10) + 1;
      rest = block.subarray(end);
      if (rest.length > limits.importLineBytesMax)
        throw new ImportFileError(file, line + countLines(block, end), `the line is longer than ${limits.importLineBytesMax} bytes`);
      if (end === 0) continue;
      yield decode(line, block.subarray(0, end - 1));
      line += countLines(block, end);
    }
  } catch (cause) {
    throw toImportError(file, line, cause);
  }
  if (rest.length > 0) yield decode(line, rest);
}

/**
 * Reads enough complete lines to detect a format. That takes two blocks, because a last line without a line feed is a block of its own.
 * @throws {ImportFileError}
 */
export async function readFirstLines(file: InputFile): Promise<string> {
  const blocks: string[] = [];
  for await (const { text } of readText(file)) if (blocks.push(text) === 2) break;
  return blocks.join('\n');
}

/** Consecutive lines, without line endings. */
export interface LineBatch {
  /** 1-based. */
  readonly firstLine: number;
  readonly lines: readonly string[];
}

/** @throws {ImportFileError} */
export async function* readLines(file: InputFile): AsyncGenerator<LineBatch> {
  for await (const { firstLine, text } of readText(file)) yield { firstLine, lines: text.split('\n') };
}

const byteOrderMark = '\uFEFF';

function decodeLines(file: InputFile, firstLine: number, block: Buffer): string {
  try {
    const text = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(block);
    return text.includes('\r') ? text.replace(/\r(?=\n|$)/g, '') : text;
  } catch {
    throw new ImportFileError(
      file,
      firstLine + countLines(block, firstBrokenLine(block)),
      'not UTF-8, and probably a legacy code page: save the file again as UTF-8 (choose "CSV UTF-8" in Excel, or the encoding "UTF-8" in Notepad)',
    );
  }
}

/** Returns the offset of the first line that is not valid UTF-8. */
function firstBrokenLine(block: Buffer): number {
  let start = 0;
  for (;;) {
    const end = block.indexOf(10, start);
    if (end < 0 || !isUtf8(block.subarray(start, end))) return start;
    start = end + 1;
  }
}

function countLines(block: Buffer, end: number): number {
  let lines = 0;
  for (let at = block.indexOf(10); at >= 0 && at < end; at = block.indexOf(10, at + 1)) lines++;
  return lines;
}

/** Converts a known I/O or decoding error to an `ImportFileError`. `line` is the first unread line. */
export function toImportError(file: InputFile, line: number, cause: unknown): unknown {
  const { code } = cause as NodeJS.ErrnoException;
  const near = `after about line ${line - 1}`;
  const fileError = (message: string) => new ImportFileError(file, undefined, message, { cause });
  if (code === 'Z_BUF_ERROR') return fileError(`the gzip data ends too soon (${near}): the file may be truncated`);
  if (code?.startsWith('Z_')) return fileError(`the gzip data is damaged (${near})`);
  if (code === 'ERR_ENCODING_INVALID_ENCODED_DATA') return fileError(`the UTF-16 text is damaged (${near}): the file may be truncated`);
  if (code === 'ENOENT') return fileError('no such file');
  if (code === 'EISDIR') return fileError('is a directory, not a file: pass the file inside it');
  if (code === 'EACCES' || code === 'EPERM') return fileError('permission denied');
  return cause;
}

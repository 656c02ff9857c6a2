import { limits } from '../../config/limits.ts';
import { countLineFeeds, readDecoded, type TextBlock } from './decode.ts';
import { ImportFileError } from './import-file-error.ts';
import type { InputFile } from './input-file.ts';

/**
 * Reads the first block of a file as text.
 * @throws {ImportFileError}
 */
export async function readBeginning(file: InputFile): Promise<string> {
  for await (const { text } of readDecoded(file)) return text.replace(/^\uFEFF/, '');
  return '';
}

/**
 * Streams a plain or gzipped text file in blocks of complete lines, which are separated by line feeds.
 * @throws {ImportFileError}
 */
export async function* readText(file: InputFile): AsyncGenerator<TextBlock> {
  let line = 1;
  let rest = '';
  let startsWithBom: boolean | undefined;
  const toBlock = (lines: string): TextBlock => {
    const text = lines.replaceAll(/\r(?=\n|$)/g, '');
    startsWithBom ??= text.startsWith('\uFEFF');
    if (!text.includes('\uFEFF')) return { firstLine: line, text };
    // Concatenated files contain further byte order marks. If the file starts with one, each later one starts a new line.
    const whole = text.replaceAll(/^\uFEFF+/gm, '');
    return { firstLine: line, text: startsWithBom ? whole.replaceAll('\uFEFF', '\n') : whole };
  };
  for await (const { firstLine, text } of readDecoded(file)) {
    const end = text.lastIndexOf('\n');
    if (end >= 0) {
      yield toBlock(rest + text.slice(0, end));
      [line, rest] = [firstLine + countLineFeeds(text), ''];
    }
    rest += text.slice(end + 1);
    if (Buffer.byteLength(rest) > limits.importLineBytesMax)
      throw new ImportFileError(file, line, `the line is longer than ${limits.importLineBytesMax} bytes`);
  }
  if (rest !== '') yield toBlock(rest);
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

import { TextDecoder } from 'node:util';
import { encodingAdvice, encodingOf } from '../../text/decoder.ts';
import { readBytes } from './bytes.ts';
import { ImportFileError, toImportError } from './import-file-error.ts';
import type { InputFile } from './input-file.ts';

export interface TextBlock {
  /** 1-based. */
  readonly firstLine: number;
  readonly text: string;
}

/**
 * Streams a plain or gzipped file as text, in pieces that may end within a line. Each line ends with LF or CRLF. Byte order marks are
 * kept, because they separate concatenated files.
 * @throws {ImportFileError}
 */
export async function* readDecoded(file: InputFile): AsyncGenerator<TextBlock> {
  let decoder: TextDecoder | undefined;
  let isOldMac: boolean | undefined;
  let line = 1;
  let bytes: Buffer | undefined;
  const withLineFeeds = (text: string) => {
    isOldMac ??= endsLinesWithCr(text);
    return isOldMac ? text.replaceAll(/\r\n?/g, '\n') : text;
  };
  try {
    for await (bytes of readBytes(file)) {
      decoder ??= new TextDecoder(encodingOf(bytes), { fatal: true, ignoreBOM: true });
      const text = withLineFeeds(decoder.decode(bytes, { stream: true }));
      yield { firstLine: line, text };
      line += countLineFeeds(text);
    }
    bytes = undefined;
    decoder?.decode();
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).code !== 'ERR_ENCODING_INVALID_ENCODED_DATA') throw toImportError(file, line, cause);
    if (decoder?.encoding !== 'utf-8')
      throw new ImportFileError(file, undefined, `the UTF-16 text is damaged (after about line ${line - 1}): the file may be truncated`);
    // The decoder does not say where it failed. A later piece may begin with the rest of a valid character.
    const lenient = withLineFeeds(bytes?.toString() ?? '');
    const at = lenient.search(line === 1 ? /\uFFFD/ : /[^\uFFFD]\uFFFD/);
    throw new ImportFileError(
      file,
      line + countLineFeeds(lenient.slice(0, at + 1)),
      `not UTF-8, and probably a legacy code page: ${encodingAdvice}`,
    );
  }
}

/** Excel's "CSV (Macintosh)" does. The majority decides, because a few carriage returns may be part of the text. */
const endsLinesWithCr = (text: string): boolean => (text.match(/\r(?!\n)/g)?.length ?? 0) > countLineFeeds(text);

export function countLineFeeds(text: string): number {
  let found = 0;
  for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) found++;
  return found;
}

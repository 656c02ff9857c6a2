import { Tokenizer, TokenizerError, TokenParser } from '@streamparser/json';
import { isRecord } from '../../platform/json.ts';
import { limits } from '../../config/limits.ts';
import { countLineFeeds, readDecoded } from './decode.ts';
import { ImportFileError } from './import-file-error.ts';
import type { InputFile } from './input-file.ts';

export type JsonRecord = Readonly<Record<string, unknown>>;

export interface RecordBatch {
  readonly records: readonly JsonRecord[];
  /** The 1-based line on which a record ends. */
  lineOf(record: number): number;
}

/** The location of the records: at the top level (as in NDJSON), in an array, or in an ActivityPub collection. */
export type RecordPath = '$' | '$.*' | '$.orderedItems.*';

/** The prefix of JSON that is wrapped in a script, such as `window.YTD.tweets.part0 = `. */
const assignment = /^\s*(?:(?:var|let|const)\s+)?[\w$.]+\s*=\s*(?=[[{])/;

/** Detects the record path from the start of a file. Returns undefined if the file is not JSON. */
export function detectRecordPath(beginning: string): RecordPath | undefined {
  const json = beginning.trimStart().replace(assignment, '');
  if (/^\[\s*(?:[[{\]"]|$)/.test(json)) return '$.*';
  if (!/^\{\s*["}]/.test(json)) return undefined;
  return json.includes('"orderedItems"') ? '$.orderedItems.*' : '$';
}

/** Parses long integers as strings, because post ids exceed the precision of a JavaScript number. */
class LongIdTokenizer extends Tokenizer {
  protected override parseNumber(digits: string): number {
    return /^\d{16,}$/.test(digits) ? (digits as unknown as number) : Number(digits);
  }
}

/**
 * Streams the records of a JSON file, which may be larger than memory.
 * @throws {ImportFileError}
 */
export async function* readRecords(file: InputFile, path: RecordPath): AsyncGenerator<RecordBatch> {
  // Accept any number of top-level records, separated by whitespace.
  const separator = path === '$' ? { separator: '' } : {};
  const tokenizer = new LongIdTokenizer(separator);
  const parser = new TokenParser({ paths: [path], keepStack: false, ...separator });
  const found: { record: JsonRecord; end: number }[] = [];
  // The tokenizer gives positions as offsets in UTF-8. These are of the current piece, the last token and the end of the last record.
  let [start, at, lastEnd] = [0, 0, 0];
  let lineAt = (_offset: number) => 1;
  tokenizer.onToken = (token) => {
    if (parser.isEnded) throw new TokenizerError('unexpected JSON after the array');
    at = token.offset;
    parser.write(token);
  };
  parser.onValue = ({ value }) => {
    lastEnd = at;
    // A collection may list an object by its id alone.
    const record = path === '$.orderedItems.*' && typeof value === 'string' ? { id: value } : value;
    if (isRecord(record)) found.push({ record, end: at });
  };
  try {
    for await (const { firstLine, text } of readDecoded(file)) {
      // Concatenated files contain further byte order marks.
      const json = text.replaceAll(/^\uFEFF+/gm, '');
      const [bytes, before] = [Buffer.from(start === 0 ? withoutAssignment(json) : json), start];
      const lineInPiece = (offset: number) => firstLine + countLineFeeds(bytes.toString('utf8', 0, offset - before));
      lineAt = lineInPiece;
      try {
        tokenizer.write(bytes);
      } catch (cause) {
        // A script may have a semicolon after the array.
        if (!parser.isEnded || /[^\s;]/.test(bytes.toString('utf8', at + 1 - before))) throw cause;
      }
      start += bytes.length;
      const batch = found.splice(0);
      if (batch.length > 0) yield { records: batch.map(({ record }) => record), lineOf: (record) => lineInPiece(batch[record]!.end) };
      if (!parser.isEnded && start - lastEnd > limits.importRecordBytesMax) {
        const message = `this JSON is not a list of posts or users: no record ends within ${limits.importRecordBytesMax} bytes`;
        throw new ImportFileError(file, lineAt(start), message);
      }
    }
    at = start;
    if (!parser.isEnded) parser.end();
  } catch (cause) {
    // Parser errors have no code.
    if ((cause as NodeJS.ErrnoException).code !== undefined) throw cause;
    const message = 'the JSON is damaged here: the file may be truncated, or concatenated from several files';
    throw new ImportFileError(file, lineAt(at), message, { cause });
  }
}

/** Keeps the line breaks, so that the line numbers stay right. */
const withoutAssignment = (script: string): string => script.replace(assignment, (prefix) => prefix.replaceAll(/\S/g, ''));

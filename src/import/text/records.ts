import { Tokenizer, TokenizerError, TokenParser } from '@streamparser/json';
import { isRecord } from '../../platform/json.ts';
import { limits } from '../../config/limits.ts';
import { readBytes } from './bytes.ts';
import { toUtf8 } from './encoding.ts';
import { ImportFileError } from './import-file-error.ts';
import type { InputFile } from './input-file.ts';
import { toImportError } from './lines.ts';

export type JsonRecord = Readonly<Record<string, unknown>>;

export interface RecordBatch {
  readonly records: readonly JsonRecord[];
  /** The 1-based line on which a record ends. */
  lineOf(record: number): number;
}

/** The location of the records: at the top level (as in NDJSON), in an array, or in an ActivityPub collection. */
export type RecordPath = '$' | '$.*' | '$.orderedItems.*';

/** The prefix of JSON that is wrapped in a script, such as `window.YTD.tweets.part0 = `. */
const assignment = /^(?:(?:var|let|const)\s+)?[\w$.]+\s*=\s*(?=[[{])/;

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
  const parser = createParser(path);
  let line = 1;
  let read = 0;
  let json: Buffer = Buffer.alloc(0);
  try {
    for await (const block of toUtf8(readBytes(file))) {
      json = withoutBoms(read === 0 ? withoutAssignment(block) : block);
      line += countLines(block.subarray(0, block.length - json.length));
      const { records, ends } = parser.parse(json, read);
      const [firstLine, before, text] = [line, read, json];
      if (records.length > 0) yield { records, lineOf: (record) => firstLine + countLines(text.subarray(0, ends[record]! - before)) };
      line += countLines(json);
      read += json.length;
      if (read - parser.lastEnd > limits.importRecordBytesMax) {
        const message = `this JSON is not a list of posts or users: no record ends within ${limits.importRecordBytesMax} bytes`;
        throw new ImportFileError(file, line, message);
      }
    }
    parser.end();
  } catch (cause) {
    // Parser errors have no code.
    if ((cause as NodeJS.ErrnoException).code !== undefined) throw toImportError(file, line, cause);
    const damagedLine = line + countLines(json.subarray(0, Math.max(0, parser.at - read)));
    throw new ImportFileError(
      file,
      damagedLine,
      'the JSON is damaged here: the file may be truncated, or concatenated from several files',
      { cause },
    );
  }
}

function createParser(path: RecordPath) {
  // Accept any number of top-level records, separated by whitespace.
  const separator = path === '$' ? { separator: '' } : {};
  const tokenizer = new LongIdTokenizer(separator);
  const parser = new TokenParser({ paths: [path], keepStack: false, ...separator });
  let found: { records: JsonRecord[]; ends: number[] };
  let at = 0;
  let lastEnd = 0;
  tokenizer.onToken = (token) => {
    if (parser.isEnded) throw new TokenizerError('unexpected JSON after the array');
    at = token.offset;
    parser.write(token);
  };
  parser.onValue = ({ value }) => {
    lastEnd = at;
    // A collection may list an object by its id alone.
    const record = path === '$.orderedItems.*' && typeof value === 'string' ? { id: value } : value;
    if (!isRecord(record)) return;
    found.records.push(record);
    found.ends.push(at);
  };
  return {
    /** `at` is the byte offset of the last token, and `lastEnd` that of the end of the last record. */
    get at() {
      return at;
    },
    get lastEnd() {
      return parser.isEnded ? Infinity : lastEnd;
    },
    /** Returns the records that end in this chunk, with their end offsets. */
    parse(json: Buffer, chunkOffset: number): typeof found {
      found = { records: [], ends: [] };
      try {
        tokenizer.write(json);
      } catch (cause) {
        // A script may have a semicolon after the array.
        if (!parser.isEnded || !isEndOfScript(json.subarray(Math.max(0, at + 1 - chunkOffset)))) throw cause;
      }
      return found;
    },
    end(): void {
      if (!parser.isEnded) parser.end();
    },
  };
}

const isEndOfScript = (rest: Buffer): boolean => ['', ';'].includes(rest.toString('latin1').trim());

function withoutAssignment(block: Buffer): Buffer {
  const beginning = block.toString('latin1', 0, 256).replace(/^\u00ef\u00bb\u00bf/, '');
  const json = beginning.trimStart().replace(assignment, '');
  return block.subarray(Math.min(256, block.length) - json.length);
}

const byteOrderMark = Buffer.from('\uFEFF');

/** Blanks out the byte order marks of concatenated files. */
function withoutBoms(json: Buffer): Buffer {
  for (let at = json.indexOf(byteOrderMark); at >= 0; at = json.indexOf(byteOrderMark, at + 1))
    if (at === 0 || json[at - 1] === 10) json.fill(' ', at, at + 3);
  return json;
}

function countLines(bytes: Buffer): number {
  let lines = 0;
  for (let at = bytes.indexOf(10); at >= 0; at = bytes.indexOf(10, at + 1)) lines++;
  return lines;
}

import { Tokenizer, TokenizerError, TokenParser } from '@streamparser/json';
import { isRecord } from '../../../platform/json.ts';
import { limits } from '../../../config/limits.ts';
import { readBytes } from './bytes.ts';
import { toUtf8 } from './encoding.ts';
import { ImportFileError } from './import-file-error.ts';
import type { InputFile } from './input-file.ts';
import { explain } from './lines.ts';

/** An object of JSON. */
export type JsonRecord = Readonly<Record<string, unknown>>;

/** Some records of a file, in their order. */
export interface RecordBatch {
  readonly records: readonly JsonRecord[];
  /** Number of the line in which a record ends, from 1. */
  lineOf(record: number): number;
}

/** Where the records stand in their file: each by itself, often one a line, in a list, or in that of an ActivityPub collection. */
export type RecordPath = '$' | '$.*' | '$.orderedItems.*';

/** What stands before the JSON in a file for browsers, such as `window.YTD.tweets.part0 = `. */
const assignment = /^(?:(?:var|let|const)\s+)?[\w$.]+\s*=\s*(?=[[{])/;

/** By how the file begins. Undefined for what is not JSON. */
export function recordPathOf(beginning: string): RecordPath | undefined {
  const json = beginning.trimStart().replace(assignment, '');
  if (/^\[\s*(?:[[{\]"]|$)/.test(json)) return '$.*';
  if (!/^\{\s*["}]/.test(json)) return undefined;
  return json.includes('"orderedItems"') ? '$.orderedItems.*' : '$';
}

/** Ids of posts have more digits than a number of JavaScript. They stay text. */
class TokenizerOfIds extends Tokenizer {
  protected override parseNumber(digits: string): number {
    return /^\d{16,}$/.test(digits) ? (digits as unknown as number) : Number(digits);
  }
}

/** Reads a JSON file a block at a time: an archive may be larger than what the memory holds. @throws {ImportFileError} */
export async function* readRecords(file: InputFile, path: RecordPath): AsyncGenerator<RecordBatch> {
  const parser = createParser(path);
  let line = 1;
  let read = 0;
  let json: Buffer = Buffer.alloc(0);
  try {
    for await (const block of toUtf8(readBytes(file))) {
      json = withoutMarks(read === 0 ? withoutAssignment(block) : block);
      line += linesIn(block.subarray(0, block.length - json.length));
      const { records, ends } = parser.parse(json, read);
      const [firstLine, before, text] = [line, read, json];
      if (records.length > 0) yield { records, lineOf: (record) => firstLine + linesIn(text.subarray(0, ends[record]! - before)) };
      line += linesIn(json);
      read += json.length;
      if (read - parser.lastEnd > limits.importRecordBytesMax) {
        const what = `this JSON is no list of posts or people: nothing in it ends within ${limits.importRecordBytesMax} bytes`;
        throw new ImportFileError(file, line, what);
      }
    }
    parser.end();
  } catch (cause) {
    // Errors of the parser have no code.
    if ((cause as NodeJS.ErrnoException).code !== undefined) throw explain(file, line, cause);
    const damagedLine = line + linesIn(json.subarray(0, Math.max(0, parser.at - read)));
    throw new ImportFileError(file, damagedLine, 'the JSON is damaged here: was the file cut, or put together of several?', { cause });
  }
}

function createParser(path: RecordPath) {
  // Each record by itself: any number of them, with nothing between but white space.
  const separator = path === '$' ? { separator: '' } : {};
  const tokenizer = new TokenizerOfIds(separator);
  const parser = new TokenParser({ paths: [path], keepStack: false, ...separator });
  let found: { records: JsonRecord[]; ends: number[] };
  let at = 0;
  let lastEnd = 0;
  tokenizer.onToken = (token) => {
    if (parser.isEnded) throw new TokenizerError('more JSON stands behind the list');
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
    /** Places of the last token, and of the last one of a record, in bytes from the beginning of the JSON. */
    get at() {
      return at;
    },
    get lastEnd() {
      return parser.isEnded ? Infinity : lastEnd;
    },
    /** The records that end in this piece, and where. `begins`: place of the piece. */
    parse(json: Buffer, begins: number): typeof found {
      found = { records: [], ends: [] };
      try {
        tokenizer.write(json);
      } catch (cause) {
        // A list in a file for browsers may have a semicolon behind it.
        if (!parser.isEnded || !isEndOfScript(json.subarray(Math.max(0, at + 1 - begins)))) throw cause;
      }
      return found;
    },
    end(): void {
      if (!parser.isEnded) parser.end();
    },
  };
}

const isEndOfScript = (rest: Buffer): boolean => /^\s*;?\s*$/.test(rest.toString('latin1'));

function withoutAssignment(block: Buffer): Buffer {
  const beginning = block.toString('latin1', 0, 256).replace(/^\u00ef\u00bb\u00bf/, '');
  const json = beginning.trimStart().replace(assignment, '');
  return block.subarray(Math.min(256, block.length) - json.length);
}

const mark = Buffer.from('\uFEFF');

/** Without the byte-order marks of files that were put behind others. */
function withoutMarks(json: Buffer): Buffer {
  for (let at = json.indexOf(mark); at >= 0; at = json.indexOf(mark, at + 1))
    if (at === 0 || json[at - 1] === 10) json.fill(' ', at, at + 3);
  return json;
}

function linesIn(bytes: Buffer): number {
  let lines = 0;
  for (let at = bytes.indexOf(10); at >= 0; at = bytes.indexOf(10, at + 1)) lines++;
  return lines;
}

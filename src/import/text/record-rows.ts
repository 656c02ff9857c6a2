import { isRecord } from '../../platform/json.ts';
import { findAddressMark, findGeneralMark, findMark } from '../../text/row-marks.ts';
import type { InputFile } from './input-file.ts';
import { type JsonRecord, type RecordPath, readRecords } from './records.ts';
import type { Row, RowBatch } from './rows.ts';

// Presents a JSON file as a table, with its field names as the header.

/** The number of records sampled to build the header. */
const previewMax = 20;

/** Array fields that are joined into one cell. */
const listNames = /^(?:pictures|media|images|photos|descriptions|alt)$/;

export async function readRecordHeader(file: string, path: RecordPath): Promise<{ header: Row; rows: readonly Row[] }> {
  for await (const { records } of readRecords(file, path)) {
    const cells = records.slice(0, previewMax).map(flattenRecord);
    const header = [...new Set(cells.flatMap((each) => [...each.keys()]))];
    return { header, rows: cells.map((each) => header.map((name) => each.get(name) ?? '')) };
  }
  return { header: [], rows: [] };
}

/** @throws {ImportFileError} */
export async function* readRecordRows(file: InputFile, path: RecordPath, header: Row): AsyncGenerator<RowBatch> {
  for await (const { records, lineOf } of readRecords(file, path)) {
    const rows = records.map((record) => {
      const cells = flattenRecord(record);
      return header.map((name) => cells.get(name) ?? '');
    });
    yield { rows, lineOf };
  }
}

/** The names of a record's cells, and of the lists that yield none. */
export function fieldNamesOf(record: JsonRecord): string[] {
  const lists = Object.keys(record).filter((name) => Array.isArray(record[name]) && name !== 'referenced_tweets');
  return [...flattenRecord(record).keys(), ...lists];
}

/** Flattens a record. Nested fields get dotted names, such as `user.screen_name`. */
function flattenRecord(record: JsonRecord): Map<string, string> {
  const cells = new Map<string, string>();
  const add = (name: string, value: unknown, depth: number): void => {
    if (typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean') cells.set(name, String(value));
    else if (isRecord(value) && depth < 2) for (const [key, inner] of Object.entries(value)) add(`${name}.${key}`, inner, depth + 1);
    else if (Array.isArray(value) && listNames.test(name) && !value.some(isRecord)) cells.set(name, value.join('|'));
    // Without a cell, a list such as `"visibility": ["friends"]` would look like no restriction.
    else if (Array.isArray(value) && value.length > 0 && (findMark(name) ?? findGeneralMark(name) ?? findAddressMark(name)))
      cells.set(name, JSON.stringify(value));
    else if (Array.isArray(value)) for (const { type, id } of value.filter(isRecord)) addReference(type, id);
  };
  // Twitter's `referenced_tweets`: `[{ "type": "replied_to", "id": "17" }]`.
  const addReference = (type: unknown, id: unknown): void => {
    if (typeof type === 'string' && typeof id === 'string') cells.set(type, id);
  };
  for (const [name, value] of Object.entries(record)) add(name, value, 0);
  // Twitter's streaming API truncates `text` to 140 characters.
  const fullText = cells.get('extended_tweet.full_text');
  if (fullText !== undefined) cells.set('text', fullText);
  return cells;
}

import type { InputFile } from './input-file.ts';
import { readBeginning } from './lines.ts';
import { readRecordHeader, readRecordRows } from './record-rows.ts';
import { type RecordPath, detectRecordPath } from './records.ts';
import { firstRows, isBlank, oneColumn, readCells, type Row, type RowBatch } from './rows.ts';
import { normalizeName } from '../../text/cells.ts';

/** The position and format of a table within its file. */
export interface Layout {
  readonly separator: string;
  /** For JSON, the path of the records. */
  readonly records?: RecordPath;
  /** The number of rows before the data: titles, comments, blank rows and the header. */
  readonly rowsAbove: number;
  /** The raw header cells, or undefined if there is no header. */
  readonly header: Row | undefined;
  /** The first row of data, if the beginning of the file has one. */
  readonly first: Row | undefined;
}

/** @throws {ImportFileError} */
export function readRows(file: InputFile, { separator, records, header }: Layout): AsyncGenerator<RowBatch> {
  return records === undefined ? readCells(file, separator) : readRecordRows(file, records, header!);
}

/** Cell separators. `withSpaces` adds the space, which research edge lists use. */
export const separators: readonly string[] = ['\t', ';', ',', '|'];
export const withSpaces: readonly string[] = [...separators, ' '];

/** Tries each separator until one yields a header. */
export function findHeader(
  text: string,
  isHeader: (names: readonly string[], rows: readonly Row[], at: number) => boolean,
  candidates = separators,
): Layout | undefined {
  for (const separator of candidates) {
    const rows = firstRows(text, separator);
    const at = rows.findIndex((row, index) => isHeader(row.map(columnName), rows, index));
    if (at < 0) continue;
    const below = rows.slice(at + 1);
    const rowsAbove = at + (isRule(below[0]) ? 2 : 1);
    const data = rows.slice(rowsAbove).filter((row) => !isBlank(row));
    const header = withRowNames(rows[at]!, data);
    return { separator: header.length === 1 ? oneColumn : separator, rowsAbove, header, first: data[0] };
  }
  return undefined;
}

/**
 * Returns the layout of a JSON file, or undefined for any other format.
 * @throws {ImportFileError}
 */
export async function findRecords(file: string): Promise<Layout | undefined> {
  const records = detectRecordPath(await readBeginning(file));
  if (records === undefined) return undefined;
  const { header, rows } = await readRecordHeader(file, records);
  return { separator: '', records, rowsAbove: 0, header, first: rows[0] };
}

/** Finds the first row of a table without a header. */
export function findFirstRow(text: string, isData: (row: Row, next: Row | undefined) => boolean): Layout | undefined {
  for (const separator of withSpaces) {
    const rows = firstRows(text, separator);
    const at = rows.findIndex((row) => !isCommentOrBlank(row));
    const next = rows.slice(at + 1).find((row) => !isCommentOrBlank(row));
    if (at >= 0 && isData(rows[at]!, next)) return { separator, rowsAbove: at, header: undefined, first: rows[at] };
  }
  return undefined;
}

/** R numbers the rows, and its header has no name for that column. */
function withRowNames(header: Row, data: readonly Row[]): Row {
  const numbers = data.map(([first]) => (/^\d+$/.test(first!.trim()) ? Number(first) : NaN));
  const areNumbered = data.length > 1 && numbers.every((number, at) => at === 0 || number > numbers[at - 1]!);
  const areWider = data.every((row) => row.length === header.length + 1 && row.at(-1)!.trim() !== '');
  // If no ids follow the numbers, they are the ids, and the unnamed column is another one.
  const areIds = /\bid$/.test(normalizeName(header[0]!)) && data.some((row) => !/^\S*\d\S*$/.test(row[1]?.trim() ?? ''));
  return areNumbered && areWider && !areIds ? ['', ...header] : header;
}

/** Recognizes the line under the header in Markdown tables and database output. */
function isRule(row: Row | undefined): boolean {
  return row !== undefined && !isBlank(row) && row.every((cell) => /^:?[-+]*:?$/.test(cell.trim()));
}

/** Recognizes blank rows, comments and Excel's `sep=` line. */
export function isCommentOrBlank(row: Row): boolean {
  return isBlank(row) || /^\s*(?:#|%|sep=)/i.test(row[0]!);
}

/** Concatenated files repeat their header, possibly with the columns in a different order. */
export function isRepeatedHeader(row: Row, header: Row | undefined): boolean {
  if (header === undefined || header.length < 2) return false;
  return header.every((name) => row.some((cell) => isSameName(cell, name)) || name === '');
}

/** Returns an error message if a repeated header has a different column order. */
export function checkRepeatedHeader(row: Row, header: Row): string | undefined {
  const names = row.length < header.length && header[0] === '' ? ['', ...row] : row;
  if (header.every((name, at) => isSameName(names[at] ?? '', name))) return undefined;
  return 'a second header has the columns in a different order: import the two tables separately';
}

function isSameName(one: string, other: string): boolean {
  return one.trim().length === other.trim().length && one.trim().toLowerCase() === other.trim().toLowerCase();
}

/** Normalizes "Follower ID", "follower_id" and "followerId" to "follower". */
export function columnName(cell: string): string {
  return normalizeName(cell).replace(/ (?:id|handle|name|number)$/, '');
}

import { readBeginning } from './lines.ts';
import { readRecordHeader, readRecordRows } from './record-rows.ts';
import { type RecordPath, recordPathOf } from './records.ts';
import { firstRows, isBlank, oneColumn, readCells, type Row, type RowBatch } from './rows.ts';

/** Where a table lies in its file. */
export interface Layout {
  readonly separator: string;
  /** Of a JSON file: where its rows stand. */
  readonly records?: RecordPath;
  /** What stands above the first row of data: titles, notes, blank rows and the header. */
  readonly rowsAbove: number;
  /** Cells of the header, as they are; undefined where the table has none. */
  readonly header: Row | undefined;
  /** The first row of data, if the beginning of the file has one. */
  readonly first: Row | undefined;
}

/** @throws {ImportFileError} */
export function readRows(file: string, { separator, records, header }: Layout): AsyncGenerator<RowBatch> {
  return records === undefined ? readCells(file, separator) : readRecordRows(file, records, header!);
}

/** What stands between the cells of a row. Lists from research have spaces. */
export const separators: readonly string[] = ['\t', ';', ',', '|'];
export const withSpaces: readonly string[] = [...separators, ' '];

/** Finds a header with the first separator that shows one. */
export function findHeader(
  text: string,
  isHeader: (names: readonly string[], rows: readonly Row[], at: number) => boolean,
  among = separators,
): Layout | undefined {
  for (const separator of among) {
    const rows = firstRows(text, separator);
    const at = rows.findIndex((row, place) => isHeader(row.map(columnName), rows, place));
    if (at < 0) continue;
    const below = rows.slice(at + 1);
    const rowsAbove = at + (isRule(below[0]) ? 2 : 1);
    const data = rows.slice(rowsAbove).filter((row) => !isBlank(row));
    const header = withRowNames(rows[at]!, data);
    return { separator: header.length === 1 ? oneColumn : separator, rowsAbove, header, first: data[0] };
  }
  return undefined;
}

/** The table in a JSON file; undefined for any other file. @throws {ImportFileError} */
export async function findRecords(file: string): Promise<Layout | undefined> {
  const records = recordPathOf(await readBeginning(file));
  if (records === undefined) return undefined;
  const { header, rows } = await readRecordHeader(file, records);
  return { separator: '', records, rowsAbove: 0, header, first: rows[0] };
}

/** Finds the first row of a table without a header. */
export function findFirstRow(text: string, isData: (row: Row, next: Row | undefined) => boolean): Layout | undefined {
  for (const separator of withSpaces) {
    const rows = firstRows(text, separator);
    const at = rows.findIndex((row) => !isNote(row));
    const next = rows.slice(at + 1).find((row) => !isNote(row));
    if (at >= 0 && isData(rows[at]!, next)) return { separator, rowsAbove: at, header: undefined, first: rows[at] };
  }
  return undefined;
}

/** R numbers the rows, and its header has no name for that column. */
function withRowNames(header: Row, data: readonly Row[]): Row {
  const numbers = data.map(([first]) => (/^\d+$/.test(first!.trim()) ? Number(first) : NaN));
  const areNumbered = data.length > 1 && numbers.every((number, at) => at === 0 || number > numbers[at - 1]!);
  const areWider = data.every((row) => row.length === header.length + 1 && row.at(-1)!.trim() !== '');
  return areNumbered && areWider ? ['', ...header] : header;
}

/** The line under the header, in Markdown and in what databases print. */
function isRule(row: Row | undefined): boolean {
  return row !== undefined && !isBlank(row) && row.every((cell) => /^\s*:?[-+]*:?\s*$/.test(cell));
}

/** Blank rows, notes of programs, and the line with which Excel is told the separator. */
export function isNote(row: Row): boolean {
  return isBlank(row) || /^\s*(?:#|%|sep=)/i.test(row[0]!);
}

/** Files that were put together bring their header again, perhaps in another order. */
export function isHeaderAgain(row: Row, header: Row | undefined): boolean {
  if (header === undefined || header.length < 2) return false;
  return header.every((name) => row.some((cell) => isSameName(cell, name)) || name === '');
}

/** Undefined where the rows below a second header can be read as those above it. */
export function whyOtherHeader(row: Row, header: Row): string | undefined {
  const names = row.length < header.length && header[0] === '' ? ['', ...row] : row;
  if (header.every((name, at) => isSameName(names[at] ?? '', name))) return undefined;
  return 'a second header has the columns in another order: import the two tables one by one';
}

function isSameName(one: string, other: string): boolean {
  return one.trim().length === other.trim().length && one.trim().toLowerCase() === other.trim().toLowerCase();
}

/** "Follower ID", "follower_id" and "followerId" are one name: "follower". */
export function columnName(cell: string): string {
  return wholeName(cell).replace(/ (?:id|handle|name|number)$/, '');
}

/** In lower case, with spaces between the words. */
export function wholeName(cell: string): string {
  return cell
    .trim()
    .replace(/([a-z])([A-Z])/g, '$1 $2')
    .toLowerCase()
    .replace(/[\s_.-]+/g, ' ');
}

import Papa from 'papaparse';
import { limits } from '../../config/limits.ts';
import { ImportFileError } from './import-file-error.ts';
import type { InputFile } from './input-file.ts';
import { readText } from './lines.ts';
import type { CsvParser } from '../../text/list-table.ts';

export type Row = readonly string[];

/** A batch of CSV rows. Quoted cells may contain separators, line breaks and doubled quotation marks. */
export interface RowBatch {
  readonly rows: readonly Row[];
  /** The 1-based line on which a row starts. */
  lineOf(row: number): number;
}

/** For the readers that are shared with the site. */
export const csvParser: CsvParser = Papa;

/** A separator that does not occur in text, so that each line is one cell. */
export const oneColumn = Papa.UNIT_SEP;

/** Databases and R do not write standard CSV by default, so even an untouched export can be misread. */
export const quotingAdvice =
  'export the table again as standard CSV (in psql: COPY … CSV HEADER, in R: write.csv) or as JSON, or put each text in quotation marks and double those inside it';

/** @throws {ImportFileError} */
export async function* readCells(file: InputFile, separator: string): AsyncGenerator<RowBatch> {
  let rest = '';
  let restLine = 1;
  for await (const { firstLine, text } of readText(file)) {
    const line = rest === '' ? firstLine : restLine;
    const block = `${rest}${text}\n`;
    const end = endOfRows(block, separator);
    rest = block.slice(end);
    if (rest !== '') restLine = line + lineEnds(block.slice(0, end));
    if (rest.length > limits.importLineBytesMax) throw unclosed(file, restLine);
    if (end > 0) yield parseBatch(file, separator, line, block.slice(0, end - 1));
  }
  if (rest !== '') throw unclosed(file, restLine);
}

/** Parses enough rows to see the titles, the header and some data. Syntax errors are ignored. */
export function firstRows(text: string, separator: string): readonly Row[] {
  const commentLines = lineEnds(/^(?:[#%].*\n)*/.exec(text)![0]);
  return Papa.parse<string[]>(separator === ' ' ? collapseSpaces(text) : text, {
    delimiter: separator,
    newline: '\n',
    preview: commentLines + 20,
  }).data;
}

/** Collapses the spaces that align columns, except inside quoted cells. */
function collapseSpaces(text: string): string {
  if (!/ {2}|^ | $/m.test(text)) return text;
  return text.replace(/"[^"]*"|(^ +| +$)|( {2,})/gm, (found, edge?: string, gap?: string) => (edge ? '' : gap ? ' ' : found));
}

export function isBlank(row: Row): boolean {
  return row.every((cell) => cell.trim() === '');
}

function parseBatch(file: InputFile, separator: string, firstLine: number, block: string): RowBatch {
  const text = separator === ' ' ? collapseSpaces(block) : block;
  // Fast path for text without quotation marks. It halves the time to read a follows file.
  if (!text.includes('"')) return { rows: text.split('\n').map((line) => line.split(separator)), lineOf: (row) => firstLine + row };
  const { data: rows, errors } = Papa.parse<string[]>(text, { delimiter: separator, newline: '\n' });
  const lines = [firstLine];
  const lineOf = (row: number): number => {
    for (const cells of rows.slice(lines.length - 1, row)) lines.push(lines.at(-1)! + 1 + lineEnds(cells.join('')));
    return lines[row] ?? lines.at(-1)!;
  };
  const [error] = errors;
  if (error === undefined) return { rows, lineOf };
  throw new ImportFileError(file, lineOf(error.row ?? 0), `unbalanced quotation marks: ${quotingAdvice}`);
}

/** Returns the offset after the last line break that is outside a quoted cell. A mark within a cell, as in 27", opens none. */
function endOfRows(block: string, separator: string): number {
  if (!block.includes('"')) return block.length;
  const breakOrQuotedCell = new RegExp(`\n|"(?<=(?:^|[\n${separator}])")[^"]*(?:""[^"]*)*"?`, 'g');
  let end = 0;
  for (const { 0: found, index } of block.matchAll(breakOrQuotedCell)) if (found === '\n') end = index + 1;
  return end;
}

function unclosed(file: InputFile, line: number): ImportFileError {
  return new ImportFileError(file, line, `a quoted cell starts here but is never closed: ${quotingAdvice}`);
}

function lineEnds(text: string): number {
  let found = 0;
  for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) found++;
  return found;
}

import Papa from 'papaparse';
import { limits } from '../../../config/limits.ts';
import { ImportFileError } from './import-file-error.ts';
import type { InputFile } from './input-file.ts';
import { readText } from './lines.ts';

export type Row = readonly string[];

/** Some rows of a table, as a spreadsheet saves it: a cell in quotation marks may hold separators, line ends and marks written twice. */
export interface RowBatch {
  readonly rows: readonly Row[];
  /** Number of the line in which a row begins, from 1. */
  lineOf(row: number): number;
}

/** Stands for no separator: each line is one cell. */
export const oneColumn = Papa.UNIT_SEP;

/** @throws {ImportFileError} */
export async function* readCells(file: InputFile, separator: string): AsyncGenerator<RowBatch> {
  let rest = '';
  let restLine = 1;
  for await (const { firstLine, text } of readText(file)) {
    const line = rest === '' ? firstLine : restLine;
    const block = `${rest}${text}\n`;
    const end = endOfRows(block);
    rest = block.slice(end);
    if (rest !== '') restLine = line + lineEnds(block.slice(0, end));
    if (rest.length > limits.importLineBytesMax) throw unclosed(file, restLine);
    if (end > 0) yield parseBatch(file, separator, line, block.slice(0, end - 1));
  }
  if (rest !== '') throw unclosed(file, restLine);
}

/** The first rows of a text, with whatever is wrong in them: enough to see titles, the header and some data. */
export function firstRows(text: string, separator: string): readonly Row[] {
  const notes = lineEnds(/^(?:[#%].*\n)*/.exec(text)![0]);
  return Papa.parse<string[]>(separator === ' ' ? squeezed(text) : text, { delimiter: separator, newline: '\n', preview: notes + 20 }).data;
}

/** With one space between the cells, where a program has aligned them. Quoted cells stay as they are. */
function squeezed(text: string): string {
  if (!/ {2}|^ | $/m.test(text)) return text;
  return text.replace(/"[^"]*"|(^ +| +$)|( {2,})/gm, (found, edge?: string, gap?: string) => (edge ? '' : gap ? ' ' : found));
}

export function isBlank(row: Row): boolean {
  return row.every((cell) => cell.trim() === '');
}

function parseBatch(file: InputFile, separator: string, firstLine: number, block: string): RowBatch {
  const text = separator === ' ' ? squeezed(block) : block;
  // Without quotation marks there is nothing to parse. A list of follows is read in half the time so.
  if (!text.includes('"')) return { rows: text.split('\n').map((line) => line.split(separator)), lineOf: (row) => firstLine + row };
  const { data: rows, errors } = Papa.parse<string[]>(text, { delimiter: separator, newline: '\n' });
  const lines = [firstLine];
  const lineOf = (row: number): number => {
    for (const cells of rows.slice(lines.length - 1, row)) lines.push(lines.at(-1)! + 1 + lineEnds(cells.join('')));
    return lines[row] ?? lines.at(-1)!;
  };
  const [error] = errors;
  if (error === undefined) return { rows, lineOf };
  const what = 'the quotation marks do not pair up: a cell begins and ends with one, and one inside of it is written twice';
  throw new ImportFileError(file, lineOf(error.row ?? 0), text.includes('\\"') ? `${what} (in R: write.csv)` : what);
}

/** Behind the last line end that is not inside of a cell: an even number of quotation marks stands before it. */
function endOfRows(block: string): number {
  let isOpen = marks(block) % 2 === 1;
  let end = block.length;
  while (isOpen && end > 0) {
    const start = block.lastIndexOf('\n', end - 2) + 1;
    isOpen = marks(block.slice(start, end)) % 2 === 0;
    end = start;
  }
  return end;
}

function unclosed(file: InputFile, line: number): ImportFileError {
  return new ImportFileError(file, line, 'a quotation mark opens a cell here, and none closes it');
}

const marks = (text: string): number => count(text, '"');
const lineEnds = (text: string): number => count(text, '\n');

function count(text: string, character: string): number {
  let found = 0;
  for (let at = text.indexOf(character); at >= 0; at = text.indexOf(character, at + 1)) found++;
  return found;
}

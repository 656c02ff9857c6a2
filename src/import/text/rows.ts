import Papa from 'papaparse';
import { limits } from '../../config/limits.ts';
import { countLineFeeds } from './decode.ts';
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
  // Papa Parse's own streams use this parser too, but they buffer an unclosed cell without limit, and its Node.js stream drops errors.
  const parser = new Papa.Parser({ delimiter: separator, newline: '\n' });
  let rest = '';
  let restLine = 1;
  for await (const { firstLine, text } of readText(file)) {
    const block = separator === ' ' ? collapseSpaces(`${rest}${text}\n`) : `${rest}${text}\n`;
    // The last argument leaves an incomplete row unparsed.
    const { data: rows, errors, meta } = parser.parse(block, 0, true) as Papa.ParseResult<Row>;
    const lineOf = lineFinder(rows, rest === '' ? firstLine : restLine);
    if (errors[0]) throw new ImportFileError(file, lineOf(errors[0].row ?? 0), `unbalanced quotation marks: ${quotingAdvice}`);
    rest = block.slice(meta.cursor);
    if (rest !== '') restLine = lineOf(rows.length);
    if (rest.length > limits.importLineBytesMax) break;
    if (rows.length > 0) yield { rows, lineOf };
  }
  if (rest !== '') throw new ImportFileError(file, restLine, `a quoted cell starts here but is never closed: ${quotingAdvice}`);
}

/** Parses enough rows to see the titles, the header and some data. Syntax errors are ignored. */
export function firstRows(text: string, separator: string): readonly Row[] {
  const commentLines = countLineFeeds(/^(?:[#%].*\n)*/.exec(text)![0]);
  return Papa.parse<string[]>(separator === ' ' ? collapseSpaces(text) : text, {
    delimiter: separator,
    newline: '\n',
    preview: commentLines + 20,
  }).data;
}

/** Collapses the spaces that align columns, except inside quoted cells, of which the last may still be open. */
function collapseSpaces(text: string): string {
  if (!/ {2}|^ | $/m.test(text)) return text;
  return text.replace(/(?<!\S)"[^"]*(?:""[^"]*)*"?|(^ +| +$)|( {2,})/gm, (found, edge?: string, gap?: string) =>
    edge ? '' : gap ? ' ' : found,
  );
}

export function isBlank(row: Row): boolean {
  return row.every((cell) => cell.trim() === '');
}

/** Counts lines only on demand, because most batches need no line number. */
function lineFinder(rows: readonly Row[], firstLine: number): RowBatch['lineOf'] {
  const lines = [firstLine];
  return (row) => {
    for (const cells of rows.slice(lines.length - 1, row)) lines.push(lines.at(-1)! + 1 + countLineFeeds(cells.join('')));
    return lines[row] ?? lines.at(-1)!;
  };
}

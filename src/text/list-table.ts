import { findMark } from './row-marks.ts';

// Reads the short lists that people bring from other servers, also after a spreadsheet has saved them. The site and the server share it.

/** Callers pass Papa Parse, because code that is shared with the site imports no packages. */
export interface CsvParser {
  parse(
    text: string,
    options: { delimiter: string; newline: '\n'; preview?: number },
  ): { data: string[][]; errors: { row?: number | undefined }[] };
}

export interface ListFormat {
  /** The columns that are read, in lowercase letters only. A row that names the first one is a header. */
  readonly columns: readonly [string, ...string[]];
  /** The columns of a file without a header. */
  readonly defaultColumns: readonly string[];
  /** Familiar columns that are not read. They are reported only if they contain something. */
  readonly unsupported: readonly string[];
}

export interface ListRow {
  /** 1-based. */
  readonly line: number;
  readonly text: string;
  /** Its quotation marks are unbalanced. */
  readonly isMalformed: boolean;
  /** A column marks it as private or deleted. */
  readonly isExcluded: boolean;
  /** Returns an empty string for a missing column. */
  readonly cell: (column: string) => string;
}

export interface ListTable {
  /** Empty if the file has no header. */
  readonly header: readonly string[];
  readonly rows: readonly ListRow[];
  /** As the file spells them. */
  readonly unusedColumns: readonly string[];
  /** The first cell that may mark its row as private or deleted. Import nothing if there is one. */
  readonly unclear: { readonly line: number; readonly column: string } | undefined;
}

const delimiters = [',', ';', '\t', '|'];
const titleRowsMax = 20;
const columnsMax = 100;
const nameLengthMax = 80;

/** `#Reject Media`, `reject_media` and `rejectMedia` are one name. A cell with a dot or an @ is a value. */
const toKey = (cell: string): string => (cell.length > nameLengthMax ? '' : cell.toLowerCase().replaceAll(/[^a-z\d.@]/g, ''));
const isBlankOrComment = (row: readonly string[]): boolean => /^\s*(?:#|sep=|$)/i.test(row.join(''));
const countFilled = (row: readonly string[]): number => row.filter((cell) => cell.trim() !== '').length;

export function readListTable(content: string, csv: CsvParser, format: ListFormat): ListTable {
  const text = content.replaceAll(/\r\n?/g, '\n').replaceAll('\uFEFF', '');
  const isHeader = (row: readonly string[]) =>
    row.some((cell) => toKey(cell) === format.columns[0]) && !row.some((cell) => /\w[.@]\w/.test(cell));
  const delimiter = findDelimiter(text, csv, isHeader);
  const { data, errors } = csv.parse(text, { delimiter, newline: '\n' });
  const malformed = new Set(errors.map(({ row }) => row));
  const headerIndex = data.findIndex((row) => isHeader(row));
  const rows: ListRow[] = [];
  const unused = new Set<string>();
  let columns = describeColumns(format.defaultColumns, format);
  let unclear: ListTable['unclear'];
  let nextLine = 1;
  for (const [index, row] of data.entries()) {
    const line = nextLine;
    nextLine += row.join('').split('\n').length;
    // Concatenated files repeat their header.
    if (isHeader(row)) columns = describeColumns(row, format);
    const isTitle = index < headerIndex && countFilled(row) === 1 && !/^\S+[.@]\S+$/.test(row.join('').trim());
    if (isHeader(row) || isTitle || isBlankOrComment(row)) continue;
    let isExcluded = false;
    for (const { at, name, isFamiliar, mark } of columns.others) {
      const verdict = mark?.(row[at] ?? '');
      if (verdict === 'unclear') unclear ??= { line, column: name };
      else if (verdict === 'skip') isExcluded = true;
      else if (!mark && (!isFamiliar || !/^(?:false|0|)$/i.test(row[at]?.trim() ?? ''))) unused.add(name);
    }
    const { keys } = columns;
    const cell = (column: string) => row[keys.indexOf(column)]?.trim() ?? '';
    rows.push({ line, text: row.join(delimiter), isMalformed: malformed.has(index), isExcluded, cell });
  }
  return { header: data[headerIndex]?.map(toKey) ?? [], rows, unusedColumns: [...unused].slice(0, columnsMax), unclear };
}

function describeColumns(header: readonly string[], { columns, unsupported }: ListFormat) {
  const keys = header.slice(0, columnsMax).map(toKey);
  const others = keys.flatMap((key, at) => {
    const [name, isFamiliar] = [header[at]!.trim().replace(/^#/, '').slice(0, nameLengthMax), unsupported.includes(key)];
    if (name === '' || columns.includes(key)) return [];
    return { at, name, isFamiliar, mark: isFamiliar ? undefined : findMark(name) };
  });
  return { keys, others };
}

/** Chooses the delimiter that splits the header, or else the first row, into the most cells. */
function findDelimiter(text: string, csv: CsvParser, isHeader: (row: readonly string[]) => boolean): string {
  const scores = delimiters.map((delimiter) => {
    const { data } = csv.parse(text, { delimiter, newline: '\n', preview: titleRowsMax });
    const header = data.find((row) => isHeader(row));
    return header ? columnsMax + header.length : Math.min(columnsMax, data.find((row) => !isBlankOrComment(row))?.length ?? 0);
  });
  return delimiters[scores.indexOf(Math.max(...scores))]!;
}

/** Explains `ListTable.unclear` to an operator. */
export function describeUnclear(column: string): string {
  return `the column ${JSON.stringify(column)} may mark this row as private or deleted, but its meaning is unclear: remove such rows, and then the column`;
}

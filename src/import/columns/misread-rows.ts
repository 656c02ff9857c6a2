import { parseBoolean } from '../../text/cells.ts';
import { isRestrictingWord } from '../../text/row-marks.ts';
import { type DetailColumns, isFilled } from '../post-details.ts';
import type { Layout } from '../text/layout.ts';
import { isBlank, quotingAdvice, type Row } from '../text/rows.ts';
import type { SurveyedColumns } from './survey.ts';

// A file that was written without regard to quoting can be valid CSV by accident, and then has other rows or cells than its writer meant.

interface Table {
  readonly layout: Layout;
  readonly text: number;
  readonly details?: DetailColumns | undefined;
  readonly surveyed?: SurveyedColumns;
  readonly isQuotingTrusted?: boolean;
}

/** Returns an error message if the row has a second plausible reading. */
export function checkQuoting(row: Row, table: Table): string | undefined {
  const { records, separator, header = [] } = table.layout;
  // Only R separates posts by spaces, and it quotes every text.
  if (table.isQuotingTrusted || records !== undefined || separator === ' ' || header.length < 2) return undefined;
  if (hasSwallowedRows(row, table))
    return `a quoted cell starts here whose lines look like rows of this table. If they are rows, ${quotingAdvice}. Only if they are one text, pass --posts-format table, which publishes them as one post`;
  if (hasSplitText(row, table))
    return 'the text seems to continue in the next cell, which shifts the later columns. If it does, put quotation marks around the whole text. If it does not, pass --posts-format table';
  return undefined;
}

/** A text that starts with a quotation mark extends to the next text that ends with one. */
function hasSwallowedRows(row: Row, table: Table): boolean {
  const at = row.findIndex((cell) => cell.includes('\n'));
  if (at < 0) return false;
  const parts = row[at]!.split('\n').map((line) => splitLine(line, table.layout));
  if (parts.every((cells) => cells.length === 1)) return false;
  const [before, after] = [row.slice(0, at), row.slice(at + 1)];
  const lines = parts.with(0, [...before, ...parts[0]!]);
  // A cell that the row has in both readings is no evidence.
  const isHidden = (line: Row, index: number) => isRestricted(line, table, index === 0 ? at + 1 : 0);
  if (lines.some((line, index) => line.length > table.text && isHidden(line, index))) return true;
  const isLikeRow = (line: Row) => line.length >= row.length && hasSimilarCells(line, row, at);
  const whole = lines.with(lines.length - 1, [...parts.at(-1)!, ...after]);
  // If the first line even has a value for a mark, the others need not be complete.
  const hasMark = table.surveyed?.marks.some((mark) => mark.at > at && isValue(whole[0]![mark.at] ?? ''));
  return (hasMark ? whole.slice(0, 1) : whole).every((line) => isBlank(line) || isLikeRow(line));
}

/** An unquoted comma in the text moves the later cells to the right, which a short row or an unnamed column has room for. */
function hasSplitText(row: Row, table: Table): boolean {
  const next = table.text + 1;
  const isSentence = row[next]?.startsWith(' ') && !isSpaced(table.layout);
  const isNumber = table.layout.separator === ',' && /^\d{3}\b/.test(row[next] ?? '') && /\d$/.test(row[table.text]!);
  if (!(isSentence || isNumber) || isRestricted(row, table)) return false;
  if (table.layout.header!.some((name, at) => at >= next && name.trim() === '' && isFilled(row[at]))) return true;
  const end = row.findIndex((cell, at) => at > next && !cell.startsWith(' '));
  return !isNumber && end >= 0 && isRestricted(row.toSpliced(next, end - next), table);
}

/** Unless a table has a space after every separator, that space is the sign of a sentence. */
const isSpaced = ({ header = [], first = [] }: Layout): boolean =>
  [header, first].some((row) => row.length > 1 && row.slice(1).every((cell) => cell.startsWith(' ')));

const splitLine = (line: string, layout: Layout): Row =>
  line.split(isSpaced(layout) ? layout.separator : new RegExp(`[${layout.separator}](?! )`));

/** Whether a flag, a date or a word such as "private" keeps the row from the public, in a column from `from` on. */
function isRestricted(row: Row, { surveyed, details }: Table, from = 0): boolean {
  const says = (at: number, test: (cell: string) => boolean | undefined) => at >= from && isFilled(row[at]) && test(row[at]!);
  return [
    surveyed?.marks.some(({ at, mark }) => says(at, (cell) => isValue(cell) && mark(cell) !== 'keep')),
    details?.visibility.some((at) => says(at, isRestrictingWord)),
    details?.protected.some((at) => says(at, parseBoolean)),
  ].includes(true);
}

const isValue = (cell: string): boolean => parseBoolean(cell) !== undefined || /^\s*\d[\d/.-]{5}/.test(cell) || isRestrictingWord(cell);

function hasSimilarCells(line: Row, row: Row, except: number): boolean {
  const compared = [...row.keys()].filter((at) => at !== except && isFilled(row[at]) && isFilled(line[at]));
  return compared.filter((at) => kindOf(row[at]!) === kindOf(line[at]!)).length * 2 > compared.length;
}

function kindOf(cell: string): 'number' | 'flag' | 'word' | 'prose' {
  if (/^\d[\d\s:./+TZ-]*$/.test(cell.trim())) return 'number';
  if (parseBoolean(cell) !== undefined) return 'flag';
  return /^@?[\w-]+$/.test(cell.trim()) ? 'word' : 'prose';
}

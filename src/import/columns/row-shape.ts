import { normalizeName } from '../../text/cells.ts';
import { counted } from '../../text/counted.ts';
import { findGeneralMark } from '../../text/row-marks.ts';
import type { DetailColumns } from '../post-details.ts';
import type { Layout } from '../text/layout.ts';
import { isBlank, type Row } from '../text/rows.ts';
import { quote } from '../users.ts';
import type { ColumnContext, MarkColumn } from './marks.ts';

// Programs and editors omit or add empty cells at the end of a row. But a row also has the wrong length if it was cut off, or if its text
// has an unquoted separator or line break. An empty cell is then no evidence that the row is public.

interface Table {
  readonly layout: Layout;
  readonly text: number;
  readonly details?: DetailColumns | undefined;
  readonly guards?: readonly number[];
}

/** Returns the columns that can keep a row from the public, unless the operator has said that an empty cell there does not. */
export function findGuardColumns({ layout, details }: Table, marks: readonly MarkColumn[], { chosenValues }: ColumnContext): number[] {
  if (layout.records !== undefined) return [];
  // A column such as `deleted_at` is empty in every ordinary row, and one such as `type` rarely marks anything.
  const flags = marks.filter(({ name }) => !/ (?:at|on|date|time|by)$/.test(normalizeName(name)) && !findGeneralMark(name));
  return [...(details?.visibility ?? []), ...(details?.protected ?? []), ...flags.map(({ at }) => at)].filter(
    (at) => layout.header![at]!.trim() !== '' && !chosenValues?.isKept(layout.header![at]!, ''),
  );
}

/** Returns an error message if the row may have lost the cell that restricts it. */
export function checkGuardCells(row: Row, { layout: { header = [] }, guards = [] }: Table): string | undefined {
  const mayBeShifted = (at: number) => row.length > header.length && row[at]!.trim() === '' && !isBlank(row.slice(at));
  const lost = guards.find((at) => at >= row.length || mayBeShifted(at));
  if (lost === undefined) return undefined;
  const column = header[lost]!.trim();
  const pair = quote(`${column}=`);
  return `the row has ${counted(row.length, 'cell')} instead of ${header.length}, and no value for ${quote(column)}. Correct the row, or add --keep-values ${pair} to publish such rows, or --skip-values ${pair} to skip them`;
}

/** Recognizes the count that a database client prints below its rows. */
export function isRowCount(row: Row, { layout: { header, records } }: Table): boolean {
  return header !== undefined && records === undefined && row.length === 1 && /^\(\d+ rows?(?: affected)?\)$/.test(row[0]!.trim());
}

/** Recognizes the header of an appended table with other columns, whose marks would go unnoticed. */
export function isOtherHeader(row: Row, { layout: { header, records }, text }: Table): boolean {
  if (header === undefined || records !== undefined || !row.includes(header[text]!)) return false;
  return header.some((name, at) => at !== text && name !== '' && row.includes(name));
}

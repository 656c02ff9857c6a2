import { systemClock } from '../../platform/clock.ts';
import { findAddressMark, findGeneralMark, findMark, type Mark, type Verdict } from '../../text/row-marks.ts';
import type { InputFile } from '../text/input-file.ts';
import type { Row } from '../text/rows.ts';
import { quote } from '../users.ts';
import type { ChosenValues } from './chosen-values.ts';
import { isFutureDate, isPublicationDateName } from './dates.ts';
import type { IgnoredParts } from './ignored.ts';

export interface ColumnContext {
  readonly ignored: IgnoredParts;
  /** Columns that do not mark rows as private or deleted, whatever their names suggest. */
  readonly ignoreColumns?: readonly string[] | undefined;
  readonly chosenValues?: ChosenValues;
  /** What becomes of a row that names a channel, a group or a recipient. By default, it is unclear. */
  readonly ifAddressed?: Verdict;
}

/** A column that can mark a row as private or deleted. */
export interface MarkColumn {
  readonly name: string;
  readonly at: number;
  readonly mark: Mark;
}

export interface Excluded {
  /** The name of the column. */
  readonly excludedBy: string;
}

/** Returns the column that excludes the row, an error message, or undefined for a row to import. */
export function checkMarks(row: Row, columns: readonly MarkColumn[] = []): Excluded | string | undefined {
  let problem: string | undefined;
  for (const { name, at, mark } of columns) {
    const verdict = mark(row[at] ?? '');
    if (verdict === 'skip') return { excludedBy: name };
    if (verdict === 'unclear') problem ??= describeUnclearCell(name, row[at] ?? '');
  }
  return problem;
}

function describeUnclearCell(column: string, cell: string): string {
  const pair = quote(`${column}=${cell.trim()}`);
  // A value can be chosen only if the operator can copy it from this message.
  const choice =
    pair.includes('…') || pair.includes(',')
      ? 'Remove the rows that must not be imported'
      : `Add --skip-values ${pair} to skip such rows, or --keep-values ${pair} to import them`;
  return `the column ${quote(column)} may mark this row as private or deleted, but ${quote(cell)} is unclear there. ${choice}. If the column marks nothing, add --ignore-columns ${quote(column)}`;
}

export const excludedReason = (kind: string, column: string): string => `${kind} that the column ${quote(column)} excludes`;

/** Returns undefined for a column that is no mark, or that the operator has chosen to ignore. */
export function findMarkUnlessIgnored(name: string, { ignoreColumns = [], chosenValues, ifAddressed }: ColumnContext): Mark | undefined {
  const isIgnored = ignoreColumns.some((each) => each.toLowerCase() === name.trim().toLowerCase());
  const mark = isIgnored
    ? undefined
    : withoutScheduled(name, findMark(name) ?? findGeneralMark(name) ?? findAddressMark(name, ifAddressed));
  return chosenValues?.applyTo(name, mark) ?? mark;
}

/** A row whose date of publication lies ahead has not been published. */
function withoutScheduled(name: string, mark: Mark | undefined): Mark | undefined {
  if (mark === undefined || !isPublicationDateName(name)) return mark;
  const now = systemClock.now();
  return (cell) => (isFutureDate(cell, now) ? 'skip' : mark(cell));
}

/** Returns the mark of a column that the caller does not read. It reports the column as ignored if it is none, or probably none. */
export function accountFor(name: string, file: InputFile, reading: ColumnContext): Mark | undefined {
  const mark = findMarkUnlessIgnored(name, reading);
  if (mark === undefined || findGeneralMark(name) || findAddressMark(name)) reading.ignored.add(file, 'columns', [name]);
  return mark;
}

import { systemClock } from '../../platform/clock.ts';
import { findAddressMark, findGeneralMark, findMark, judgeUnnamed, type Mark, type Verdict } from '../../text/row-marks.ts';
import { isFilled } from '../post-details.ts';
import type { InputFile } from '../text/input-file.ts';
import type { Row } from '../text/rows.ts';
import { quote } from '../users.ts';
import type { ChosenValues } from './chosen-values.ts';
import type { Convention } from './conventions.ts';
import type { IgnoredParts } from './ignored.ts';
import { createPublicationMark, isPublicationDateName } from './publication-dates.ts';

export interface ColumnContext {
  readonly ignored: IgnoredParts;
  /** Columns that do not mark rows as private or deleted, whatever their names suggest. */
  readonly ignoreColumns?: readonly string[] | undefined;
  readonly chosenValues?: ChosenValues;
  /** What becomes of a row that names a channel, a group or a recipient. By default, it is unclear. */
  readonly ifAddressed?: Verdict;
  readonly conventions?: ReadonlyMap<string, Convention>;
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
  const dates = isPublicationDateName(column) && /\d/.test(cell) ? ' Write dates as in 2019-03-04.' : '';
  return `the column ${quote(column)} may mark this row as private or deleted, but ${quote(cell)} is unclear there.${dates} ${choice}. If the column marks nothing, add --ignore-columns ${quote(column)}`;
}

export const excludedReason = (kind: string, column: string): string => `${kind} that the column ${quote(column)} excludes`;

/** Returns undefined for a column that is no mark, or that the operator has chosen to ignore. */
export function findMarkUnlessIgnored(name: string, context: ColumnContext, fallback?: Mark): Mark | undefined {
  const isIgnored = context.ignoreColumns?.some((each) => each.toLowerCase() === name.trim().toLowerCase());
  const mark = isIgnored ? undefined : (findColumnMark(name, context) ?? fallback);
  return context.chosenValues?.applyTo(name, mark) ?? mark;
}

function findColumnMark(name: string, { ifAddressed, conventions }: ColumnContext): Mark | undefined {
  const mark = findMark(name) ?? findGeneralMark(name) ?? findAddressMark(name, ifAddressed);
  const convention = conventions?.get(name.trim());
  if (convention === 'states-published') return mark && ((cell) => (isFilled(cell) ? mark(cell) : 'unclear'));
  return isPublicationDateName(name) ? createPublicationMark(mark, systemClock.now(), convention) : mark;
}

/** Returns the mark of a column that the caller does not read. It reports the column as ignored if it is none, or probably none. */
export function accountFor(name: string, file: InputFile, reading: ColumnContext): Mark | undefined {
  const mark = findMarkUnlessIgnored(name, reading);
  if (mark === undefined || findGeneralMark(name) || findAddressMark(name)) reading.ignored.add(file, 'columns', [name]);
  return mark;
}

/** Spreadsheets save empty columns, so one without a name is reported as ignored only once a row has a value in it. */
export function accountForUnnamed(label: string, file: InputFile, reading: ColumnContext): Mark {
  const mark = findMarkUnlessIgnored(label, reading, judgeUnnamed);
  let isReported = false;
  return (cell) => {
    if (!isReported && isFilled(cell)) {
      reading.ignored.add(file, 'columns', [label]);
      isReported = true;
    }
    return mark?.(cell) ?? 'keep';
  };
}

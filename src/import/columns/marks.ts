import { findMark, type Mark } from '../../text/row-marks.ts';
import { ImportFileError } from '../text/import-file-error.ts';
import type { InputFile } from '../text/input-file.ts';
import type { JsonRecord } from '../text/records.ts';
import type { Row } from '../text/rows.ts';
import { quote } from '../users.ts';
import type { IgnoredParts } from './ignored.ts';

export interface ColumnContext {
  readonly ignored: IgnoredParts;
  /** Columns that do not mark rows as private or deleted, whatever their names suggest. */
  readonly ignoreColumns?: readonly string[] | undefined;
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
    if (verdict === 'unclear')
      problem ??= `the column ${quote(name)} may mark this row as private or deleted, but ${quote(row[at] ?? '')} is unclear there. Remove the rows that must not be imported, and add --ignore-columns ${quote(name)}`;
  }
  return problem;
}

export const excludedReason = (kind: string, column: string): string => `${kind} that the column ${quote(column)} excludes`;

/** Returns undefined for a column that is no mark, or that the operator has chosen to ignore. */
export function findMarkUnlessIgnored(name: string, { ignoreColumns = [] }: ColumnContext): Mark | undefined {
  return ignoreColumns.some((each) => each.toLowerCase() === name.trim().toLowerCase()) ? undefined : findMark(name);
}

/**
 * Applies the rules for a table's columns to the fields of a post in an archive. Returns the reason for skipping the post, if there is one.
 * @param known The fields that the caller reads, or that merely repeat those.
 * @throws {ImportFileError}
 */
export function checkFields(record: JsonRecord, known: ReadonlySet<string>, file: InputFile, reading: ColumnContext): string | undefined {
  const columns: MarkColumn[] = [];
  const row: string[] = [];
  for (const [name, value] of Object.entries(record)) {
    if (known.has(name) || value === null) continue;
    const mark = findMarkUnlessIgnored(name, reading);
    if (mark) columns.push({ name, mark, at: row.push(typeof value === 'string' ? value : JSON.stringify(value)) - 1 });
    else reading.ignored.add(file, 'columns', [name]);
  }
  const found = checkMarks(row, columns);
  if (typeof found === 'string') throw new ImportFileError(file, undefined, found.replace('this row', 'a post'));
  return found && excludedReason('posts', found.excludedBy);
}

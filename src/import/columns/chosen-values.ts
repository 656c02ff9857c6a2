import type { Mark } from '../../text/row-marks.ts';
import { ImportFileError } from '../text/import-file-error.ts';
import { quote } from '../users.ts';

export interface ColumnValue {
  readonly column: string;
  readonly value: string;
}

const toKey = (text: string): string => text.trim().toLowerCase();

/** What the operator has said about single values, with --keep-values and --skip-values. */
export class ChosenValues {
  readonly #verdicts = new Map<string, Map<string, 'keep' | 'skip'>>();
  readonly #seen = new Set<string>();

  constructor(kept: readonly ColumnValue[] = [], skipped: readonly ColumnValue[] = []) {
    for (const each of kept) this.#add(each, 'keep');
    for (const each of skipped) this.#add(each, 'skip');
  }

  isKept(column: string, value: string): boolean {
    return this.#verdicts.get(toKey(column))?.get(toKey(value)) === 'keep';
  }

  /** `mark` judges the other values. Returns undefined if nothing was chosen for the column. */
  applyTo(column: string, mark: Mark | undefined): Mark | undefined {
    const verdicts = this.#verdicts.get(toKey(column));
    if (verdicts === undefined) return undefined;
    this.#seen.add(toKey(column));
    return (cell) => verdicts.get(toKey(cell)) ?? mark?.(cell) ?? 'keep';
  }

  /**
   * Call this once all files have been opened. A misspelled column would otherwise publish the rows that it was meant to skip.
   * @throws {ImportFileError}
   */
  requireColumns(path: string): void {
    const missing = [...this.#verdicts.keys()].find((column) => !this.#seen.has(column));
    if (missing !== undefined)
      throw new ImportFileError(path, undefined, `has no column ${quote(missing)}: correct --skip-values or --keep-values`);
  }

  #add({ column, value }: ColumnValue, verdict: 'keep' | 'skip'): void {
    this.#verdicts.set(toKey(column), (this.#verdicts.get(toKey(column)) ?? new Map<string, 'keep' | 'skip'>()).set(toKey(value), verdict));
  }
}

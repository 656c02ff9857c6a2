import { limits } from '../../config/limits.ts';
import { identityOf } from '../../network/integration/migration/rows/identity.ts';
import type { MigrationRow } from '../../network/integration/migration/rows/types.ts';
import { createSorter, type SortContext, type Sorter } from '../sort/sorter.ts';

/** Brings a file's rows about the same thing together, however far apart they are. It sorts them on disk. */
export class RowGroups {
  readonly #sorter: Sorter<MigrationRow>;

  constructor(context: SortContext) {
    this.#sorter = createSorter(context);
  }

  add(row: MigrationRow): void {
    this.#sorter.add(identityOf(row), row.line, row);
  }

  /** Each group is in the order of the file. One that exceeds a batch is split. */
  drain(take: (group: readonly MigrationRow[]) => void): Promise<void> {
    return this.#sorter.drain('looking for duplicates', () => {
      const group: MigrationRow[] = [];
      return {
        take(row) {
          if (group.length === limits.migrationRowsMax) take(group.splice(0));
          group.push(row);
        },
        end: () => take(group),
      };
    });
  }
}

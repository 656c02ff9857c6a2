import type { MigrationServices } from '../../network/integration/migration/batch.ts';
import { findRowEntries } from '../../network/integration/migration/ledger/rows.ts';
import type { Rejected } from '../../network/integration/migration/outcome.ts';
import { identityOf } from '../../network/integration/migration/rows/identity.ts';
import type { MigrationRow, RowType } from '../../network/integration/migration/rows/types.ts';
import { storedRowsSql } from '../../network/integration/migration/stored-rows.ts';
import { limits } from '../../config/limits.ts';
import { createSorter, type SortContext, type Sorter } from '../sort/sorter.ts';
import { streamRows } from '../verify/compare-tables.ts';

/** Finds what the product once sent but its file lacks, such as a post that it has deleted without a trace. It sorts both sides on disk. */
export class ExtraRows {
  readonly #types = new Set<RowType>();
  readonly #sorter: Sorter<'file' | 'starling'>;
  readonly #context: SortContext;

  constructor(context: SortContext) {
    this.#context = context;
    this.#sorter = createSorter(context);
  }

  add(row: MigrationRow): void {
    this.#types.add(row.type);
    this.#sorter.add(identityOf(row), 0, 'file');
  }

  /** Examines only the types that the file has, so that each type can have its own file. */
  async find(
    services: MigrationServices,
    take: (extra: readonly Rejected[], deletions: readonly object[]) => Promise<void>,
  ): Promise<void> {
    await this.#addStored(services);
    const candidates: { readonly type: RowType }[] = [];
    async function flush(): Promise<void> {
      const entries = await findRowEntries(services, candidates.splice(0));
      // Users can follow and like in Starling alone, but only the product gives a post an external id.
      const extra = [...entries].filter(([{ type }, { version }]) => type === 'post' || version !== null);
      // A post that no row has named came from `createPost`, and may simply be newer than the file.
      const deletions = extra.flatMap(([row, { version }]) => (version === null ? [] : { ...row, deleted: true }));
      await take(
        extra.map(([row]) => ({ line: 0, code: 'extra', message: `Only Starling has ${identityOf(row)}` })),
        deletions,
      );
    }
    await this.#sorter.drain('looking for what the file lacks', (identity) => {
      let isInFile = false;
      return {
        take: (side) => void (isInFile ||= side === 'file'),
        end: () =>
          !isInFile && candidates.push(JSON.parse(identity) as { type: RowType }) === limits.migrationRowsMax ? flush() : undefined,
      };
    });
    await flush();
  }

  async #addStored({ database }: MigrationServices): Promise<void> {
    const { signal, report } = this.#context;
    let done = 0;
    await database.transaction({ readOnly: true, noTimeout: true }, async (db) => {
      for (const type of this.#types) {
        for await (const fields of streamRows(db, storedRowsSql[type])) {
          signal.throwIfAborted();
          this.#sorter.add(identityOf({ type, ...fields }), 0, 'starling');
          if (++done % limits.migrationRowsMax === 0) report({ phase: 'listing what Starling has', done, total: 0, unit: 'rows' });
        }
      }
    });
  }
}

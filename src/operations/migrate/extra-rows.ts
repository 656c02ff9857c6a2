import type { MigrationServices } from '../../network/integration/migration/batch.ts';
import { findRowEntries, type RowEntry } from '../../network/integration/migration/ledger/rows.ts';
import { named, type Rejected } from '../../network/integration/migration/outcome.ts';
import { endTimeAfter, identityOf, referencesOf } from '../../network/integration/migration/rows/identity.ts';
import type { MigrationRow, RowType } from '../../network/integration/migration/rows/types.ts';
import { storedRowsSql } from '../../network/integration/migration/stored-rows.ts';
import { limits } from '../../config/limits.ts';
import { createSorter, type SortContext, type Sorter } from '../sort/sorter.ts';
import { streamRows } from '../verify/compare-tables.ts';

export interface Finding {
  readonly rejected: Rejected;
  /** The row that removes the difference, unless that could destroy something that the product still has. */
  readonly deletion?: Identity & { readonly role?: string; readonly updatedAt?: string; readonly deleted: true };
}

type Identity = Parameters<typeof identityOf>[0];
type Stored = { readonly role?: string; readonly author?: string | null; readonly channel?: string | null };
/** A row in the file, a live row that depends on it, or what Starling has. */
type Trace = 'live' | 'deleted' | 'dependent' | Stored;

/** Something without a row in the file. */
interface Absent {
  readonly stored: Stored | undefined;
  readonly dependentLine: number | undefined;
}

/** Finds what the product once sent but its file lacks, such as a post that it has deleted without a trace. It sorts both sides on disk. */
export class ExtraRows {
  /** Only the types that the file has are examined, so that each type can have its own file. */
  readonly types = new Set<RowType>();
  /** Users and channels, whose deletion takes their content with it. */
  readonly #owners: Sorter<Trace>;
  readonly #content: Sorter<Trace>;
  readonly #context: SortContext;

  constructor(context: SortContext) {
    this.#context = context;
    this.#owners = createSorter(context);
    this.#content = createSorter(context);
  }

  add(row: MigrationRow): void {
    this.types.add(row.type);
    this.#addTrace(row, row.line, row.deleted ? 'deleted' : 'live');
    // A post outlives the users whom it mentions.
    if (!row.deleted) this.#addDependent(row.line, referencesOf(row.type === 'post' ? { ...row, mentions: [] } : row));
  }

  async find(services: MigrationServices, take: (findings: readonly Finding[]) => Promise<void>): Promise<void> {
    await this.#addStored(services);
    const absent = new Map<Identity, Absent>();
    async function flush(): Promise<void> {
      const entries = await findRowEntries(services, [...absent.keys()]);
      await take([...entries].flatMap(([row, entry]) => toFinding(row, absent.get(row)!, entry) ?? []));
      absent.clear();
    }
    for (const sorter of [this.#content, this.#owners]) {
      await sorter.drain(`looking for ${sorter === this.#owners ? 'users and channels that' : 'what'} the file lacks`, (identity) => {
        const lines: Partial<Record<Extract<Trace, string>, number>> = {};
        let stored: Stored | undefined;
        return {
          take: (trace, line) => void (typeof trace === 'string' ? (lines[trace] ??= line) : (stored = trace)),
          end: () => {
            // A row need not name the owners that its post has in Starling: a reply, for example, inherits its channel.
            if (lines.live && stored?.author)
              this.#addDependent(lines.live, { user: [stored.author], channel: stored.channel ? [stored.channel] : [] });
            if (lines.live ?? lines.deleted) return undefined;
            const row = JSON.parse(identity) as Identity;
            if (this.types.has(row.type)) absent.set(row, { stored, dependentLine: lines.dependent });
            return absent.size === limits.migrationRowsMax ? flush() : undefined;
          },
        };
      });
    }
    await flush();
  }

  #addTrace(row: Identity, line: number, trace: Trace): void {
    (row.type === 'user' || row.type === 'channel' ? this.#owners : this.#content).add(identityOf(row), line, trace);
  }

  #addDependent(line: number, owners: Readonly<Record<'user' | 'channel', readonly string[]>>): void {
    for (const type of ['user', 'channel'] as const) for (const id of owners[type]) this.#addTrace({ type, id }, line, 'dependent');
  }

  async #addStored({ database }: MigrationServices): Promise<void> {
    const { signal, report } = this.#context;
    let done = 0;
    await database.transaction({ readOnly: true, noTimeout: true }, async (db) => {
      for (const type of this.types) {
        for await (const fields of streamRows(db, storedRowsSql[type])) {
          signal.throwIfAborted();
          this.#addTrace({ type, ...fields }, 0, fields);
          if (++done % limits.migrationRowsMax === 0) report({ phase: 'listing what Starling has', done, total: 0, unit: 'rows' });
        }
      }
    });
  }
}

function toFinding(row: Identity, { stored, dependentLine: line }: Absent, { version, isDeleted }: RowEntry): Finding | undefined {
  if (line !== undefined) {
    if (stored ? version === null : !isDeleted) return undefined;
    const cause = `This row depends on the ${named(row.type as 'user' | 'channel', row.id!)}, which ${stored ? '' : 'an earlier row has deleted, and which '}the file lacks.`;
    const message = `${cause} Add that ${row.type}'s row to your export, with "deleted" if everything that depends on it should be gone too.`;
    return { rejected: { line, code: stored ? 'extra' : 'missing', message } };
  }
  const rejected = { line: 0, code: 'extra', message: `Only Starling has ${identityOf(row)}` } as const;
  // Users can follow and like in Starling alone. A post that no row has named came from `createPost`, and may be newer than the file.
  if (version === null) return row.type === 'post' ? { rejected } : undefined;
  // With this date, the deletion ends only what Starling has now, however late it is applied.
  const date = row.id === undefined && { updatedAt: new Date(endTimeAfter(version)).toISOString() };
  return { rejected, deletion: { ...row, ...(stored?.role && { role: stored.role }), ...date, deleted: true } };
}

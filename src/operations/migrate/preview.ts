import { hash } from 'node:crypto';
import type { Rejected } from '../../network/integration/migration/outcome.ts';
import { referencesOf } from '../../network/integration/migration/rows/identity.ts';
import type { RowType } from '../../network/integration/migration/rows/types.ts';
import { createSorter, type SortContext } from '../sort/sorter.ts';
import { examplesMax, readRows } from './read-rows.ts';

export interface MigrationPreview {
  readonly rows: Readonly<Partial<Record<RowType | 'deletion', number>>>;
  /** Ids that have different rows, and references to ids that the file does not have. */
  readonly problemCount: number;
  readonly problems: readonly Pick<Rejected, 'line' | 'message'>[];
}

/**
 * Checks a file without a node, in constant memory.
 * @throws {ImportFileError}
 */
export async function previewMigration(path: string, now: number, context: SortContext): Promise<MigrationPreview> {
  const rows: Partial<Record<RowType | 'deletion', number>> = { user: 0, follow: 0, post: 0, like: 0 };
  /** The digest of a row that defines the id, or null for a reference to it. */
  const uses = createSorter<string | null>(context);
  await readRows(path, now, context, (row) => {
    const kind = row.deleted ? 'deletion' : row.type;
    rows[kind] = (rows[kind] ?? 0) + 1;
    if ('id' in row)
      uses.add(`${row.type} ${JSON.stringify(row.id)}`, row.line, hash('sha256', JSON.stringify({ ...row, line: 0 }), 'base64url'));
    if (row.deleted) return;
    for (const [type, ids] of Object.entries(referencesOf(row)))
      for (const id of ids) uses.add(`${type} ${JSON.stringify(id)}`, row.line, null);
  });
  const problems: Pick<Rejected, 'line' | 'message'>[] = [];
  let problemCount = 0;
  const add = (line: number, message: string) => void (++problemCount <= examplesMax && problems.push({ line, message }));
  await uses.drain('checking the ids', (subject) => {
    let definition: { readonly digest: string; readonly line: number } | undefined;
    let firstUse: number | undefined;
    return {
      take(digest, line) {
        firstUse ??= line;
        if (digest === null) return;
        definition ??= { digest, line };
        if (digest !== definition.digest) add(line, `The ${subject} has other content in line ${definition.line}.`);
      },
      end: () => (definition ? undefined : add(firstUse!, `The ${subject} is not in the file, so it must exist in Starling already.`)),
    };
  });
  return { rows, problemCount, problems: problems.toSorted((a, b) => a.line - b.line) };
}

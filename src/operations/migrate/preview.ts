import type { MigrationOptions } from '../../network/integration/migration/batch.ts';
import type { Rejected } from '../../network/integration/migration/outcome.ts';
import { findAmbiguity } from '../../network/integration/migration/rows/ambiguity.ts';
import { chooseRow, contradicts, describeContradiction } from '../../network/integration/migration/rows/duplicates.ts';
import { referencesOf } from '../../network/integration/migration/rows/identity.ts';
import type { MigrationRow, RowType } from '../../network/integration/migration/rows/types.ts';
import { createSorter, type SortContext, type Sorter } from '../sort/sorter.ts';
import { examplesMax, readRows } from './read-rows.ts';
import { RowGroups } from './row-groups.ts';

export interface MigrationPreview {
  readonly rows: Readonly<Partial<Record<RowType | 'deletion', number>>>;
  /** Rows that contradict each other and, with `checksReferences`, references to ids that the file does not have. */
  readonly problemCount: number;
  readonly problems: readonly Pick<Rejected, 'line' | 'message'>[];
}

interface PreviewOptions extends Pick<MigrationOptions, 'mode'> {
  /** Milliseconds since the epoch. */
  readonly now: number;
  readonly checksReferences: boolean;
}

type AddProblem = (line: number, message: string) => void;
type Uses = Sorter<'definition' | 'reference'>;

/**
 * Checks a file without a node, in constant memory.
 * @throws {ImportFileError}
 */
export async function previewMigration(path: string, options: PreviewOptions, context: SortContext): Promise<MigrationPreview> {
  const rows: Partial<Record<RowType | 'deletion', number>> = { user: 0, follow: 0, post: 0, like: 0 };
  const groups = new RowGroups(context);
  const uses: Uses = createSorter(context);
  await readRows(path, options, context, (row) => {
    const kind = row.deleted ? 'deletion' : row.type;
    rows[kind] = (rows[kind] ?? 0) + 1;
    groups.add(row);
    if (options.checksReferences) addUses(uses, row);
  });
  const problems: Pick<Rejected, 'line' | 'message'>[] = [];
  let problemCount = 0;
  const add: AddProblem = (line, message) => void (++problemCount <= examplesMax && problems.push({ line, message }));
  await findContradictions(groups, options, context, add);
  await findUnknownIds(uses, add);
  return { rows, problemCount, problems: problems.toSorted((a, b) => a.line - b.line) };
}

async function findContradictions(groups: RowGroups, { mode }: PreviewOptions, context: SortContext, add: AddProblem): Promise<void> {
  const pairs = createSorter<'block' | 'follow'>(context);
  await groups.drain((group) => {
    const chosen = chooseRow(group, mode);
    const ambiguity = findAmbiguity(group, mode);
    if (ambiguity) add(chosen.line, ambiguity.message);
    else for (const row of group) if (contradicts(row, chosen)) add(row.line, describeContradiction(chosen));
    if (!chosen.deleted && (chosen.type === 'block' || chosen.type === 'follow'))
      pairs.add(JSON.stringify(referencesOf(chosen).user.toSorted()), chosen.line, chosen.type);
  });
  await pairs.drain('checking the blocks', () => {
    const lines = { block: [] as number[], follow: [] as number[] };
    return {
      take: (type, line) => void lines[type].push(line),
      end() {
        if (lines.block.length > 0) for (const line of lines.follow) add(line, `The block in line ${lines.block[0]} ends this follow.`);
      },
    };
  });
}

function addUses(uses: Uses, row: MigrationRow): void {
  if ('id' in row) uses.add(`${row.type} ${JSON.stringify(row.id)}`, row.line, 'definition');
  if (row.deleted) return;
  for (const [type, ids] of Object.entries(referencesOf(row)))
    for (const id of ids) uses.add(`${type} ${JSON.stringify(id)}`, row.line, 'reference');
}

function findUnknownIds(uses: Uses, add: AddProblem): Promise<void> {
  return uses.drain('checking the ids', (subject) => {
    let isDefined = false;
    let firstUse: number | undefined;
    return {
      take(use, line) {
        firstUse ??= line;
        isDefined ||= use === 'definition';
      },
      end: () => (isDefined ? undefined : add(firstUse!, `The ${subject} is not in the file, so it must exist in Starling already.`)),
    };
  });
}

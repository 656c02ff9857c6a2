import { ImportFileError } from '../../import/text/import-file-error.ts';
import { readLines } from '../../import/text/lines.ts';
import type { MigrationOptions } from '../../network/integration/migration/batch.ts';
import type { Rejected } from '../../network/integration/migration/outcome.ts';
import { parseLines } from '../../network/integration/migration/rows/parse.ts';
import type { MigrationRow } from '../../network/integration/migration/rows/types.ts';
import type { OperationContext } from '../runtime/context.ts';

/** How many invalid or rejected lines a message lists. */
export const examplesMax = 20;

/**
 * Passes each row of a JSON Lines file to `take`. `now` is in milliseconds since the epoch.
 * @throws {ImportFileError} at the end, if any line is invalid.
 */
export async function readRows(
  path: string,
  { now, mode }: Pick<MigrationOptions, 'mode'> & { readonly now: number },
  { signal, report }: OperationContext,
  take: (row: MigrationRow) => void,
): Promise<void> {
  const examples: Rejected[] = [];
  let [done, invalidCount] = [0, 0];
  for await (const { firstLine, lines } of readLines(path)) {
    signal.throwIfAborted();
    const { rows, invalid } = parseLines(lines, firstLine, now);
    for (const row of rows) take(row);
    examples.push(...invalid.slice(0, examplesMax - examples.length));
    invalidCount += invalid.length;
    report({ phase: 'checking the file', done: (done += rows.length), total: 0, unit: 'rows' });
  }
  // An update may have nothing to catch up on.
  if (invalidCount === 0 && done === 0 && mode !== 'update') throw new ImportFileError(path, undefined, 'the file has no rows');
  if (invalidCount === 0) return;
  const heading = `nothing was imported, because ${invalidCount === 1 ? 'one line is' : `${invalidCount} lines are`} invalid`;
  throw new ImportFileError(path, undefined, [heading, ...describeRejected(examples, invalidCount)].join('\n'));
}

export function describeRejected(examples: readonly Pick<Rejected, 'line' | 'message'>[], count: number): string[] {
  const more = count > examples.length ? [`  and ${count - examples.length} more`] : [];
  return [...examples.map((example) => `  ${withLine(example)}`), ...more];
}

export const withLine = ({ line, message }: Pick<Rejected, 'line' | 'message'>): string =>
  line > 0 ? `line ${line}: ${message}` : message;

import { csvLine } from '../../network/model/export/csv.ts';
import type { Skipped } from '../../import/skipped.ts';
import { withOutputFile } from './output-file.ts';

/** Runs an import and writes what it left out as CSV. */
export function withReport<Result>(
  path: string | undefined,
  run: (write?: (leftOut: readonly Skipped[]) => Promise<void>) => Promise<Result>,
): Promise<Result> {
  return withOutputFile(path, '--report', async (append) => {
    if (append === undefined) return run();
    await append(`\uFEFF${csvLine(['reason', 'count', 'item'])}`);
    return run((leftOut) =>
      append(leftOut.flatMap(({ what, count, item = '' }) => (count > 0 ? csvLine([what, String(count), item]) : [])).join('')),
    );
  });
}

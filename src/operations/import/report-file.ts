import { open, rm } from 'node:fs/promises';
import { csvLine } from '../../network/model/export/csv.ts';
import type { Skipped } from '../../import/skipped.ts';
import { ImportFileError } from '../../import/text/import-file-error.ts';

/** Runs an import and writes what it left out as CSV. The file is created first, so that a wrong path is noticed before anything is imported. */
export async function withReport<Result>(
  path: string | undefined,
  run: (write?: (leftOut: readonly Skipped[]) => Promise<void>) => Promise<Result>,
): Promise<Result> {
  if (path === undefined) return run();
  const file = await open(path, 'wx', 0o600).catch((cause: NodeJS.ErrnoException) => {
    const why = cause.code === 'EEXIST' ? 'already exists' : `cannot be created (${cause.code})`;
    throw new ImportFileError(path, undefined, `${why}: choose another file for --report`, { cause });
  });
  const write = (leftOut: readonly Skipped[]) =>
    file.appendFile(leftOut.flatMap(({ what, count, item = '' }) => (count > 0 ? csvLine([what, String(count), item]) : [])).join(''));
  try {
    return await file
      .appendFile(`\uFEFF${csvLine(['reason', 'count', 'item'])}`)
      .then(() => run(write))
      .finally(() => file.close());
  } catch (error) {
    await rm(path, { force: true });
    throw error;
  }
}

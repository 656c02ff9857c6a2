import { existsSync } from 'node:fs';
import { open, rename, rm } from 'node:fs/promises';
import { ImportFileError } from '../../import/text/import-file-error.ts';

/**
 * Lets an import write the new file that `option` names. A wrong path is noticed before anything is imported. The file gets its name only
 * once it is complete, so a command that was killed can be repeated.
 * @throws {ImportFileError}
 */
export async function withOutputFile<Result>(
  path: string | undefined,
  option: string,
  run: (append?: (text: string) => Promise<void>) => Promise<Result>,
): Promise<Result> {
  if (path === undefined) return run();
  const advice = `choose another file for ${option}`;
  if (existsSync(path)) throw new ImportFileError(path, undefined, `already exists: ${advice}`);
  const partial = `${path}.partial`;
  const file = await rm(partial, { force: true })
    .then(() => open(partial, 'wx', 0o600))
    .catch((cause: NodeJS.ErrnoException) => {
      throw new ImportFileError(path, undefined, `cannot be created (${cause.code}): ${advice}`, { cause });
    });
  try {
    const result = await run((text) => file.appendFile(text)).finally(() => file.close());
    await rename(partial, path);
    return result;
  } finally {
    await rm(partial, { force: true });
  }
}

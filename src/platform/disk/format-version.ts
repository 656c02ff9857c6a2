import { open, readFile, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { DataDirectoryError } from './data-directory-error.ts';
import { syncPath } from './sync-path.ts';

/**
 * Format of the data directory as a whole. The log and the database have versions of their own.
 * Format 2: the log has a journal. An older Starling would miss the events that are only there.
 */
export const dataFormat = 2;

/** The file that has the format, and the name under which it is written first. */
export const versionFile = 'version';
export const versionDraft = 'version.draft';

/** Undefined in a directory without a format. @throws {DataDirectoryError} when this version of Starling cannot read it. */
export async function readFormat(directory: string): Promise<number | undefined> {
  const file = join(directory, versionFile);
  const text = await readFile(file, 'utf8').catch((cause: NodeJS.ErrnoException) => {
    if (cause.code === 'ENOENT') return undefined;
    throw cause;
  });
  if (text === undefined) return undefined;
  const found = Number(/^([1-9]\d{0,8})\n?$/.exec(text)?.[1]);
  if (Number.isNaN(found)) {
    throw new DataDirectoryError(`${file} is damaged: it should hold ${dataFormat}, the format of the directory`);
  }
  if (found > dataFormat) {
    throw new DataDirectoryError(
      `${directory} has format ${found}, and this Starling reads up to format ${dataFormat}: start it with the newer Starling that wrote it`,
    );
  }
  return found;
}

/** Writes the present format, whole or not at all. */
export async function writeFormat(directory: string): Promise<void> {
  const draft = join(directory, versionDraft);
  const handle = await open(draft, 'w', 0o600);
  try {
    await handle.writeFile(`${dataFormat}\n`);
    await handle.sync();
  } finally {
    await handle.close();
  }
  await rename(draft, join(directory, versionFile)).catch(async (cause: unknown) => {
    await rm(draft, { force: true });
    throw cause;
  });
  // Otherwise a power cut could bring the old format back, beside files that need the new one.
  await syncPath(directory);
}

import { open, readFile, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { DataDirectoryError } from './data-directory-error.ts';
import { syncPath } from './sync-path.ts';

/**
 * The format version of the data directory as a whole. The log and the database are versioned separately.
 * Format 2 added the log's journal. An older Starling would miss the events that exist only in the journal.
 */
export const dataFormat = 2;

/** The file that stores the format version, and the temporary file used to replace it. */
export const versionFile = 'version';
export const versionDraft = 'version.draft';

/**
 * Returns undefined if there is no version file.
 * @throws {DataDirectoryError} if the file is damaged or the format is too new.
 */
export async function readFormat(directory: string): Promise<number | undefined> {
  const file = join(directory, versionFile);
  const text = await readFile(file, 'utf8').catch((cause: NodeJS.ErrnoException) => {
    if (cause.code === 'ENOENT') return undefined;
    throw cause;
  });
  if (text === undefined) return undefined;
  const found = Number(/^([1-9]\d{0,8})\n?$/.exec(text)?.[1]);
  if (Number.isNaN(found)) {
    throw new DataDirectoryError(`${file} is damaged: it should contain the directory's format version, ${dataFormat}`);
  }
  if (found > dataFormat) {
    throw new DataDirectoryError(
      `${directory} has format ${found}, but this version of Starling supports up to format ${dataFormat}: use the newer version that wrote it`,
    );
  }
  return found;
}

/** Writes the current format version atomically. */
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
  // Without this sync, a power failure could restore the old version file next to data in the new format.
  await syncPath(directory);
}

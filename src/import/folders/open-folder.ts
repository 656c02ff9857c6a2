import { createReadStream } from 'node:fs';
import { readdir, stat } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { toImportError } from '../text/import-file-error.ts';
import { findImage } from '../images/files.ts';
import { type Folder, isSystemFile } from './folder.ts';
import { openZip } from './zip.ts';

/**
 * Opens a directory or a ZIP. Undefined for any other path.
 * @throws {ImportFileError}
 */
export async function openFolder(path: string, signal: AbortSignal): Promise<Folder | undefined> {
  const found = await stat(path).catch(() => undefined);
  try {
    if (found?.isDirectory()) return diskFolder(path, await readdir(path));
    if (!found?.isFile()) return undefined;
    const signature = await text(createReadStream(path, { end: 3 }));
    // A failed download may leave an empty file or an error message, which must not be read as posts.
    return /\.zip$/i.test(path) || ['PK\u0003\u0004', 'PK\u0005\u0006'].includes(signature) ? await openZip(path, signal) : undefined;
  } catch (cause) {
    signal.throwIfAborted();
    throw toImportError(path, 1, cause);
  }
}

/** The directory that contains a file. */
export async function parentFolder(file: string): Promise<Folder> {
  return diskFolder(dirname(file), await readdir(dirname(file)).catch(() => []));
}

function diskFolder(path: string, names: readonly string[]): Folder {
  return {
    path,
    names: names.filter((name) => !isSystemFile(name)).toSorted(),
    file: (name) => (names.includes(name) ? join(path, name) : undefined),
    async subfolder(name) {
      const inside = await readdir(join(path, name)).catch(() => undefined);
      return inside && diskFolder(join(path, name), inside);
    },
    findImage: (name) => findImage(path, name),
  };
}

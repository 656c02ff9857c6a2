import { basename, join } from 'node:path';
import { ImportFileError } from '../text/import-file-error.ts';
import type { Folder } from './folder.ts';
import { openFolder } from './open-folder.ts';

export interface FoundArchive {
  /** The folder that directly contains the data files. */
  readonly folder: Folder;
  /** The path of its ZIP or directory, if it was found in a directory of archives. */
  readonly entry?: string;
}

const dataFile = /^(?:outbox\.json|actor\.json|messages\.ndjson|(?:following_accounts|tweets)\.csv|tweets?(?:-part\d+)?\.js)$/;
/** Unpacking and zipping an archive again wraps it in one more folder each time. */
const depthMax = 4;

/**
 * Finds the archive in a ZIP or directory, or every archive in a directory of them.
 * @throws {ImportFileError}
 */
export async function findArchives(root: Folder, signal: AbortSignal): Promise<FoundArchive[]> {
  const own = await findDataFolder(root);
  if (own !== undefined) return [{ folder: own }];
  const found: FoundArchive[] = [];
  for (const name of root.names) {
    const entry = join(root.path, name);
    // Prefer an unpacked folder to the ZIP next to it, because files may have been added to the folder.
    if (/\.zip$/i.test(name) && root.names.includes(name.slice(0, -4))) continue;
    const folder = await unwrap(await openFolder(entry, signal));
    if (folder !== undefined) found.push({ folder, entry });
    else if (/\.zip$/i.test(name)) throw new ImportFileError(entry, undefined, 'is not an archive that can be imported: move it elsewhere');
  }
  const wrapped = found.length === 0 ? await unwrap(root) : undefined;
  return wrapped ? [{ folder: wrapped }] : found;
}

/**
 * An archive can claim any owner. The operator knows who submitted it, and confirms that through its file name.
 * @throws {ImportFileError}
 */
export function checkOwner({ entry }: FoundArchive, owner: string): void {
  if (entry === undefined || [owner, `${owner}.zip`].includes(basename(entry).toLowerCase())) return;
  const advice = `if that is true, name the folder "${owner}" or the ZIP file "${owner}.zip"`;
  throw new ImportFileError(entry, undefined, `claims to be the export of ${owner}: ${advice}`);
}

async function unwrap(folder: Folder | undefined, depth = 0): Promise<Folder | undefined> {
  if (folder === undefined || depth > depthMax) return undefined;
  const own = await findDataFolder(folder);
  return own !== undefined || folder.names.length !== 1 ? own : unwrap(await folder.subfolder(folder.names[0]!), depth + 1);
}

async function findDataFolder(folder: Folder): Promise<Folder | undefined> {
  if (folder.names.some((name) => dataFile.test(name))) return folder;
  const data = await folder.subfolder('data');
  return data?.names.some((name) => name.startsWith('tweet') && dataFile.test(name)) ? data : undefined;
}

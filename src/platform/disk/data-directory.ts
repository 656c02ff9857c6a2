import { mkdir, readdir, rm, rmdir, stat } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { DataDirectoryError, withDirectoryErrors } from './data-directory-error.ts';
import { lockDirectory } from './directory-lock.ts';
import { dataFormat, readFormat, versionDraft, versionFile, writeFormat } from './format-version.ts';
import { controlSocketName, folderForSocket } from './socket-path.ts';

/** Folder of the event log inside the data directory. */
export const logFolder = 'log';

/** Folder of the embedded PostgreSQL. */
export const postgresFolder = 'postgres';

/** Folder of the media files, unless they are stored elsewhere. It may be a volume of its own. */
const mediaFolder = 'media';

/** A marker file that exists in the data directory until a restore has finished. */
export const unfinishedRestore = 'restore.unfinished';

/** A data directory that this process has locked for exclusive use. */
export interface DataDirectory {
  readonly path: string;
  /** Path of the socket on which this process accepts jobs. */
  readonly controlSocket: string;
  /** True if the directory was missing or empty when it was opened. */
  readonly fresh: boolean;
  inside(name: string): string;
  release(): Promise<void>;
  /**
   * Releases the lock. If the directory is still empty, also removes everything that opening it created, which may include the directory.
   */
  discard(): Promise<void>;
}

/**
 * Creates the directory if necessary (mode 0700), locks it and checks its format.
 * With `forRestore`, the directory must be empty or contain only an interrupted restore.
 * @throws {DataDirectoryError}
 * @throws {DirectoryInUse}
 */
export async function openDataDirectory(path: string, { forRestore = false } = {}): Promise<DataDirectory> {
  const directory = resolve(path);
  const created = await withDirectoryErrors(directory, createDirectory(directory));
  await withDirectoryErrors(directory, rejectForeignDirectory(directory));
  const lock = await withDirectoryErrors(directory, lockDirectory(directory));
  try {
    await withDirectoryErrors(directory, checkRestore(directory, forRestore));
    const fresh = await withDirectoryErrors(directory, ensureFormat(directory));
    const controlSocket = await controlSocketOf(directory);
    return {
      path: directory,
      controlSocket,
      fresh,
      inside: (name) => join(directory, name),
      release: () => lock.release(),
      async discard() {
        if (!isEmpty(await listEntries(directory))) return lock.release();
        await rm(join(directory, versionFile), { force: true });
        await lock.withdraw();
        // `rmdir` fails, as intended, if another process has added files in the meantime.
        for (const each of created.toReversed()) await rmdir(each).catch(() => undefined);
      },
    };
  } catch (error) {
    await lock.release();
    throw error;
  }
}

/**
 * Checks that the directory exists, for commands that need existing data. A backup of a new, empty directory would otherwise appear to
 * succeed.
 * @throws {DataDirectoryError}
 */
export async function requireDataDirectory(path: string): Promise<void> {
  const directory = resolve(path);
  const isMissing = await stat(join(directory, versionFile)).then(
    () => false,
    // Other errors are reported when the directory is opened.
    ({ code }: NodeJS.ErrnoException) => code === 'ENOENT' || code === 'ENOTDIR',
  );
  if (isMissing)
    throw new DataDirectoryError(`there is no Starling data directory at ${directory}: set its location with --data or STARLING_DATA`);
}

export async function controlSocketOf(path: string): Promise<string> {
  return join(await folderForSocket(resolve(path), controlSocketName), controlSocketName);
}

/**
 * Creates a directory and its parents, and returns the paths that it created, outermost first.
 * Node's recursive `mkdir` loops forever if the system returns ENOENT although the parent exists, as it does in /proc.
 */
async function createDirectory(path: string, attempts = 2): Promise<readonly string[]> {
  try {
    await mkdir(path, { mode: 0o700 });
    return [path];
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException;
    if (code === 'EEXIST' && (await stat(path)).isDirectory()) return [];
    if (code !== 'ENOENT' || attempts === 1 || dirname(path) === path) throw cause;
    return [...(await createDirectory(dirname(path))), ...(await createDirectory(path, 1))];
  }
}

/**
 * Runs before locking, so that no lock file is left in an unrelated directory. A lock file without a version file is accepted, because
 * another process may be initializing the directory.
 */
async function rejectForeignDirectory(directory: string): Promise<void> {
  const names = await listEntries(directory);
  const isOurs = (name: string) => name === versionFile || name === unfinishedRestore || name.startsWith('lock.');
  if (!names.some(isOurs) && !names.every(isLeftover)) throw foreignDirectoryError(directory);
}

async function checkRestore(directory: string, forRestore: boolean): Promise<void> {
  const names = await listEntries(directory);
  const unfinished = names.includes(unfinishedRestore);
  if (!forRestore && unfinished) {
    throw new DataDirectoryError(`a restore to ${directory} was interrupted: run it again`);
  }
  if (forRestore && !unfinished && !isEmpty(names)) {
    throw new DataDirectoryError(
      `${directory} is not empty, and a restore never overwrites data: choose another directory, or move this one`,
    );
  }
}

/** Returns whether the directory is new. */
async function ensureFormat(directory: string): Promise<boolean> {
  const found = await readFormat(directory);
  if (found === undefined && !(await listEntries(directory)).every(isLeftover)) throw foreignDirectoryError(directory);
  // Upgrade the version file before writing anything that an older Starling cannot read.
  if (found !== dataFormat) await writeFormat(directory);
  return found === undefined;
}

function foreignDirectoryError(directory: string): DataDirectoryError {
  return new DataDirectoryError(
    `${directory} is neither empty nor a Starling data directory (it has no "${versionFile}" file): choose another directory with --data`,
  );
}

/** Omits a media folder that has no files. */
async function listEntries(directory: string): Promise<string[]> {
  const names = await readdir(directory);
  const hasMedia = await listMedia(directory).then(
    (media) => media.length > 0,
    () => true,
  );
  return hasMedia ? names : names.filter((name) => name !== mediaFolder);
}

/** The paths in the media folder, except what its file system keeps there. */
export async function listMedia(directory: string): Promise<string[]> {
  const folder = join(directory, mediaFolder);
  return (await readdir(folder)).filter((name) => name !== 'lost+found').map((name) => join(folder, name));
}

/** Returns whether the directory contains no data. The version file does not count. */
function isEmpty(names: readonly string[]): boolean {
  return names.every((name) => name === versionFile || isLeftover(name));
}

/** Matches the files that locking or the file system can leave in an otherwise empty directory. */
function isLeftover(name: string): boolean {
  return name.startsWith('lock.') || name === 'lost+found' || name === versionDraft;
}

import { mkdir, readdir, rm, rmdir, stat } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { DataDirectoryError, explained } from './data-directory-error.ts';
import { lockDirectory } from './directory-lock.ts';
import { dataFormat, readFormat, versionDraft, versionFile, writeFormat } from './format-version.ts';
import { folderForSocket } from './socket-path.ts';

/** Folder of the event log inside the data directory. */
export const logFolder = 'log';

/** Folder of the embedded PostgreSQL. */
export const postgresFolder = 'postgres';

/** Exists in the data directory while a restore fills it. */
export const unfinishedRestore = 'restore.unfinished';

/** A data directory that only this process uses. */
export interface DataDirectory {
  readonly path: string;
  /** Path of the socket on which this process takes jobs. */
  readonly controlSocket: string;
  /** True when it was made, or found empty, just now. */
  readonly fresh: boolean;
  inside(name: string): string;
  release(): Promise<void>;
  /** Releases it. If nothing was put into it, this also takes back what opening has made: the directory too, if it was missing. */
  discard(): Promise<void>;
}

/**
 * Makes the directory if it is missing (mode 0700), locks it and checks its format.
 * `forRestore`: it must be empty, or have only what an interrupted restore left.
 * @throws {DataDirectoryError} @throws {DirectoryInUse}
 */
export async function openDataDirectory(path: string, { forRestore = false } = {}): Promise<DataDirectory> {
  const directory = resolve(path);
  const made = await explained(directory, makeDirectory(directory));
  await explained(directory, refuseForeignDirectory(directory));
  const lock = await explained(directory, lockDirectory(directory));
  try {
    await explained(directory, checkRestore(directory, forRestore));
    const fresh = await explained(directory, ensureFormat(directory));
    const controlSocket = await controlSocketOf(directory);
    return {
      path: directory,
      controlSocket,
      fresh,
      inside: (name) => join(directory, name),
      release: () => lock.release(),
      async discard() {
        if (!isEmpty(await readdir(directory))) return lock.release();
        await rm(join(directory, versionFile), { force: true });
        await lock.withdraw();
        // Where somebody else has put something into one of them by now, it stays.
        for (const each of made.toReversed()) await rmdir(each).catch(() => undefined);
      },
    };
  } catch (error) {
    await lock.release();
    throw error;
  }
}

/**
 * For commands that only work on existing data: a backup of a new, empty directory would look like a good one.
 * @throws {DataDirectoryError}
 */
export async function requireDataDirectory(path: string): Promise<void> {
  const directory = resolve(path);
  const isMissing = await stat(join(directory, versionFile)).then(
    () => false,
    // Other errors are told when the directory is opened.
    ({ code }: NodeJS.ErrnoException) => code === 'ENOENT' || code === 'ENOTDIR',
  );
  if (isMissing)
    throw new DataDirectoryError(`there is no data directory of Starling at ${directory}: say where it is with --data or STARLING_DATA`);
}

export async function controlSocketOf(path: string): Promise<string> {
  return join(await folderForSocket(resolve(path), 'control.sock'), 'control.sock');
}

/**
 * With its parents. Returns those that were missing, the outermost first. `mkdir` of Node with `recursive` never ends where the system answers ENOENT for a
 * parent that exists, as in /proc.
 */
async function makeDirectory(path: string, tries = 2): Promise<readonly string[]> {
  try {
    await mkdir(path, { mode: 0o700 });
    return [path];
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException;
    if (code === 'EEXIST' && (await stat(path)).isDirectory()) return [];
    if (code !== 'ENOENT' || tries === 1 || dirname(path) === path) throw cause;
    return [...(await makeDirectory(dirname(path))), ...(await makeDirectory(path, 1))];
  }
}

/** A folder with other files in it does not even get a lock file. A lock file without a format may be one that is being made right now. */
async function refuseForeignDirectory(directory: string): Promise<void> {
  const names = await readdir(directory);
  const isOurs = (name: string) => name === versionFile || name === unfinishedRestore || name.startsWith('lock.');
  if (!names.some(isOurs) && !names.every(isLeftover)) throw notOurs(directory);
}

async function checkRestore(directory: string, forRestore: boolean): Promise<void> {
  const names = await readdir(directory);
  const unfinished = names.includes(unfinishedRestore);
  if (!forRestore && unfinished) {
    throw new DataDirectoryError(`a restore to ${directory} was interrupted: run it again`);
  }
  if (forRestore && !unfinished && !isEmpty(names)) {
    throw new DataDirectoryError(
      `${directory} is not empty, and a restore overwrites nothing: choose another directory with --data, or move this one away`,
    );
  }
}

/** Returns whether the directory is new. */
async function ensureFormat(directory: string): Promise<boolean> {
  const found = await readFormat(directory);
  if (found === undefined && !(await readdir(directory)).every(isLeftover)) throw notOurs(directory);
  // Before anything is written that an older Starling cannot read.
  if (found !== dataFormat) await writeFormat(directory);
  return found === undefined;
}

function notOurs(directory: string): DataDirectoryError {
  return new DataDirectoryError(
    `${directory} is neither empty nor a data directory of Starling (it has no file "${versionFile}"): choose another one with --data`,
  );
}

/** Has it nothing but a format? */
function isEmpty(names: readonly string[]): boolean {
  return names.every((name) => name === versionFile || isLeftover(name));
}

/** What a lock or a file system leaves in an empty directory. */
function isLeftover(name: string): boolean {
  return name.startsWith('lock.') || name === 'lost+found' || name === versionDraft;
}

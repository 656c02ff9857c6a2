import { link, readFile, readdir, rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { readProcessIdentity, parseIdentity, isStillRunning } from './process-identity.ts';

// A directory lock that is released when its holder dies, even by kill -9. To acquire it, a process writes its identity to `lock.N`, where
// N is one more than the highest existing number. The highest-numbered file is the lock, and it is held for as long as that process runs
// (same pid, start time and boot id).
//
// Two processes that find the same stale lock race for the same N, and the atomic `link` lets only one win. A slow process can still create
// its file after the holder of a higher number has cleaned up the lower files. It then sees the higher file, which was created before that
// cleanup, and removes its own. This works only if the highest file is never removed, so releasing the lock empties the file instead.

export interface DirectoryLock {
  release(): Promise<void>;
  /** Releases the lock, and removes the lock file if the directory had never been locked before. */
  withdraw(): Promise<void>;
}

/** Another process has locked the directory. */
export class DirectoryInUse extends Error {
  readonly code = 'DATA_DIRECTORY_IN_USE';
  override readonly name = 'DirectoryInUse';
  readonly pid: number;
  constructor(directory: string, pid: number) {
    super(`${directory} is in use by another process (pid ${pid}): stop that process first, or choose another directory with --data`);
    this.pid = pid;
  }
}

const lockFile = /^lock\.(\d{1,15})$/;

/** @throws {DirectoryInUse} with the pid of the process that holds the lock. */
export async function lockDirectory(directory: string): Promise<DirectoryLock> {
  const self = await readProcessIdentity(process.pid);
  const tempFile = join(directory, `lock.draft.${process.pid}`);
  try {
    await writeFile(tempFile, JSON.stringify(self), { mode: 0o600 });
    for (;;) {
      const highest = (await lockNumbers(directory)).at(-1) ?? 0;
      if (highest > 0) await throwIfHeld(directory, highest);
      const own = highest + 1;
      if (!(await tryLink(tempFile, join(directory, `lock.${own}`)))) continue;
      const numbers = await lockNumbers(directory);
      const isHighest = numbers.at(-1) === own;
      for (const number of isHighest ? numbers.filter((each) => each < own) : [own]) {
        await rm(join(directory, `lock.${number}`), { force: true });
      }
      if (isHighest) {
        const release = () => clearLockFile(directory, own);
        return { release, withdraw: () => (own === 1 ? rm(join(directory, 'lock.1')) : release()) };
      }
    }
  } finally {
    await rm(tempFile, { force: true });
  }
}

/** Returns false if another process created the file first. */
async function tryLink(tempFile: string, path: string): Promise<boolean> {
  try {
    await link(tempFile, path);
    return true;
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).code === 'EEXIST') return false;
    throw cause;
  }
}

/** Returns the pid of the process that holds the lock, if any. */
export async function findLockHolder(directory: string): Promise<number | undefined> {
  const highest = (await lockNumbers(directory)).at(-1);
  return highest === undefined ? undefined : await readHolder(directory, highest);
}

async function throwIfHeld(directory: string, number: number): Promise<void> {
  const pid = await readHolder(directory, number);
  if (pid !== undefined) throw new DirectoryInUse(directory, pid);
}

async function readHolder(directory: string, number: number): Promise<number | undefined> {
  const text = await readFile(join(directory, `lock.${number}`), 'utf8').catch(() => '');
  const found = parseIdentity(text);
  return found !== undefined && (await isStillRunning(found)) ? found.pid : undefined;
}

async function clearLockFile(directory: string, number: number): Promise<void> {
  const path = join(directory, `lock.${number}`);
  const tempFile = join(directory, `lock.draft.${process.pid}`);
  await writeFile(tempFile, '');
  await rename(tempFile, path);
}

async function lockNumbers(directory: string): Promise<number[]> {
  const names = await readdir(directory);
  return names
    .flatMap((name) => lockFile.exec(name)?.[1] ?? [])
    .map(Number)
    .sort((a, b) => a - b);
}

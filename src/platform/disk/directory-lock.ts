import { link, readFile, readdir, rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { identityOf, parseIdentity, stillRuns } from './process-identity.ts';

// A lock that opens when its holder dies, even by kill -9. Each holder writes a file `lock.N` that names its process, with N one above
// the highest that exists. The highest file is the lock. It is held while its process runs: same pid, same start, same boot of the machine.
//
// Two processes that find the same dead lock race for the same N, and `link` lets one of them win. A slow one may win an N after a higher
// one was taken. It then sees the higher file, which existed before the lower ones were removed, and gives up its own.
// So the highest file must never be removed. Release makes it empty instead.

export interface DirectoryLock {
  release(): Promise<void>;
  /** Releases, and leaves no file if nobody had the directory before. */
  withdraw(): Promise<void>;
}

/** Another process holds the directory. */
export class DirectoryInUse extends Error {
  readonly code = 'DATA_DIRECTORY_IN_USE';
  override readonly name = 'DirectoryInUse';
  readonly pid: number;
  constructor(directory: string, pid: number) {
    super(`${directory} is in use by another process (pid ${pid}): stop that one first, or choose another directory with --data`);
    this.pid = pid;
  }
}

const lockFile = /^lock\.(\d{1,15})$/;

/** @throws {DirectoryInUse} which names the process that holds it. */
export async function lockDirectory(directory: string): Promise<DirectoryLock> {
  const self = await identityOf(process.pid);
  const draft = join(directory, `lock.draft.${process.pid}`);
  try {
    await writeFile(draft, JSON.stringify(self), { mode: 0o600 });
    for (;;) {
      const highest = (await lockNumbers(directory)).at(-1) ?? 0;
      if (highest > 0) await refuseIfHeld(directory, highest);
      const own = highest + 1;
      if (!(await take(draft, join(directory, `lock.${own}`)))) continue;
      const numbers = await lockNumbers(directory);
      const isHighest = numbers.at(-1) === own;
      for (const number of isHighest ? numbers.filter((each) => each < own) : [own]) {
        await rm(join(directory, `lock.${number}`), { force: true });
      }
      if (isHighest) {
        const release = () => empty(directory, own);
        return { release, withdraw: () => (own === 1 ? rm(join(directory, 'lock.1')) : release()) };
      }
    }
  } finally {
    await rm(draft, { force: true });
  }
}

/** False when another process was faster. */
async function take(draft: string, path: string): Promise<boolean> {
  try {
    await link(draft, path);
    return true;
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).code === 'EEXIST') return false;
    throw cause;
  }
}

/** The process that holds the directory, if there is one. */
export async function holderOf(directory: string): Promise<number | undefined> {
  const highest = (await lockNumbers(directory)).at(-1);
  return highest === undefined ? undefined : await holder(directory, highest);
}

async function refuseIfHeld(directory: string, number: number): Promise<void> {
  const pid = await holder(directory, number);
  if (pid !== undefined) throw new DirectoryInUse(directory, pid);
}

async function holder(directory: string, number: number): Promise<number | undefined> {
  const text = await readFile(join(directory, `lock.${number}`), 'utf8').catch(() => '');
  const found = parseIdentity(text);
  return found !== undefined && (await stillRuns(found)) ? found.pid : undefined;
}

async function empty(directory: string, number: number): Promise<void> {
  const path = join(directory, `lock.${number}`);
  const draft = join(directory, `lock.draft.${process.pid}`);
  await writeFile(draft, '');
  await rename(draft, path);
}

async function lockNumbers(directory: string): Promise<number[]> {
  const names = await readdir(directory);
  return names
    .flatMap((name) => lockFile.exec(name)?.[1] ?? [])
    .map(Number)
    .sort((a, b) => a - b);
}

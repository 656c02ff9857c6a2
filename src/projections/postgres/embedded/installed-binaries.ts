import { execFile } from 'node:child_process';
import { access, constants, readdir } from 'node:fs/promises';
import { delimiter, join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { neutralEnvironment } from './run-binaries.ts';

/** A folder with the programs `postgres` and `initdb`. */
export interface InstalledPostgres {
  readonly folder: string;
  readonly major: number;
}

/** Where system packages install each version. */
const installLocations = [
  { parent: 'usr/lib/postgresql', name: /^(\d+)$/ }, // Debian, Ubuntu
  { parent: 'usr', name: /^pgsql-(\d+)$/ }, // Red Hat, with the packages of postgresql.org
  { parent: 'opt/homebrew/opt', name: /^postgresql@(\d+)$/ }, // Homebrew
  { parent: 'usr/local/opt', name: /^postgresql@(\d+)$/ },
  { parent: 'home/linuxbrew/.linuxbrew/opt', name: /^postgresql@(\d+)$/ },
];

/** Yields the installations on PATH in order, then those from system packages, newest first. `root` is the file system root to search. */
export async function* installedPostgres(path = '', root = '/'): AsyncGenerator<InstalledPostgres> {
  for (const entry of path.split(delimiter).filter(Boolean)) {
    const found = await probePostgres(entry);
    if (found !== undefined) yield found;
  }
  const found = await Promise.all(
    installLocations.map(async ({ parent, name }) => {
      const names = await readdir(join(root, parent)).catch(() => []);
      return names.flatMap((each) => {
        const version = name.exec(each)?.[1];
        return version === undefined ? [] : [{ folder: join(root, parent, each, 'bin'), major: Number(version) }];
      });
    }),
  );
  for (const each of found.flat().toSorted((a, b) => b.major - a.major)) if (await hasPrograms(each.folder)) yield each;
}

/** Runs `postgres --version` in a folder. Returns undefined if there is no working binary. */
export async function probePostgres(name: string): Promise<InstalledPostgres | undefined> {
  const folder = resolve(name);
  if (!(await hasPrograms(folder))) return undefined;
  try {
    const { stdout } = await promisify(execFile)(join(folder, 'postgres'), ['--version'], { env: neutralEnvironment, timeout: 10_000 });
    const version = /\(PostgreSQL\) (\d+)/.exec(stdout)?.[1];
    return version === undefined ? undefined : { folder, major: Number(version) };
  } catch {
    return undefined;
  }
}

async function hasPrograms(folder: string): Promise<boolean> {
  try {
    for (const program of ['postgres', 'initdb']) await access(join(folder, program), constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

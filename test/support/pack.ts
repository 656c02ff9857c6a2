import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { mkdir, mkdtemp, readdir, readlink, rename, rm, symlink } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { eventually } from './wait-for.ts';

const checkout = fileURLToPath(new URL('../..', import.meta.url));
const cache = join(checkout, 'node_modules/.cache/packed');
const packTimeoutMs = 300_000;

export type Tarballs = Readonly<Record<'starling' | 'starling-client', string>>;

/**
 * Returns the paths of the tarballs that `npm pack` makes from the checkout, which the test script has already built. All tests share them
 * until a packed file changes, so do not move or delete them.
 */
export async function packedTarballs(): Promise<Tarballs> {
  const key = hashOfPackedFiles();
  const folder = join(cache, key);
  if (!existsSync(folder)) {
    await mkdir(cache, { recursive: true });
    await eventually(() => existsSync(folder) || claim(`${folder}.lock`), 'another test has packed the checkout', packTimeoutMs, 100);
    if (!existsSync(folder)) await pack(folder).finally(() => rm(`${folder}.lock`, { force: true }));
    for (const name of await readdir(cache)) if (!name.startsWith(key)) await rm(join(cache, name), { recursive: true, force: true });
  }
  const files = await readdir(folder);
  const find = (name: RegExp): string =>
    join(
      folder,
      files.find((file) => name.test(file))!,
    );
  return { starling: find(/^starling-\d/), 'starling-client': find(/^starling-client-/) };
}

/** The lock only saves work. If two workers ever pack at once, each uses a folder of its own, and the first to finish publishes it. */
async function pack(folder: string): Promise<void> {
  const work = await mkdtemp(`${folder}.packing-`);
  try {
    const npm = (...args: string[]) => promisify(execFile)('npm', [...args, '--silent', '--pack-destination', work], { cwd: checkout });
    // The `prepare` script would rebuild dist/ while other tests use it, so only `postpack` runs.
    await npm('pack', '--ignore-scripts', '.', './client');
    await npm('run', 'postpack');
    await rename(work, folder).catch((error: unknown) => existsSync(folder) || Promise.reject(error as Error));
  } finally {
    await rm(work, { recursive: true, force: true });
  }
}

/** The lock is a symbolic link, because that is created atomically together with its content, the owner's process ID. */
async function claim(lock: string): Promise<boolean> {
  try {
    await symlink(String(process.pid), lock);
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
    if (!isRunning(Number(await readlink(lock)))) await rm(lock, { force: true });
    return false;
  }
}

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}

/** The build's stamp stands for both dist folders. The rest is what `files` names, and what npm always includes. */
function hashOfPackedFiles(): string {
  const { files } = JSON.parse(readFileSync(join(checkout, 'package.json'), 'utf8')) as { files: string[] };
  const named = files.map((pattern) => pattern.split('/')[0]!).filter((name) => !/^(!|dist$)/.test(name));
  const hash = createHash('sha256');
  function add(path: string): void {
    const file = join(checkout, path);
    if (!statSync(file).isDirectory()) hash.update(`${path}\0`).update(readFileSync(file));
    else for (const name of readdirSync(file).toSorted()) if (!/^(data|dist|node_modules)$/.test(name)) add(join(path, name));
  }
  new Set(['dist/built-from', 'package.json', 'README.md', 'LICENSE', 'client', ...named]).forEach(add);
  return hash.digest('hex').slice(0, 16);
}

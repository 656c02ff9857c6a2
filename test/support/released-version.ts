import { execFile } from 'node:child_process';
import { access, mkdir, mkdtemp, readFile, readdir, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { extract } from 'tar';

/** The current version can open the data of all these releases, and can share a cluster with all but the first. */
const releases = {
  first: 'd4bf0a244d0282204acf4140b919d1f0969dcd84',
  second: 'a881fd6e398aa44d430bfee2cdf34fb09a16d002',
  last: 'b93d5a16ae2b4d8c917e9f5229b9ce73a1a36038',
};

const root = fileURLToPath(new URL('../..', import.meta.url));
/** Not below `node_modules`, where the build of b93d5a16 mistakes its own files for those of a package. */
const cache = join(root, '.cache/released');
const run = promisify(execFile);

/**
 * Returns the path of a release's `bin/starling.js`. The first call builds it from the Git history, which takes about 10 s.
 * If that is impossible, `missing` gives a reason for skipping the test.
 */
export async function releasedProgram(release: keyof typeof releases): Promise<{ program: string } | { missing: string }> {
  const releasedCommit = releases[release];
  const built = join(cache, releasedCommit);
  const program = join(built, 'bin/starling.js');
  if (await exists(program)) return { program };
  try {
    await run('git', ['cat-file', '-e', `${releasedCommit}^{tree}`], { cwd: root });
  } catch {
    return { missing: `commit ${releasedCommit.slice(0, 7)} is not available: this is a shallow clone, or not a Git repository` };
  }
  await mkdir(cache, { recursive: true });
  const folder = await mkdtemp(join(cache, 'building-'));
  try {
    await build(releasedCommit, folder);
    // Another process may have been faster.
    await rename(folder, built).catch(async (cause: unknown) => {
      if (!(await exists(program))) throw cause;
    });
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
  return { program };
}

/** The environment of a process whose clock runs on from `time`, so that the sessions and polls of released data have not expired. */
export function clockSetTo(time: number): { readonly NODE_OPTIONS: string } {
  const script = `const realNow = Date.now; Date.now = () => realNow() + ${time - Date.now()};`;
  return { NODE_OPTIONS: `--import data:text/javascript,${encodeURIComponent(script)}` };
}

async function build(releasedCommit: string, folder: string): Promise<void> {
  const archive = join(folder, 'source.tar');
  await run('git', ['archive', '--output', archive, releasedCommit], { cwd: root });
  await extract({ file: archive, cwd: folder });
  if (await hasSamePackages(folder)) await linkPackages(folder);
  else await run('npm', ['ci', '--ignore-scripts', '--prefer-offline'], { cwd: folder });
  await run(process.execPath, ['scripts/build.mjs'], { cwd: folder });
}

/** Returns whether the installed packages satisfy the lock file in `folder`. */
async function hasSamePackages(folder: string): Promise<boolean> {
  const [wanted, installed] = await Promise.all([
    readPackages(join(folder, 'package-lock.json')),
    readPackages(join(root, 'node_modules/.package-lock.json')),
  ]);
  return Object.entries(wanted).every(([path, { version, optional }]) => {
    const here = installed[path];
    return path === '' || here?.version === version || (here === undefined && optional === true);
  });
}

type Packages = Readonly<Record<string, { readonly version?: string; readonly optional?: boolean }>>;

async function readPackages(lockFile: string): Promise<Packages> {
  return (JSON.parse(await readFile(lockFile, 'utf8')) as { packages: Packages }).packages;
}

/** Hard links are fast and use no space, and are unaffected when the project later upgrades its packages. */
async function linkPackages(folder: string): Promise<void> {
  const names = (await readdir(join(root, 'node_modules'))).filter((name) => !name.startsWith('.') || name === '.bin');
  await mkdir(join(folder, 'node_modules'));
  await run('cp', ['-al', ...names, join(folder, 'node_modules')], { cwd: join(root, 'node_modules') });
}

function exists(path: string): Promise<boolean> {
  return access(path).then(
    () => true,
    () => false,
  );
}

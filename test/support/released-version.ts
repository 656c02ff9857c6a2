import { execFile } from 'node:child_process';
import { access, mkdir, mkdtemp, readFile, readdir, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { extract } from 'tar';

/** The current version opens the data of all these releases, and shares a cluster only with the newest. */
export const releases = {
  '0.1.0': 'd4bf0a244d0282204acf4140b919d1f0969dcd84',
  '0.2.0': 'b93d5a16ae2b4d8c917e9f5229b9ce73a1a36038',
  '0.3.0': 'c198b013a6fe3d2198c5ec3610a8fd6b3d390498',
  '0.4.0': '7dd5cc96b83ec56a429c73cb4e1b1f19cb1ddf36',
  '0.5.0': '6b6c46cc080c62a7524075e861ed0617ead701bd',
  '0.6.0': '181f6259b21e82e7e3d74a1196bed29fde42da15',
};
export type Release = keyof typeof releases;

const root = fileURLToPath(new URL('../..', import.meta.url));
/** Not below `node_modules`, where the build of 0.2.0 mistakes its own files for those of a package. */
const cache = join(root, '.cache/released');
const run = promisify(execFile);

/**
 * Returns the path of a release's `bin/starling.js`. The first call builds it from the Git history, which takes about 10 s.
 * If that is impossible, `missing` gives a reason for skipping the test.
 */
export async function releasedProgram(release: Release): Promise<{ program: string } | { missing: string }> {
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
  const compile = () => run(process.execPath, ['scripts/build.mjs'], { cwd: folder });
  if (await hasSamePackages(folder)) {
    await linkPackages(folder);
    // If this fails, the build needs one of the packages that are absent.
    if (await compile().catch(() => false)) return;
  }
  await run('npm', ['ci', '--ignore-scripts', '--prefer-offline'], { cwd: folder });
  await compile();
}

/**
 * Returns whether the packages that the release in `folder` declares are installed in the same versions. A development dependency may be
 * absent, because many serve only the release's tests. Indirect dependencies are not compared, because npm moves them when others go.
 */
async function hasSamePackages(folder: string): Promise<boolean> {
  const [wanted, installed] = await Promise.all([
    readPackages(join(folder, 'package-lock.json')),
    readPackages(join(root, 'node_modules/.package-lock.json')),
  ]);
  const { dependencies = {}, devDependencies = {}, optionalDependencies = {} } = wanted['']!;
  return Object.keys({ ...dependencies, ...devDependencies, ...optionalDependencies }).every((name) => {
    const here = installed[`node_modules/${name}`];
    return here === undefined ? !(name in dependencies) : here.version === wanted[`node_modules/${name}`]?.version;
  });
}

interface LockedPackage {
  readonly version?: string;
  readonly dependencies?: object;
  readonly devDependencies?: object;
  readonly optionalDependencies?: object;
}
type Packages = Readonly<Record<string, LockedPackage>>;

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

// Checks whether dist/ was built from the current source.
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('..', import.meta.url));
const sources = [
  'src',
  'web',
  'client/src',
  'client/tsconfig.json',
  'scripts',
  'package.json',
  'package-lock.json',
  'tsconfig.json',
  'tsconfig.build.json',
];
/** The stamp is inside dist/, so it is deleted with the build that it describes. */
const builtFrom = join(root, 'dist', 'built-from');

export const isBuilt = () => existsSync(builtFrom) && readFileSync(builtFrom, 'utf8') === hashOfSource();
export const recordBuild = (hash) => writeFileSync(builtFrom, hash);

export const hashOfSource = () => hashOfPaths(sources, commitOfSource());

/** Takes files and folders, relative to the checkout. */
export function hashOfPaths(paths, prefix = '') {
  const hash = createHash('sha256').update(prefix);
  const add = (path) => {
    const file = join(root, path);
    if (statSync(file).isDirectory()) for (const name of readdirSync(file).toSorted()) add(join(path, name));
    else hash.update(`${path}\0`).update(readFileSync(file));
  };
  paths.forEach(add);
  return hash.digest('hex');
}

/** Returns an empty string outside a git checkout. */
export function commitOfSource() {
  if (process.env.COMMIT) return process.env.COMMIT;
  try {
    return execFileSync('git', ['rev-parse', '--short=7', 'HEAD'], {
      cwd: root,
      encoding: 'utf8',
      stdio: ['ignore', 'pipe', 'ignore'],
    }).trim();
  } catch {
    return '';
  }
}

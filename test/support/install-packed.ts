import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { packedTarballs, type Tarballs } from './pack.ts';

const run = promisify(execFile);
const checkout = fileURLToPath(new URL('../..', import.meta.url));

/** Installs the checkout's packed packages into a project. */
export async function installPacked(project: string, ...names: readonly (keyof Tarballs)[]): Promise<void> {
  const tarballs = await packedTarballs();
  // Many users disable install scripts. Every dependency must support this version of Node.js.
  const flags = ['--prefer-offline', '--ignore-scripts', '--engine-strict', '--no-audit', '--no-fund'];
  await run('npm', ['install', ...flags, ...names.map((name) => tarballs[name])], { cwd: project });
}

/** Checks files of a project in strict mode, including the declarations that they import. Returns the compiler's output. */
export async function typeErrors(project: string, ...args: readonly string[]): Promise<string> {
  const flags = ['--noEmit', '--strict', '--exactOptionalPropertyTypes', '--module', 'nodenext', '--target', 'es2023'];
  return run(join(checkout, 'node_modules/.bin/tsc'), [...flags, ...args], { cwd: project }).then(
    ({ stdout }) => stdout,
    (error: Error & { stdout?: string }) => error.stdout || error.message,
  );
}

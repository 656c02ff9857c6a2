import { execFile } from 'node:child_process';
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';

const run = promisify(execFile);
const checkout = fileURLToPath(new URL('../..', import.meta.url));

/** Packs the checkout's packages, which the test script has already built, and installs them into a project. */
export async function installPacked(project: string, ...packages: readonly ('.' | './client')[]): Promise<void> {
  await run('npm', ['pack', '--ignore-scripts', '--pack-destination', project, ...packages], { cwd: checkout });
  const archives = (await readdir(project)).filter((name) => name.endsWith('.tgz')).map((name) => join(project, name));
  // Many users disable install scripts. Every dependency must support this version of Node.js.
  const flags = ['--prefer-offline', '--ignore-scripts', '--engine-strict', '--no-audit', '--no-fund'];
  await run('npm', ['install', ...flags, ...archives], { cwd: project });
}

/** Checks files of a project in strict mode, including the declarations that they import. Returns the compiler's output. */
export async function typeErrors(project: string, ...args: readonly string[]): Promise<string> {
  const flags = ['--noEmit', '--strict', '--exactOptionalPropertyTypes', '--module', 'nodenext', '--target', 'es2023'];
  return run(join(checkout, 'node_modules/.bin/tsc'), [...flags, ...args], { cwd: project }).then(
    ({ stdout }) => stdout,
    (error: Error & { stdout?: string }) => error.stdout || error.message,
  );
}

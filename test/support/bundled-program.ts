import { basename } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';

/** Compiles a program that a test starts many times, and returns its path. From its source, each start would take seconds. */
export async function bundledProgram(source: URL): Promise<string> {
  // The output is inside the checkout, so that it finds the installed packages.
  const outfile = fileURLToPath(new URL(`../../node_modules/.cache/programs/${basename(source.pathname, '.ts')}.mjs`, import.meta.url));
  await build({ entryPoints: [fileURLToPath(source)], outfile, bundle: true, platform: 'node', format: 'esm', packages: 'external' });
  return outfile;
}

import { existsSync } from 'node:fs';
import { resolve } from 'node:path';

/**
 * Returns the path of a file or folder in STARLING_TEST_DATA, or undefined if it is not there. Such data only adds checks: every test must
 * also run without it.
 * @throws if the variable names a folder that does not exist.
 */
export function findOutsideData(name: string): string | undefined {
  const folder = process.env['STARLING_TEST_DATA'];
  if (!folder) return undefined;
  if (!existsSync(folder)) throw new Error(`STARLING_TEST_DATA names ${folder}, which does not exist`);
  return existsSync(resolve(folder, name)) ? resolve(folder, name) : undefined;
}

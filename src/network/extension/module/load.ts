import { readFile } from 'node:fs/promises';
import { pathToFileURL } from 'node:url';
import type { Extension } from '../../../../bin/extension.d.ts';
import { limits } from '../../../config/limits.ts';
import { settlesWithin, systemClock, type Clock } from '../../../platform/clock.ts';
import { describeImportError } from '../../../platform/module-errors.ts';
import { InvalidExtension } from './invalid.ts';
import { findProblems } from './validate.ts';

export interface LoadedExtension extends Extension {
  /** The absolute path of the module. */
  readonly path: string;
  readonly tables: NonNullable<Extension['tables']>;
}

/**
 * Imports and validates an extension module. Its `typeDefs` are validated when they are combined with the core schema.
 * @throws {InvalidExtension}
 */
export async function loadExtension(path: string, clock: Clock = systemClock): Promise<LoadedExtension> {
  const exported = await importDefault(path, clock);
  const [problem] = findProblems(exported);
  if (problem !== undefined) throw new InvalidExtension(path, problem);
  const extension = exported as Extension;
  return { ...extension, path, tables: extension.tables ?? {} };
}

async function importDefault(path: string, clock: Clock): Promise<unknown> {
  const text = await readFile(path, 'utf8').catch((error: NodeJS.ErrnoException) => {
    throw new InvalidExtension(path, error.code === 'ENOENT' ? 'the file does not exist' : `the file cannot be read: ${error.message}`);
  });
  const importing = import(pathToFileURL(path).href) as Promise<{ readonly default?: unknown }>;
  if (!(await settlesWithin(limits.extensionImportTimeoutMs, importing, clock))) {
    const seconds = limits.extensionImportTimeoutMs / 1_000;
    throw new InvalidExtension(
      path,
      `the import did not finish within ${seconds} seconds; look for a top-level "await" that never resolves`,
    );
  }
  try {
    return (await importing).default;
  } catch (error) {
    if ((error as NodeJS.ErrnoException | undefined)?.code === 'ERR_UNKNOWN_FILE_EXTENSION')
      throw new InvalidExtension(path, `Node ${process.versions.node} cannot import this type of file; compile it to JavaScript`);
    throw new InvalidExtension(path, `the import failed: ${await describeImportError(error, path, text)}`);
  }
}

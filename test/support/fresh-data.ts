import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { openDataDirectory, postgresFolder } from '../../src/platform/disk/data-directory.ts';
import { copyPostgresTemplate, makePackagedFiles } from './postgres-template.ts';
import { tempDir } from './temp-dir.ts';

/** A data directory with nothing in it but the files of PostgreSQL, as the first start makes them, for tests of something else. Goes when the running test ends. */
export async function freshData(name: string, options?: { packaged: boolean }): Promise<string> {
  return makeFreshData(join(await tempDir(name), 'data'), options);
}

/** The same at `path`; whoever makes it removes it. `packaged`: made by the PostgreSQL of npm, and so opened by that one. */
export async function makeFreshData(path: string, { packaged } = { packaged: false }): Promise<string> {
  const directory = await openDataDirectory(path);
  const postgres = directory.inside(postgresFolder);
  await mkdir(postgres, { mode: 0o700 });
  await (packaged ? makePackagedFiles : copyPostgresTemplate)(join(postgres, 'cluster'));
  await directory.release();
  return path;
}

import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { openDataDirectory, postgresFolder } from '../../src/platform/disk/data-directory.ts';
import { copyPostgresTemplate, initializePackagedCluster } from './postgres-template.ts';
import { tempDir } from './temp-dir.ts';

/** Creates a data directory that contains only an initialized PostgreSQL cluster. It is removed when the test ends. */
export async function freshData(name: string, options?: { packaged: boolean }): Promise<string> {
  return createFreshData(join(await tempDir(name), 'data'), options);
}

/** Like `freshData`, but at `path`, which the caller must remove. `packaged` uses the npm build of PostgreSQL. */
export async function createFreshData(path: string, { packaged } = { packaged: false }): Promise<string> {
  const directory = await openDataDirectory(path);
  const postgres = directory.inside(postgresFolder);
  await mkdir(postgres, { mode: 0o700 });
  await (packaged ? initializePackagedCluster : copyPostgresTemplate)(join(postgres, 'cluster'));
  await directory.release();
  return path;
}

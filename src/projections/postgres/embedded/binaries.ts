import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { installedPostgres, probePostgres, type InstalledPostgres } from './installed-binaries.ts';
import { findPackagedPostgres, linkPackagedPostgres, findContainingPackage, platform } from './packaged-binaries.ts';
import { dataLossWarning, type PostgresBinaries } from './run-binaries.ts';

/** The oldest supported major version. */
const postgresMajorMin = 14;

/**
 * Finds the PostgreSQL binaries. Tries STARLING_POSTGRES_BIN, then installed versions, then the npm package.
 * If `cluster` is an existing data directory, only the major version that created it qualifies. `libraries` is a folder for any symlinks
 * that the npm package needs.
 * @throws {Error} with a suggested fix.
 */
export async function findPostgresBinaries(
  environment: NodeJS.ProcessEnv,
  { cluster, libraries, root }: { cluster?: string; libraries?: string; root?: string } = {},
): Promise<PostgresBinaries> {
  const clusterVersion = cluster && (await readFile(join(cluster, 'PG_VERSION'), 'utf8').catch(() => undefined))?.trim();
  const isCompatible = (major: number) => (clusterVersion === undefined ? major >= postgresMajorMin : String(major) === clusterVersion);

  const folder = environment['STARLING_POSTGRES_BIN'];
  const chosenPackage = folder ? await findContainingPackage(folder) : undefined;
  if (chosenPackage !== undefined && isCompatible(chosenPackage.major)) return linkPackagedPostgres(chosenPackage, libraries);
  const chosen = chosenPackage === undefined ? await findConfiguredPostgres(folder) : undefined;
  if (chosen !== undefined && isCompatible(chosen.major)) return toBinaries(chosen);
  const others: string[] = [];
  for await (const installed of installedPostgres(environment['PATH'], root)) {
    if (isCompatible(installed.major)) return toBinaries(installed);
    others.push(`${installed.major} in ${installed.folder}`);
  }
  const packaged = await findPackagedPostgres();
  if (packaged !== undefined && isCompatible(packaged.major)) return linkPackagedPostgres(packaged, libraries);

  if (clusterVersion === undefined)
    throw new Error(
      `PostgreSQL was not found, and npm did not install a build for ${platform}: install PostgreSQL ${postgresMajorMin} or later, ` +
        'or set DATABASE_URL to use an external server',
    );
  if (packaged !== undefined) others.push(`${packaged.major} from npm`);
  throw new Error(
    `${cluster} was created by PostgreSQL ${clusterVersion}, and only that version can open it. Versions found: ${others.join(', ') || 'none'}. ` +
      `Install PostgreSQL ${clusterVersion}, or set STARLING_POSTGRES_BIN to the folder that contains its binaries. ` +
      `Or move ${cluster} away and start again: ${dataLossWarning}.`,
  );
}

/** @throws {Error} if the folder is unusable. The operator chose it explicitly, so there is no fallback. */
async function findConfiguredPostgres(folder: string | undefined): Promise<InstalledPostgres | undefined> {
  if (!folder) return undefined;
  const found = await probePostgres(folder);
  if (found === undefined)
    throw new Error(
      `STARLING_POSTGRES_BIN=${folder} does not contain a working PostgreSQL: set it to the folder that contains postgres and initdb`,
    );
  if (found.major < postgresMajorMin)
    throw new Error(`STARLING_POSTGRES_BIN=${folder} has PostgreSQL ${found.major}, but ${postgresMajorMin} or later is needed`);
  return found;
}

function toBinaries({ folder, major }: InstalledPostgres): PostgresBinaries {
  return { major, initdb: join(folder, 'initdb'), postgres: join(folder, 'postgres'), libraryPath: undefined };
}

import { access } from 'node:fs/promises';
import { join } from 'node:path';
import type { Config } from '../../config/config.ts';
import { DataDirectoryError } from '../../platform/disk/data-directory-error.ts';
import { postgresFolder } from '../../platform/disk/data-directory.ts';
import { copiedTablesName } from '../log-copy/copied-tables.ts';
import { savedSessionsName } from './saved-sessions.ts';

/** Without this check, a temporary node would start an empty PostgreSQL, and a backup or an erasure would miss the real one. */
export async function requireDatabase({ databaseUrl, logEngine, dataDirectory }: Config, consequence: string): Promise<void> {
  if (databaseUrl !== undefined || logEngine !== 'lmdb') return;
  // After a restore or a copy the sessions are in a file, until the first start.
  const checks = [postgresFolder, savedSessionsName, copiedTablesName].map((name) => access(join(dataDirectory, name)));
  await Promise.any(checks).catch((cause: unknown) => {
    throw new DataDirectoryError(
      `there is no PostgreSQL database in ${dataDirectory}, so ${consequence}: set DATABASE_URL or, if the database was lost, start Starling once`,
      { cause },
    );
  });
}

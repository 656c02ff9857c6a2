import { isAbsolute, join } from 'node:path';
import { ConfigError, none } from '../../config/config.ts';
import { hasContent } from '../../network/state-loss.ts';
import { hasReadModels } from '../../node/launch-database.ts';
import type { OpenedStores } from '../../node/launch.ts';
import { postgresFolder } from '../../platform/disk/data-directory.ts';
import { exists } from '../../platform/disk/exists.ts';
import type { Logger } from '../../platform/logger.ts';
import { savedSessionsName } from '../backup/saved-sessions.ts';
import type { Start } from './plan.ts';
import { protections } from './protections.ts';

/**
 * The state tables would stay behind in the previous database. The same database at a new address is accepted, and so is an empty one at
 * the same address, which has been lost anyway.
 * @throws {ConfigError}
 */
export async function refuseEmptyDatabase(start: Start, { log, directory, database }: OpenedStores, logger: Logger): Promise<void> {
  const { config, recorded, logId, location, isNewCopy } = start;
  if (database === undefined || config.databaseUrl === undefined || isNewCopy) return;
  const found = recorded.get('database');
  const isOwn = found?.logId === logId && (found.location === location || (isAbsolute(found.location) && isAbsolute(location)));
  const embedded = join(directory.inside(postgresFolder), 'cluster');
  const previous = isOwn && found.value !== none ? found.value : config.logEngine === 'lmdb' && (await exists(embedded)) && embedded;
  const current = protections.database.describe(config);
  if (!previous || previous === current || (await exists(directory.inside(savedSessionsName)))) return;
  if (!(await hasContent(log)) || (await hasReadModels(database, logger))) return;
  throw new ConfigError(
    `DATABASE_URL: ${current} is empty, and this site keeps its sessions and other state tables in ${previous}. To switch, back up the site with its ` +
      'previous settings, and restore that backup with the new ones. If the previous database is lost, run "starling mark-restored" with the new settings',
  );
}

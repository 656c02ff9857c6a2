import { readProgramSearch } from '../../config/config.ts';
import type { DatabaseTarget } from '../../config/addresses/database.ts';
import type { EventType } from '../../events/event-types.ts';
import type { LogId } from '../../events/ids.ts';
import { unpackCommitNumber } from '../../events/position.ts';
import { features } from '../../network/registry.ts';
import { networkProjection } from '../../network/tables.ts';
import { postgresFolder, type DataDirectory } from '../../platform/disk/data-directory.ts';
import type { Database } from '../../projections/postgres/database.ts';
import { findEmbeddedPostgres, startEmbeddedPostgres } from '../../projections/postgres/embedded/server.ts';
import { openDatabase } from '../../projections/postgres/pg-database.ts';
import type { Projection } from '../../projections/projection.ts';
import { statisticsProjection } from '../../projections/statistics/projection.ts';
import { readDatabaseLogId } from '../log-copy/table-snapshot.ts';
import type { RecoveryContext } from '../recover/context.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';
import { listSnapshots, readHeaderOfLog, snapshotFolder } from '../../projections/snapshot/format.ts';
import { loadReadModel } from '../backup/load-read-models.ts';
import { scratchDatabase } from '../verify/open-system.ts';

/** The read models applied most commits before they were damaged, so they know things that the log has lost. */
export interface ReadModels {
  readonly database: Database;
  readonly logId: LogId;
  /** The last commit that any of them has applied. */
  readonly last: number;
  readonly network: Applied;
  readonly statistics: Applied;
  /** Whether a row that this event added still exists. */
  hasRowOf(type: EventType, place: number): Promise<boolean>;
}

interface Applied {
  /** It can be that of an earlier release, because an upgrade stops at the damage. */
  readonly schema: string;
  readonly last: number;
}

/** Returns undefined if the site has no read models yet. */
export async function openReadModels(directory: DataDirectory, context: RecoveryContext): Promise<ReadModels | undefined> {
  const { config, ports, stack } = context;
  async function startEmbedded(): Promise<DatabaseTarget | undefined> {
    const folder = directory.inside(postgresFolder);
    if ((await findEmbeddedPostgres(folder)) === undefined) return undefined;
    const postgres = await startEmbeddedPostgres({ directory: folder, ...ports, environment: readProgramSearch() });
    stack.push('PostgreSQL', () => postgres.stop());
    return postgres.connection;
  }

  const target = config.databaseUrl === undefined ? await startEmbedded() : { url: config.databaseUrl };
  return target && connect(target, context);
}

/** A restored log has no database yet, but its backup has left snapshots of the original's. Returns undefined if it has not. */
export async function openSavedReadModels(
  directory: DataDirectory,
  logId: LogId,
  context: RecoveryContext,
): Promise<ReadModels | undefined> {
  const { ports, operation, stack } = context;
  const folder = directory.inside(snapshotFolder);
  const saved = await listSnapshots(folder);
  if (!saved.includes(networkProjection.name)) return undefined;
  const database = await scratchDatabase(ports, stack);
  for (const projection of [networkProjection, statisticsProjection].filter(({ name }) => saved.includes(name))) {
    const header = await readHeaderOfLog(folder, projection.name, logId);
    // Another release has made the backup.
    if (header.version !== projection.version) return undefined;
    await loadReadModel(folder, header, projection, { database, logId, clock: ports.clock, operation }).catch((cause: Error) => {
      operation.signal.throwIfAborted();
      const advice = 'fix that, or name the original database with --original-database, or restore again with --without-read-models';
      throw new OperationFailed('LOG_UNREPAIRABLE', `the backup's read models cannot be loaded in TMPDIR (${cause.message}): ${advice}`, {
        cause,
      });
    });
  }
  return findReadModels(database);
}

/** @throws {OperationFailed} unless the database belongs to the log that `originalId` names. */
export async function openOriginalReadModels(url: string, originalId: string | undefined, context: RecoveryContext): Promise<ReadModels> {
  if (originalId === undefined)
    throw new OperationFailed(
      'BAD_REQUEST',
      '--original-database needs a freshly restored damaged backup. If this directory has been repaired or started since, leave the option out',
    );
  const readModels = await connect({ url }, context).catch((error: Error) => {
    // The outer error gives advice about DATABASE_URL.
    const { message } = error.cause instanceof Error ? error.cause : error;
    throw new OperationFailed('BAD_REQUEST', `--original-database cannot be opened: ${message}. Correct the URL, or start that server`);
  });
  if (readModels?.logId === originalId) return readModels;
  throw new OperationFailed(
    'BAD_REQUEST',
    '--original-database is empty or belongs to another site: give the DATABASE_URL with which the damaged backup was made',
  );
}

async function connect(target: DatabaseTarget, { ports, stack }: RecoveryContext): Promise<ReadModels | undefined> {
  const database = await openDatabase(target, { logger: ports.logger, applicationName: 'starling log repair', readOnly: true });
  stack.push('database', () => database.close());
  return findReadModels(database);
}

export async function findReadModels(database: Database): Promise<ReadModels | undefined> {
  const logId = await readDatabaseLogId(database);
  if (logId === undefined) return undefined;
  const checkpoints = await database.query<{ schema: string; place: string }>({
    text: `select projection as schema, place from starling.checkpoints
      where place is not null and to_regnamespace(projection) is not null order by place desc, version desc`,
  });
  function furthest({ schema, formerSchemas = [] }: Projection): Applied {
    const found = checkpoints.find((each) => [schema, ...formerSchemas].includes(each.schema));
    return { schema: found?.schema ?? schema, last: unpackCommitNumber(found?.place ?? '0') };
  }
  const [network, statistics] = [furthest(networkProjection), furthest(statisticsProjection)];

  async function hasRowOf(type: EventType, place: number): Promise<boolean> {
    const table = features.flatMap(({ tables = [] }) => tables).find(({ addedBy }) => type in addedBy);
    if (table === undefined || network.last === 0) return false;
    return (await database.query({ text: `select from ${network.schema}.${table.name} where place = $1`, values: [place] })).length > 0;
  }

  return { database, logId, last: Math.max(network.last, statistics.last), network, statistics, hasRowOf };
}

import { mkdir } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Config } from '../../config/config.ts';
import type { LogImport } from '../../events/copy/log-import.ts';
import type { EventLog } from '../../events/event-log.ts';
import { rewindsStream } from '../../events/ids.ts';
import { openLmdbLog } from '../../events/lmdb/log.ts';
import { eventTypes } from '../../network/events.ts';
import { recordRewind } from '../../network/instance/rewinds/record.ts';
import type { Application } from '../../node/application.ts';
import { loadNetwork } from '../../node/network.ts';
import { createShutdownStack, type ShutdownStack } from '../../node/shutdown-stack.ts';
import { readSiteKey } from '../../platform/disk/site-key-file.ts';
import { openTemporaryDirectory } from '../../platform/disk/temporary-directory.ts';
import { migrateSchema } from '../../projections/migrate-schema.ts';
import type { Database } from '../../projections/postgres/database.ts';
import { openDatabase } from '../../projections/postgres/pg-database.ts';
import type { OperationContext } from '../runtime/context.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';
import { replaceTables } from '../log-copy/copied-tables.ts';
import { copyLog } from '../log-copy/copy-log.ts';
import { configuredLog, openCopyTarget, type LogPorts } from '../log-copy/log-address.ts';
import { withRestoreLock } from './cluster-lock.ts';
import { refuse, refuseOtherLog, requireEmptyCluster, requireSettings } from './cluster-target.ts';
import { loadReadModels } from './load-read-models.ts';
import { restoreImages } from './saved-images.ts';
import type { CheckedSnapshots } from './saved-read-models.ts';
import { savedSessionsName } from './saved-sessions.ts';
import { checkSiteKey, type SiteKeyProblem } from './saved-site-key.ts';
import { omitPositions, readRows } from './saved-tables.ts';
import { unpackBackup, type UnpackedBackup } from './unpack-backup.ts';
import type { Backup } from './find-backups.ts';
import { hasLostCommits } from './describe-copy.ts';

// The cluster's log is marked as an unfinished copy until every other part is in place, so no node can start on half a restore. Each step can
// be repeated, and a restore that is run again continues the log where it stopped.

export interface RestoredCluster extends UnpackedBackup {
  readonly siteKeyProblem: SiteKeyProblem | undefined;
  /** True if the log's engine has assigned other positions. The data that refers to them was left out. */
  readonly hasNewPositions: boolean;
}

interface RestoreRequest {
  readonly backup: Backup;
  readonly config: Config;
  readonly withoutReadModels: boolean;
  readonly ports: LogPorts;
  readonly operation: OperationContext;
}

interface Restore extends RestoreRequest {
  readonly application: Application;
  readonly database: Database;
  readonly folder: string;
  readonly hasNewPositions: boolean;
  readonly stack: ShutdownStack;
}

/**
 * Restores a backup into the log, the database and the media store that the settings name.
 * @throws {OperationFailed}
 * @throws {LogUnavailable}
 */
export async function restoreCluster(request: RestoreRequest): Promise<RestoredCluster> {
  const { config, ports, operation } = request;
  const url = config.databaseUrl ?? refuse('set DATABASE_URL to an empty database or, to restore into a data directory, add --data');
  const application = await loadNetwork(config);
  const stack = createShutdownStack(ports.logger);
  try {
    const database = await openDatabase({ url }, { ...ports, applicationName: 'starling restore' });
    stack.push('database', () => database.close());
    return await withRestoreLock(database, async (assertLockHeld) => {
      await requireEmptyCluster(config, database, ports, operation);
      const scratch = await openTemporaryDirectory();
      stack.push('unpacked backup', () => scratch.release());
      const target = { application, database, folder: scratch.inside('backup'), hasNewPositions: config.logEngine === 'eventstoredb' };
      return restore({ ...request, ...target, stack }, assertLockHeld);
    }).catch(addAdvice);
  } finally {
    await stack.stop();
  }
}

async function restore(context: Restore, assertLockHeld: () => Promise<void>): Promise<RestoredCluster> {
  const { backup, config, folder, hasNewPositions, ports, operation, stack } = context;
  await mkdir(folder, { mode: 0o700 });
  const withoutReadModels = context.withoutReadModels || hasNewPositions;
  const unpacked = await unpackBackup(backup, folder, { withoutReadModels, logger: ports.logger, operation });
  if (await hasLostCommits(folder, unpacked.manifest))
    refuse('the event log in this backup is damaged: repair it in a data directory first (see "In a cluster" in docs/running/repair.md)');
  await requireSettings(config, unpacked.manifest, folder);
  const log = await openLmdbLog({ eventTypes, directory: folder, ...ports });
  stack.push('log of the backup', () => log.close());

  // A source that is not dense gives the copy a new id, so that cursors and actor snapshots from the lost period are rejected. JetStream
  // still numbers the commits as the backup does.
  const address = configuredLog(config);
  const copy = await openCopyTarget(address, { id: log.id, namespace: log.namespace, dense: false }, ports);
  stack.push('log of the cluster', () => copy.close());
  if (copy.id === log.id) refuseOtherLog(address);
  await addRewind(log, copy, context);

  let { snapshots } = unpacked;
  async function finish(): Promise<void> {
    snapshots = await restoreState(unpacked, log, copy, context);
    await assertLockHeld();
    await copy.finish();
  }
  const report: OperationContext['report'] = (progress) =>
    operation.report(progress.phase === 'copy' ? { ...progress, phase: 'restoring the log' } : progress);
  await copyLog(log, { ...copy, finish }, { ...operation, report });
  const siteKeyProblem = await checkSiteKey(await readSiteKey(config.siteKey), log, ports.random);
  return { ...unpacked, snapshots, siteKeyProblem, hasNewPositions };
}

/** An interrupted restore may have copied its rewind already. The new one must then be identical, or the two logs would differ. */
async function addRewind(log: EventLog & { readonly commitCount: number }, copy: LogImport, { ports }: Restore): Promise<void> {
  const last = await copy.last();
  const time = copy.count() === log.commitCount + 1 && last?.stream === rewindsStream ? last.time : ports.clock.now();
  await recordRewind(log, 'restore', { now: () => time });
}

async function restoreState(unpacked: UnpackedBackup, log: EventLog, copy: LogImport, context: Restore): Promise<CheckedSnapshots> {
  const { config, application, database, folder, hasNewPositions, ports, operation } = context;
  operation.report({ phase: 'restoring the state tables', done: 0, total: 0, unit: 'rows' });
  await migrateSchema(database, application.stateTableSql);
  const rows = readRows(join(folder, savedSessionsName));
  await replaceTables(database, hasNewPositions ? omitPositions(rows) : rows);
  const { projections } = application;
  const loaded = await loadReadModels(folder, unpacked.snapshots, {
    database,
    projections,
    logId: copy.id,
    clock: ports.clock,
    operation,
  });
  const { pictures } = unpacked.manifest;
  if (pictures) await restoreImages(folder, config.media!, ports.clock, { operation, pictures });
  return loaded;
}

function addAdvice(cause: unknown): never {
  const code = cause instanceof OperationFailed ? cause.code : undefined;
  if (code === 'DISK_FULL')
    throw new OperationFailed(code, `the unpacked backup does not fit into ${tmpdir()}: set TMPDIR to a folder on a larger disk`, {
      cause,
    });
  if (code === 'COPY_DIVERGED' || code === 'COPY_OUTDATED')
    refuse('the cluster contains an interrupted restore of another backup: finish that one, or use a new STARLING_SPACE and database');
  throw cause;
}

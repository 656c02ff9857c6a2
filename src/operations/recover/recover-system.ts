import { mkdir, rm } from 'node:fs/promises';
import { variants } from '../../media/image.ts';
import { createShutdownStack } from '../../node/shutdown-stack.ts';
import { logFolder, openDataDirectory, unfinishedRestore, type DataDirectory } from '../../platform/disk/data-directory.ts';
import { writeSiteKey } from '../../platform/disk/site-key-file.ts';
import { syncPath } from '../../platform/disk/sync-path.ts';
import { createSiteKey } from '../../platform/site-key.ts';
import { clearRestore } from '../backup/restore.ts';
import { readRows } from '../backup/saved-tables.ts';
import { writeCopiedTables } from '../log-copy/copied-tables.ts';
import { copyFiles, lacksAllUploads } from '../log-copy/copy-images.ts';
import { findImages, findSiteKey } from '../log-copy/system-location.ts';
import { snapshotTables } from '../log-copy/table-snapshot.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';
import type { Fault } from '../verify/findings.ts';
import { verifySystem } from '../verify/verify-system.ts';
import { markRecovered } from './isolation.ts';
import { findNamedStreams, parseObjection, requireAccounts } from './objection.ts';
import { resolveBounds, type Until } from './point.ts';
import { rewindRows } from './rewind-rows.ts';
import type { RecoveryContext } from './context.ts';
import { openSource, type RecoverySource, type SourceAddress } from './source.ts';
import { surveyLog, type Survey } from './survey.ts';
import { writeLog } from './write-log.ts';
import { endBeforeDamage } from './damaged-source.ts';

export interface RecoveryPreview extends Survey, Pick<RecoverySource, 'logId' | 'backupTime' | 'damage'> {}

export interface RecoveredSystem extends RecoveryPreview, Pick<RecoverySource, 'original'> {
  readonly hasTables: boolean;
  /** Images that were in use at the point, and whose files the source no longer has. */
  readonly missingImages: number;
  readonly logFaults: readonly Fault[];
}

type Context = Omit<RecoveryContext, 'stack'>;

export interface RecoveryRequest {
  readonly until: Until;
  /** The values of `--undo-restrictions`. */
  readonly undoRestrictions: 'all' | readonly string[];
}

export async function previewRecovery(from: SourceAddress, request: RecoveryRequest, context: Context): Promise<RecoveryPreview> {
  const stack = createShutdownStack(context.ports.logger);
  try {
    return await survey(await openSource(from, undefined, { ...context, stack }), request, context);
  } finally {
    await stack.stop();
  }
}

/**
 * Creates a self-contained data directory from a backup or a system, which can be running. An interrupted recovery starts over.
 * @throws {OperationFailed}
 * @throws {DataDirectoryError}
 */
export async function recoverSystem(from: SourceAddress, to: string, request: RecoveryRequest, context: Context): Promise<RecoveredSystem> {
  const directory = await openDataDirectory(to, { forRestore: true });
  const stack = createShutdownStack(context.ports.logger);
  try {
    await clearRestore(directory);
    // While this folder exists, no node starts on the directory. It therefore never runs without the outbound block.
    const scratch = directory.inside(unfinishedRestore);
    await mkdir(scratch, { mode: 0o700 });
    await syncPath(directory.path);
    const recovered = await fill(directory, from, request, { ...context, stack }).finally(() => stack.stop());
    await syncPath(directory.path);
    await rm(scratch, { recursive: true });
    await syncPath(directory.path);
    return recovered;
  } catch (error) {
    await clearRestore(directory);
    throw error;
  } finally {
    await directory.discard();
  }
}

async function survey(
  { log, logId, backupTime, damage }: RecoverySource,
  { until, undoRestrictions }: RecoveryRequest,
  { operation }: Context,
): Promise<RecoveryPreview> {
  const streams = await findNamedStreams(undoRestrictions === 'all' ? [] : undoRestrictions, log);
  const objection = parseObjection(undoRestrictions, streams);
  const bounds = await endBeforeDamage(await resolveBounds(until, log, logId), { log, logId, damage });
  const found = await surveyLog(log, bounds, operation, objection);
  requireAccounts(streams, (stream) => found.accounts.has(stream) || found.laterHandles.has(stream));
  return { ...found, logId, backupTime, damage };
}

async function fill(
  directory: DataDirectory,
  from: SourceAddress,
  request: RecoveryRequest,
  context: RecoveryContext,
): Promise<RecoveredSystem> {
  const { ports, operation, stack } = context;
  const scratch = directory.inside(unfinishedRestore);
  const source = await openSource(from, scratch, context);
  const { location } = source;
  // The tables are read before the log, because rows are deleted once they have become events.
  const snapshot = await snapshotTables({ ...location, from: location.log, sourceLogId: source.log.id, ports }, stack);
  const found = await survey(source, request, context);

  const log = await writeLog(source, found, directory.inside(logFolder), context);
  stack.push('recovered log', () => log.close());
  const siteKey = await findSiteKey(location);
  const key = siteKey === undefined ? undefined : createSiteKey(siteKey, ports.random);
  if (snapshot) await writeCopiedTables(directory.path, rewindRows(readRows(snapshot.file), found, log, key));
  const media = { folder: directory.inside('media') };
  const images = await findImages(location, context);
  const isMediaGivenUp = context.config.stated.includes('media') && location.media === undefined;
  if (source.backupTime === undefined && !isMediaGivenUp && (await lacksAllUploads(images, snapshot)))
    throw new OperationFailed(
      'BAD_REQUEST',
      'the images of the source were not found: set STARLING_MEDIA to its media store or, if they are lost, to none',
    );
  for (const { store, ids } of images)
    await copyFiles(
      ids.filter((id) => found.images.has(id)),
      store,
      media,
      context,
    );
  if (siteKey !== undefined) await writeSiteKey(directory.path, siteKey);
  await markRecovered(directory.path);

  const { faults } = await verifySystem(
    { log, database: undefined },
    { sample: { users: 0, seed: 1 }, media, sort: { folders: [scratch] } },
    operation,
  );
  return {
    ...found,
    original: source.original,
    hasTables: snapshot !== undefined,
    missingImages: Math.ceil((faults.find(({ kind }) => kind === 'mediaMissing')?.count ?? 0) / variants.length),
    logFaults: faults.filter(({ section, count }) => section === 'log' && count > 0),
  };
}

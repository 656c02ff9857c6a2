import { rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import type { LogFindings } from '../../events/lmdb/backup/copy-file.ts';
import { logFileName, openLmdbImport } from '../../events/lmdb/log.ts';
import { eventTypes } from '../../network/events.ts';
import { logFolder } from '../../platform/disk/data-directory.ts';
import { createPauser } from '../../platform/throttle.ts';
import type { BackupSteps } from '../runtime/background.ts';
import type { OperationContext } from '../runtime/context.ts';
import { copyLog } from '../log-copy/copy-log.ts';
import type { BackupSource } from './source.ts';
import { confirmedEnd } from '../../events/confirmed-end.ts';
import { copyReadableCommits } from '../../events/lmdb/backup/copy-readable.ts';
import { lockFileOf } from '../../events/lmdb/environment.ts';
import { isLogDamage } from '../../events/observe-damage.ts';
import { unlessDamaged } from '../../network/instance/damage/damage.ts';
import { findFurthestCheckpoint } from '../../projections/runner/checkpoints.ts';
import { LogCorrupt, type EventLog } from '../../events/event-log.ts';

// A backup always contains an embedded log, whichever engine it comes from. Every backup can therefore be restored to every engine.

/** Returns 0 if the log's servers do not report its size. */
export async function estimateLogBytes({ log, embeddedLog, dataDirectory }: BackupSource): Promise<number> {
  if (embeddedLog) return (await stat(join(dataDirectory!, logFolder, logFileName))).size;
  return (await log.capacity?.())?.usedBytes ?? 0;
}

/** Writes the log's file into `folder`, with every commit that was acknowledged before this call. Returns the damage that it met. */
export async function saveLog(
  source: BackupSource,
  folder: string,
  background: BackupSteps | undefined,
  operation: OperationContext,
): Promise<LogFindings> {
  const { embeddedLog, throttle, clock } = source;
  const options = { copy: background?.copy, signal: operation.signal, pauseIfDue: createPauser(throttle, clock) };
  return embeddedLog ? embeddedLog.backup(join(folder, logFileName), options) : saveExternalLog(source, folder, operation);
}

async function saveExternalLog(source: BackupSource, folder: string, operation: OperationContext): Promise<LogFindings> {
  const { log, database, projections, random, logger } = source;
  const phase = 'copying the log';
  // NATS can drop a damaged message together with all later ones. Only the read models then show that they existed.
  const applied = (await unlessDamaged(findFurthestCheckpoint(database, log.id, projections), undefined))?.commit ?? 0;
  const copy = await openLmdbImport({ eventTypes, directory: folder, source: log, random, logger });
  const report: OperationContext['report'] = (progress) => operation.report(progress.phase === 'copy' ? { ...progress, phase } : progress);
  let failure: LogFindings = {};
  try {
    const { commits } = await copyLog(log, copy, { ...operation, report }).finally(() => copy.close());
    if (!log.dense || commits >= applied) return {};
  } catch (error) {
    if (!log.dense || !isLogDamage(error)) throw error;
    failure = { log: (error as Error).message };
  }

  const path = join(folder, logFileName);
  for (const file of [path, lockFileOf(path)]) await rm(file, { force: true });
  const last = Math.max(applied, await findEnd(log));
  const onProgress = (done: number) => operation.report({ phase, done, total: last, unit: 'commits' });
  return { ...failure, ...(await copyReadableCommits(log, path, { last, eventTypes, signal: operation.signal, onProgress })) };
}

/** The last commit may be the damaged one. */
function findEnd(log: EventLog): Promise<number> {
  return confirmedEnd(log).then(
    (end) => end?.position.commit ?? 0,
    (error: unknown) => (error instanceof LogCorrupt && error.commit) || Promise.reject(error),
  );
}

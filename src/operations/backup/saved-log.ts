import { stat } from 'node:fs/promises';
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
  const { log, embeddedLog, random, logger, throttle, clock } = source;
  const options = { copy: background?.copy, signal: operation.signal, pauseIfDue: createPauser(throttle, clock) };
  if (embeddedLog) return embeddedLog.backup(join(folder, logFileName), options);
  const copy = await openLmdbImport({ eventTypes, directory: folder, source: log, random, logger });
  const report: OperationContext['report'] = (progress) =>
    operation.report(progress.phase === 'copy' ? { ...progress, phase: 'copying the log' } : progress);
  await copyLog(log, copy, { ...operation, report }).finally(() => copy.close());
  return {};
}

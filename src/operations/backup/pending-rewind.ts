import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { EventLog } from '../../events/event-log.ts';
import { recordRewind } from '../../network/instance/rewinds/record.ts';
import type { Clock } from '../../platform/clock.ts';
import { logFolder } from '../../platform/disk/data-directory.ts';

// A restore appends nothing to a damaged log, and leaves its rewind to the repair or the first start. Until then, the log has a new id, but
// still the history of its original. The marker has the original's id, by which the repair recognizes its database and its other backups.

const markerOf = (dataDirectory: string) => join(dataDirectory, logFolder, 'rewind-needed');

export function notePendingRewind(dataDirectory: string, originalId: string): Promise<void> {
  return writeFile(markerOf(dataDirectory), originalId, { mode: 0o600, flush: true });
}

/** Returns undefined if no rewind is pending. */
export function readOriginalId(dataDirectory: string): Promise<string | undefined> {
  return readFile(markerOf(dataDirectory), 'utf8').catch((error: NodeJS.ErrnoException) =>
    error.code === 'ENOENT' ? undefined : Promise.reject(error),
  );
}

export async function recordPendingRewind(dataDirectory: string, log: EventLog, clock: Clock): Promise<void> {
  if ((await readOriginalId(dataDirectory)) === undefined) return;
  await recordRewind(log, 'restore', clock);
  await rm(markerOf(dataDirectory));
}

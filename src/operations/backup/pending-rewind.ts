import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { logFolder } from '../../platform/disk/data-directory.ts';

// A restore cannot append its rewind to a badly damaged log, so it leaves that to the repair. Until then, the log has a new id, but still
// the history of its original. This file has the original's id, by which the repair recognizes its other backups.

const markerOf = (dataDirectory: string) => join(dataDirectory, logFolder, 'rewind-needed');

export function notePendingRewind(dataDirectory: string, originalId: string): Promise<void> {
  return writeFile(markerOf(dataDirectory), originalId, { mode: 0o600, flush: true });
}

/** Returns the id of the original log, or undefined if no rewind is pending. */
export function readPendingRewind(dataDirectory: string): Promise<string | undefined> {
  return readFile(markerOf(dataDirectory), 'utf8').catch((error: NodeJS.ErrnoException) =>
    error.code === 'ENOENT' ? undefined : Promise.reject(error),
  );
}

export const clearPendingRewind = (dataDirectory: string): Promise<void> => rm(markerOf(dataDirectory), { force: true });

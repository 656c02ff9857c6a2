import { createWriteStream } from 'node:fs';
import { rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { createGunzip } from 'node:zlib';
import type { EventLog } from '../../../events/event-log.ts';
import { uploadsState } from '../../../network/instance/media/feature.ts';
import { sessionsState } from '../../../network/state-tables.ts';
import { savedSessionsName } from '../../backup/saved-sessions.ts';
import { formatRow, readRows } from '../../backup/saved-tables.ts';
import { isInLog, type Snapshot } from '../format/names.ts';
import { listStateCopies, stateCopiesKept, stateName } from '../format/state-copies.ts';
import { UnreadableFile, type BackupStore } from '../store/backup-store.ts';

export interface DownloadedState extends Snapshot {
  readonly file: string;
}

/** Downloads the newest sound copies that are newer than the full backup, newest first. A bucket with a lock has many more. */
export async function downloadState(
  store: BackupStore,
  full: Snapshot,
  folder: string,
  onUnreadable: (error: UnreadableFile) => void,
): Promise<DownloadedState[]> {
  const found: DownloadedState[] = [];
  const copies = (await listStateCopies(store)).filter(({ time, mark }) => time > full.time || mark.commit > full.mark.commit);
  for (const copy of copies.slice(0, 2 * stateCopiesKept)) {
    const [file, gunzip] = [join(folder, `${copy.id}.ndjson`), createGunzip()];
    try {
      await pipeline((await store.open(stateName(copy))) ?? [], gunzip, createWriteStream(file, { mode: 0o600 }));
      if (gunzip.bytesWritten > 0) found.push({ ...copy, file });
    } catch (cause) {
      if (cause instanceof UnreadableFile) onUnreadable(cause);
      else if (!(cause as NodeJS.ErrnoException).code?.startsWith('Z_')) throw cause;
      await rm(file, { force: true });
    }
  }
  return found;
}

/** Replaces the full backup's state tables with the newest copy that is not ahead of the log. Returns the time of that copy. */
export async function useNewestState(copies: readonly DownloadedState[], log: EventLog, folder: string): Promise<number | undefined> {
  for (const { mark, time, file } of copies) {
    if (!(await isInLog(log, mark))) continue;
    await rename(file, join(folder, savedSessionsName));
    return time;
  }
  return undefined;
}

/**
 * Brings the rows of uploads in line with the log. An upload that was posted since counts as claimed, and one that was not has no files.
 * Returns the number of sessions, and the ids of the posted uploads.
 */
export async function settleUploads(
  folder: string,
  posted: ReadonlyMap<string, unknown>,
): Promise<{ sessions: number; uploads: Set<string> }> {
  const file = join(folder, savedSessionsName);
  const found = { sessions: 0, uploads: new Set<string>() };
  async function* lines(): AsyncGenerator<string> {
    for await (const { table, json } of readRows(file)) {
      if (table === sessionsState.name) found.sessions += 1;
      const upload = table === uploadsState.name ? (JSON.parse(json) as { id: string; state: string; picture: string | null }) : undefined;
      if (upload === undefined || upload.state === 'going') yield formatRow(table, json);
      // The first start recreates the row of a video that was still being processed.
      else if (posted.has(upload.id) && (upload.state === 'claimed' || upload.picture !== null)) {
        found.uploads.add(upload.id);
        yield formatRow(table, JSON.stringify({ ...upload, state: 'claimed' }));
      }
    }
  }
  await pipeline(lines, createWriteStream(`${file}.new`, { mode: 0o600 }));
  await rename(`${file}.new`, file);
  return found;
}

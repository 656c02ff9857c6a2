import { createReadStream, createWriteStream } from 'node:fs';
import { open, rm } from 'node:fs/promises';
import { pipeline } from 'node:stream/promises';
import { createGzip } from 'node:zlib';
import { limits } from '../../../config/limits.ts';
import { prepareContent } from '../../../media/store/content.ts';
import { freeBytes } from '../../../platform/disk/disk-space.ts';
import { saveUploads } from '../../backup/saved-images.ts';
import { saveSessions, savedSessionsName } from '../../backup/saved-sessions.ts';
import { markAt, snapshotOf } from '../format/names.ts';
import { listStateCopies, stateCopiesKept, stateName } from '../format/state-copies.ts';
import type { Claim } from './claim.ts';
import { stagingFile, type ContinuousSource } from './source.ts';

/** Copies the state tables, if they have changed. */
export interface StateCopier {
  /** When the copy was last known to be current. */
  currentAt(): number | undefined;
  /** Returns the milliseconds until the next run. */
  run(signal: AbortSignal): Promise<number>;
}

/** A bucket with a lock refuses all the younger copies too. */
const failedDeletionsMax = 3;

export function createStateCopier({ database, log, clock, dataDirectory }: ContinuousSource, claim: Claim): StateCopier {
  let last: { readonly time: number; readonly sha256: string } | undefined;

  /** A copy that stays does no harm until it expires, and the expiry reports it. */
  async function deleteOlderCopies(): Promise<void> {
    let failures = 0;
    for (const older of (await listStateCopies(claim.store)).slice(stateCopiesKept).toReversed())
      if (failures < failedDeletionsMax) await claim.store.delete(stateName(older)).catch(() => (failures += 1));
  }

  async function copy(rowsFile: string, packedFile: string, signal: AbortSignal): Promise<number> {
    if ((await freeBytes(dataDirectory)) < limits.backupFreeBytesMin) throw new Error('the disk of the data directory is nearly full');
    const time = clock.now();
    const rows = await open(rowsFile, 'w', 0o600);
    await saveSessions(database, rows).finally(() => rows.close());
    await saveUploads(database, rowsFile, undefined);
    const mark = (await markAt(log, (await log.tail())!.position.commit))!;
    await pipeline(createReadStream(rowsFile), createGzip(), createWriteStream(packedFile, { mode: 0o600 }), { signal });
    const content = await prepareContent(() => createReadStream(packedFile));
    if (content.sha256 !== last?.sha256) {
      await claim.confirm();
      await claim.store.put(stateName(snapshotOf(time, mark)), content);
      await deleteOlderCopies();
    }
    last = { time, sha256: content.sha256 };
    return limits.backupStateIntervalMs * Math.max(1, content.bytes / limits.backupStateBytesPerInterval);
  }

  return {
    currentAt: () => last?.time,
    async run(signal) {
      const rowsFile = await stagingFile(dataDirectory, savedSessionsName);
      const files = [rowsFile, `${rowsFile}.gz`] as const;
      return copy(...files, signal).finally(() => Promise.all(files.map((file) => rm(file, { force: true }))));
    },
  };
}

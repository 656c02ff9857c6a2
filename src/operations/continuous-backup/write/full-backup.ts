import { rm } from 'node:fs/promises';
import { limits } from '../../../config/limits.ts';
import { exists } from '../../../platform/disk/exists.ts';
import { lastCompletion } from '../../../network/instance/erasure/state.ts';
import { createBackup } from '../../backup/create-backup.ts';
import { listIncompleteFiles, putFullBackup } from '../format/full-backups.ts';
import { markAt, snapshotOf, type Snapshot } from '../format/names.ts';
import { openBackupStore } from '../store/open-store.ts';
import type { Claim } from './claim.ts';
import { listUsedMedia } from './media.ts';
import { startPass } from './pass.ts';
import { renewalMarkerOf, stagingFile, type ContinuousSource } from './source.ts';
import { readDamage } from '../../../network/instance/damage/record.ts';

const damagedLog = 'the event log is damaged, so the last sound backup is kept until you have repaired it';

/** After an erasure, a new full backup is due at once, so that a restore does not bring the content back. */
export async function isRenewalDue({ log, clock, dataDirectory }: ContinuousSource, { time, mark }: Snapshot): Promise<boolean> {
  if (await exists(renewalMarkerOf(dataDirectory))) return true;
  if ((await log.tail())?.position.commit === mark.commit) return false;
  return Math.abs(clock.now() - time) >= limits.backupRenewalMs || ((await lastCompletion.read(log)).value?.commit ?? 0) > mark.commit;
}

/** Creates an ordinary backup file in the data directory, and uploads it. A slow destination therefore holds no lock or transaction. */
export async function addFullBackup(source: ContinuousSource, claim: Claim, signal: AbortSignal): Promise<Snapshot> {
  const file = await stagingFile(source.dataDirectory, 'full.tar.gz');
  if ((await readDamage(source.database)).some(({ part }) => part === 'log')) throw new Error(damagedLog);
  await claim.confirm();
  try {
    const options = { file, force: true, withoutMedia: true, withoutReadModels: false };
    const { createdAt, commits, unreadable, damage } = await createBackup(source, options, { signal, report: () => undefined });
    if (unreadable) throw new Error(`the event log cannot be read (${unreadable}), so the earlier backups are kept`);
    const table = damage?.find(({ part }) => part === 'database');
    if (table) throw new Error(`the database is damaged (${table.reason}), so the earlier backups are kept`);
    const full = snapshotOf(Date.parse(createdAt), (await markAt(source.log, commits))!);
    // Waiting out an outage is cheaper than creating the file again.
    const store = openBackupStore(claim.address, { ...claim.options, signal, retriesItself: false });
    await claim.confirm();
    await putFullBackup(store, full, { file, mediaIds: await listUsedMedia(source.database) }).catch(async (error: unknown) => {
      // On a full destination, the commits need this space.
      if (!signal.aborted)
        await claim
          .confirm()
          .then(async () => startPass(claim, signal).deleteEach('incomplete', await listIncompleteFiles(claim.store)))
          .catch(() => undefined);
      throw error;
    });
    await rm(renewalMarkerOf(source.dataDirectory), { force: true });
    return full;
  } finally {
    await rm(file, { force: true });
  }
}

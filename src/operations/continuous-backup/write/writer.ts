import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { BackupProgress } from '../../../network/instance/continuous-backup/table.ts';
import { isOutboundBlocked } from '../../../network/instance/outbound/gate.ts';
import { claimSeries } from './claim.ts';
import { createCommitCopier, type CommitCopier } from './commits.ts';
import { createMediaCopier, type MediaCopier } from './media.ts';
import { stagingFolder, type ContinuousSource } from './source.ts';
import { createStateCopier, type StateCopier } from './state.ts';
import { createUpkeep, type Upkeep } from './upkeep.ts';
import { createMediaChecker, type MediaChecker } from './check-media.ts';

/** The tasks that write a series. They can run at the same time. Each may throw `ClaimLost`, which ends the writer. */
export interface Writer {
  readonly commits: CommitCopier;
  readonly media: MediaCopier;
  readonly state: StateCopier;
  readonly upkeep: Upkeep;
  readonly checker: MediaChecker;
  progress(): Partial<BackupProgress>;
}

const sameDiskNote = 'the continuous backup is on the same disk as the data directory, and would be lost with it';

/** `signal` aborts the writer's requests. */
export async function openWriter(source: ContinuousSource, signal: AbortSignal): Promise<Writer> {
  // A copy that is only being inspected must not look like the site's successor.
  if (await isOutboundBlocked(source.log)) throw new Error('this copy of the site makes no backup until you run "starling outbound allow"');
  const claim = await claimSeries(source, signal);
  await rm(join(source.dataDirectory, stagingFolder), { recursive: true, force: true });
  const media = createMediaCopier(source, claim);
  const commits = createCommitCopier(source.log, claim, (id) => media.add(id));
  const state = createStateCopier(source, claim);
  const upkeep = createUpkeep(source, claim, commits, media);
  const checker = createMediaChecker(source, claim);

  function progress(): Partial<BackupProgress> {
    const [full, mediaCheck] = [upkeep.fullBackup(), checker.progress()];
    // What is known so far may describe another series than the saved progress does.
    if (full === undefined) return {};
    return {
      copiedCommit: commits.copied().commit,
      fullBackupAt: full && full.time,
      stateTablesAt: full && Math.max(full.time, state.currentAt() ?? 0),
      mediaWaitingSince: media.waitingSince(),
      sharesDisk: claim.sharesDisk,
      notes: [...(claim.sharesDisk ? [sameDiskNote] : []), ...upkeep.notes()],
      warnings: [upkeep.warning() ?? []].flat(),
      ...(mediaCheck && { mediaCheck }),
    };
  }
  return { commits, media, state, upkeep, checker, progress };
}

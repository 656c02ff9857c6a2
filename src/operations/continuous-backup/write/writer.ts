import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { limits } from '../../../config/limits.ts';
import type { BackupProgress } from '../../../network/instance/continuous-backup/table.ts';
import { isOutboundBlocked } from '../../../network/instance/outbound/gate.ts';
import { claimSeries } from './claim.ts';
import { createCommitCopier, type CommitCopier } from './commits.ts';
import { createInspector } from './inspect.ts';
import { createMerger, type Merger } from './merge.ts';
import { createMediaCopier, type MediaCopier } from './media.ts';
import { stagingFolder, type ContinuousSource } from './source.ts';
import { createStateCopier, type StateCopier } from './state.ts';
import { createUpkeep, type Upkeep } from './upkeep.ts';
import { createMediaChecker, type MediaChecker } from './check-media.ts';

/** The tasks that write a series. They can run at the same time, except for `upkeep` and `merger`. Each may throw `ClaimLost`, which ends the writer. */
export interface Writer {
  readonly commits: CommitCopier;
  readonly media: MediaCopier;
  readonly state: StateCopier;
  readonly upkeep: Upkeep;
  readonly merger: Merger;
  readonly checker: MediaChecker;
  progress(): Partial<BackupProgress>;
}

const sameDiskNote = 'the continuous backup is on the same disk as the data directory, and would be lost with it';
const damageNote = (name: string): string =>
  `${name} in the continuous backup is damaged: check its disk. A later full backup makes up for it`;

/** `signal` aborts the writer's requests. */
export async function openWriter(source: ContinuousSource, signal: AbortSignal): Promise<Writer> {
  // A copy that is only being inspected must not look like the site's successor.
  if (await isOutboundBlocked(source.log)) throw new Error('this copy of the site makes no backup until you run "starling outbound allow"');
  const claim = await claimSeries(source, signal);
  await rm(join(source.dataDirectory, stagingFolder), { recursive: true, force: true });
  const media = createMediaCopier(source, claim);
  const commits = createCommitCopier(source.log, claim, (id) => media.add(id));
  const state = createStateCopier(source, claim);
  const damaged = new Set<string>();
  const upkeep = createUpkeep(source, claim, { commits, media, inspector: createInspector(claim.store, damaged, source.clock) });
  const merger = createMerger(source, claim, commits, damaged);
  const checker = createMediaChecker(source, claim);

  function progress(): Partial<BackupProgress> {
    const [full, mediaCheck] = [upkeep.fullBackup(), checker.progress()];
    // What is known so far may describe another series than the saved progress does.
    if (full === undefined) return {};
    return {
      folder: claim.name,
      copiedCommit: commits.copied().commit,
      fullBackupAt: full && full.time,
      stateTablesAt: full && Math.max(full.time, state.currentAt() ?? 0),
      mediaWaitingSince: media.waitingSince(),
      sharesDisk: claim.sharesDisk,
      notes: [
        ...(claim.sharesDisk ? [sameDiskNote] : []),
        ...upkeep.notes(),
        ...[...damaged].slice(0, limits.backupFilesListedMax).map(damageNote),
      ],
      warnings: [media, upkeep, merger, checker].flatMap((task) => task.problems()),
      ...(mediaCheck && { mediaCheck }),
    };
  }
  return { commits, media, state, upkeep, merger, checker, progress };
}

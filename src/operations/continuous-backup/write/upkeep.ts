import { limits } from '../../../config/limits.ts';
import {
  deleteFullBackup,
  deleteIncompleteBackups,
  hasAllParts,
  isDamagedBackup,
  listFullBackups,
  readFullBackup,
} from '../format/full-backups.ts';
import { isInLog, type Snapshot } from '../format/names.ts';
import { findChain, listSegments } from '../format/segments.ts';
import type { Claim } from './claim.ts';
import type { CommitCopier } from './commits.ts';
import { expireBackups, isExpired } from './expire.ts';
import { addFullBackup, isRenewalDue } from './full-backup.ts';
import type { MediaCopier } from './media.ts';
import { deleteSeries, reviewOtherSeries } from './other-series.ts';
import type { ContinuousSource } from './source.ts';

/** Renews the full backup, notices missing files and deletes expired ones. A run that has nothing to do sends no request. */
export interface Upkeep {
  /** Null if there is none from which a restore reaches the last copied commit. Undefined if that is not known yet. */
  fullBackup(): Snapshot | null | undefined;
  notes(): readonly string[];
  run(signal: AbortSignal): Promise<void>;
}

export function createUpkeep(source: ContinuousSource, claim: Claim, commits: CommitCopier, media: MediaCopier): Upkeep {
  const { log, clock, logger } = source;
  const { store } = claim;
  let full: Snapshot | null | undefined;
  let checkedAt = -Infinity;
  let notes: readonly string[] = [];

  async function findUsable(all: readonly Snapshot[]): Promise<Snapshot | null> {
    const copied = commits.copied().commit;
    for (const candidate of all) {
      if (!(await isInLog(log, candidate.mark)) || !(await hasAllParts(store, candidate))) continue;
      const { commit } = candidate.mark;
      if ((findChain(await listSegments(store, commit), commit).at(-1)?.last.commit ?? commit) >= copied) return candidate;
      logger.warn({}, 'files are missing from the continuous backup; creating a new full backup');
      break;
    }
    return null;
  }

  async function isSound(candidate: Snapshot): Promise<boolean> {
    try {
      await readFullBackup(store, candidate, () => undefined);
      return true;
    } catch (error) {
      if (!isDamagedBackup(error)) throw error;
      logger.warn({ error: error.message }, 'the continuous backup is damaged; creating a new full backup');
      return false;
    }
  }

  async function check(): Promise<void> {
    await claim.confirm();
    await deleteIncompleteBackups(store);
    const all = await listFullBackups(store);
    full = await findUsable(all);
    const others = await reviewOtherSeries(source, claim, commits.copied().commit);
    ({ notes } = others);
    // They may have the only copy of a media file.
    const superseded = media.waitingSince() === null && !media.hasSkipped() ? others.superseded : [];
    if (full && (superseded.length > 0 || all.some((each) => each !== full && isExpired(each.time, source)))) {
      if (await isSound(full)) {
        await expireBackups(source, claim, full);
        for (const series of superseded) await deleteSeries(series);
      } else {
        await deleteFullBackup(store, full);
        full = null;
      }
    }
    if (media.hasSkipped()) media.compareAll();
    await claim.renew();
    checkedAt = clock.now();
  }

  return {
    fullBackup: () => full,
    notes: () => notes,
    async run(signal) {
      if (Math.abs(clock.now() - checkedAt) >= limits.backupUpkeepIntervalMs) await check();
      if (full && !(await isRenewalDue(log, full, clock.now()))) return;
      full = await addFullBackup(source, claim, signal);
      logger.info({ commits: full.mark.commit }, 'added a full backup to the continuous backup');
      await check();
      media.compareAll();
      if (!full) throw new Error('the destination did not keep the files that were written to it');
    },
  };
}

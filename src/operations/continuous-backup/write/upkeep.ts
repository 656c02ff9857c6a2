import { limits } from '../../../config/limits.ts';
import { nameOfStore } from '../../../config/addresses/media-store.ts';
import { deleteIncompleteBackups, listFullBackups } from '../format/full-backups.ts';
import { isInLog, type Snapshot } from '../format/names.ts';
import { createInspector } from './inspect.ts';
import type { Claim } from './claim.ts';
import type { CommitCopier } from './commits.ts';
import { expireBackups, isExpired } from './expire.ts';
import { addFullBackup, isRenewalDue } from './full-backup.ts';
import type { MediaCopier } from './media.ts';
import { deleteSeries, reviewOtherSeries } from './other-series.ts';
import type { ContinuousSource } from './source.ts';
import { isRefusal } from '../../../media/store/s3-versions.ts';

/** Renews the full backup, notices missing or damaged files and deletes expired ones. A run that has nothing to do sends no request. */
export interface Upkeep {
  /** Null if there is none from which a restore reaches the last copied commit. Undefined if that is not known yet. */
  fullBackup(): Snapshot | null | undefined;
  notes(): readonly string[];
  /** Set while the location keeps expired files. */
  warning(): string | undefined;
  run(signal: AbortSignal): Promise<void>;
}

const keptForMedia =
  'has expired and may contain erased content, but is kept until this server has backed up all media, or you have repaired them';

export function createUpkeep(source: ContinuousSource, claim: Claim, commits: CommitCopier, media: MediaCopier): Upkeep {
  const { log, clock, logger } = source;
  const { store } = claim;
  const inspector = createInspector(store);
  let full: Snapshot | null | undefined;
  let checkedAt = -Infinity;
  let notes: readonly string[] = [];
  let mayHaveOldVersions = true;
  let warning: string | undefined;

  async function findNewestOwn(all: readonly Snapshot[]): Promise<Snapshot | null> {
    for (const candidate of all) if (await isInLog(log, candidate.mark)) return candidate;
    return null;
  }

  /** A missing permission must not stop the full backups. */
  async function eraseOldVersions(): Promise<void> {
    try {
      await store.eraseOldVersions?.();
      [mayHaveOldVersions, warning] = [false, undefined];
    } catch (error) {
      if (!isRefusal(error)) throw error;
      warning = `keeps expired and erased content: ${error.message}`;
    }
  }

  async function check(): Promise<void> {
    await claim.confirm();
    await deleteIncompleteBackups(store);
    const all = await listFullBackups(store);
    const [newest, copied] = [await findNewestOwn(all), commits.copied().commit];
    // Reading it back can take minutes, during which the progress of the commits should show.
    if (full === undefined) full = newest;
    const others = await reviewOtherSeries(source, claim, copied);
    const hasAllMedia = media.waitingSince() === null && !media.hasSkipped();
    const superseded = hasAllMedia ? others.superseded : [];
    notes = [...others.notes, ...(hasAllMedia ? [] : others.superseded).map(({ address }) => `${nameOfStore(address)} ${keptForMedia}`)];

    const isDeleting = superseded.length > 0 || all.some((each) => each !== newest && isExpired(each.time, source));
    const problem = newest && (await inspector.findProblem(newest, copied, isDeleting));
    if (problem) logger.warn({ problem }, 'the continuous backup is damaged; creating a new full backup');
    full = problem ? null : newest;
    if (full && isDeleting) {
      mayHaveOldVersions = true;
      await expireBackups(source, claim, full);
    }
    if (full && mayHaveOldVersions) await eraseOldVersions();
    if (full && warning === undefined) for (const series of superseded) await deleteSeries(series);
    if (media.hasSkipped()) media.compareAll();
    await claim.renew();
    checkedAt = clock.now();
  }

  return {
    fullBackup: () => full,
    notes: () => notes,
    warning: () => warning,
    async run(signal) {
      if (Math.abs(clock.now() - checkedAt) >= limits.backupUpkeepIntervalMs) await check();
      if (full && !(await isRenewalDue(source, full))) return;
      full = await addFullBackup(source, claim, signal);
      logger.info({ commits: full.mark.commit }, 'added a full backup to the continuous backup');
      await check();
      media.compareAll();
      if (!full) throw new Error('the destination did not keep the files that were written to it');
    },
  };
}

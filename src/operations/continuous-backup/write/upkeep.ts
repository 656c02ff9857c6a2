import { nameOfStore } from '../../../config/addresses/media-store.ts';
import { isRefusal, VersionKept } from '../../../media/store/s3-versions.ts';
import { unlessDamaged } from '../../../network/instance/damage/damage.ts';
import { listFullBackups, listIncompleteFiles } from '../format/full-backups.ts';
import { isInLog, type Snapshot } from '../format/names.ts';
import { FileLocked } from '../store/backup-store.ts';
import type { Claim } from './claim.ts';
import type { CommitCopier } from './commits.ts';
import { expireBackups, isExpired } from './expire.ts';
import { addFullBackup, isRenewalDue } from './full-backup.ts';
import type { Inspector } from './inspect.ts';
import type { MediaCopier } from './media.ts';
import { deleteSeries, reviewOtherSeries } from './other-series.ts';
import { startPass, type Pass } from './pass.ts';
import { createSchedule } from './schedule.ts';
import type { ContinuousSource } from './source.ts';

/** Renews the full backup, notices missing or damaged files and deletes expired ones. A run that has nothing to do sends no request. */
export interface Upkeep {
  /** Null if there is none from which a restore reaches the last copied commit. Undefined if that is not known yet. */
  fullBackup(): Snapshot | null | undefined;
  notes(): readonly string[];
  /** Those of the last check. */
  problems(): readonly string[];
  run(signal: AbortSignal): Promise<void>;
}

interface Tasks {
  readonly commits: CommitCopier;
  readonly media: MediaCopier;
  readonly inspector: Inspector;
}

const keptForMedia =
  'has expired and may contain erased content, but is kept until this server has backed up all media, or you have repaired them';
const lockedRecord =
  'the bucket of the continuous backup has a lock, which keeps the server from renewing its sign of life. The backup works, but give any other copy of the site another location';

export function createUpkeep(source: ContinuousSource, claim: Claim, { commits, media, inspector }: Tasks): Upkeep {
  const { log, clock, logger } = source;
  const { store } = claim;
  const schedule = createSchedule(clock);
  let full: Snapshot | null | undefined;
  let notes: readonly string[] = [];
  let problems: readonly string[] = [];
  /** The backups that had expired when the newest one was last read back. Those that a lock keeps need not cause that every hour. */
  let condemned: readonly string[] = [];
  /** A process that has just started cannot know what its predecessor has left. */
  let mayHaveExpiredFiles: boolean | undefined;
  let mayHaveOldVersions = true;

  async function findNewestOwn(all: readonly Snapshot[]): Promise<Snapshot | null> {
    for (const candidate of all) if (await unlessDamaged(isInLog(log, candidate.mark), true)) return candidate;
    return null;
  }

  /** Returns a problem. A lock that ends within the retention period is none. */
  async function eraseOldVersions(): Promise<string | undefined> {
    try {
      await store.eraseOldVersions?.();
      mayHaveOldVersions = false;
    } catch (error) {
      if (!isRefusal(error)) throw error;
      const isOverdue = !(error instanceof VersionKept) || clock.now() - error.writtenAt > source.retentionMs;
      if (isOverdue) return `keeps expired and erased content: ${error.message}`;
    }
    return undefined;
  }

  /** Sets `full`. Returns it only if it was read back, which must precede every deletion. */
  async function inspect(newest: Snapshot | null, expired: readonly string[], pass: Pass): Promise<Snapshot | null> {
    const isThorough = expired.some((id) => !condemned.includes(id));
    const result = await pass.attempt('check its full backup, so nothing expires', async () => ({
      problem: newest && (await inspector.findProblem(newest, commits.copied().commit, isThorough)),
    }));
    if (result === undefined) return null;
    if (result.problem) logger.warn({ problem: result.problem }, 'the continuous backup is damaged; creating a new full backup');
    full = result.problem ? null : newest;
    if (full) condemned = expired;
    return full;
  }

  async function check(signal: AbortSignal): Promise<void> {
    const pass = startPass(claim, signal);
    await claim.confirm();
    const incomplete = await pass.attempt('list its full backups', () => listIncompleteFiles(store));
    await pass.deleteEach('incomplete', incomplete ?? []);
    const all = await listFullBackups(store);
    const newest = await findNewestOwn(all);
    // Reading it back can take minutes, during which the progress of the commits should show.
    if (full === undefined) full = newest;
    const others = await reviewOtherSeries(source, claim, commits.copied().commit, pass);
    const hasAllMedia = media.waitingSince() === null && !media.hasSkipped();
    const [superseded, kept] = hasAllMedia ? [others.superseded, []] : [[], others.superseded];
    const expired = all.filter((each) => each !== newest && isExpired(each.time, source));
    mayHaveExpiredFiles = (mayHaveExpiredFiles ?? all.length > 0) || expired.length > 0;

    const sound = await inspect(newest, [...expired.map(({ id }) => id), ...superseded.map(({ name }) => name)], pass);
    if (sound && mayHaveExpiredFiles) {
      mayHaveOldVersions = true;
      mayHaveExpiredFiles = !(await pass.attempt('delete expired files', () => expireBackups(source, claim, sound, pass)));
    }
    const keptVersions = sound && mayHaveOldVersions && (await pass.attempt('delete old versions of files', eraseOldVersions));
    for (const series of sound ? superseded : [])
      await pass.attempt(`delete the expired folder ${series.name}`, () => deleteSeries(series, pass));
    if (media.hasSkipped()) media.compareAll();

    const lockNotes = await pass.attempt('renew its sign of life', () =>
      claim.renew().then(
        (): string[] => [],
        (error: unknown) => (error instanceof FileLocked ? [lockedRecord] : Promise.reject(error)),
      ),
    );
    notes = [...others.notes, ...kept.map(({ address }) => `${nameOfStore(address)} ${keptForMedia}`), ...(lockNotes ?? [])];
    problems = [...pass.problems, ...(keptVersions ? [keptVersions] : [])];
    schedule.note(problems.length > 0 ? 'failed' : 'done');
  }

  return {
    fullBackup: () => full,
    notes: () => notes,
    problems: () => problems,
    async run(signal) {
      if (schedule.isDue()) await check(signal);
      if (full && !(await isRenewalDue(source, full))) return;
      full = await addFullBackup(source, claim, signal);
      logger.info({ commits: full.mark.commit }, 'added a full backup to the continuous backup');
      await check(signal);
      media.compareAll();
      if (!full) throw new Error('the destination did not keep the files that were written to it');
    },
  };
}

import { limits } from '../../../config/limits.ts';
import { variants } from '../../../media/image.ts';
import { storeAt } from '../../../media/storage.ts';
import { prepareContent } from '../../../media/store/content.ts';
import type { MediaKey } from '../../../media/store/media-store.ts';
import { readUploads, isLastingUse } from '../../../network/instance/media/uploads.ts';
import { live } from '../../../network/model/sql/live-schema.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { counted } from '../../../text/counted.ts';
import { mediaName, scanMedia } from '../format/media-files.ts';
import type { Claim } from './claim.ts';
import { blameItem } from './pass.ts';
import { createSchedule, type Schedule } from './schedule.ts';
import type { ContinuousSource } from './source.ts';
import { reportDamage } from '../../../network/instance/damage/record.ts';
import { compareFile, findExpectedFiles, imageIdOf } from '../../../network/instance/media/expected-files.ts';

/** Copies each media file once. It runs apart from the commits, so that a large video does not hold them up. */
export interface MediaCopier {
  add(id: string): void;
  /** Has the next run look for every file that the backup lacks. The first run always does. */
  compareAll(): void;
  /** Since when a file has been waiting, if any is. */
  waitingSince(): number | null;
  /** Whether a file was left out since the last comparison began, for example because it is damaged or missing. */
  hasSkipped(): boolean;
  /** Names the files that could not be copied. */
  problems(): readonly string[];
  /** Tries each file once. */
  run(signal: AbortSignal): Promise<void>;
  /** Tries the failed files again, each with its own backoff. It can run beside `run`, so that a file that stalls delays no new one. */
  retry(signal: AbortSignal): Promise<void>;
}

interface Failure {
  readonly since: number;
  readonly schedule: Schedule;
  readonly problem: string;
}

const readModelWaitMs = 1_000;

export function createMediaCopier(source: ContinuousSource, claim: Claim): MediaCopier {
  const { database, clock, logger, media } = source;
  const waiting = new Map<string, number>();
  const failures = new Map<MediaKey, Failure>();
  let comparison: { readonly since: number } | undefined = { since: clock.now() };
  let hasSkipped = false;
  // A new object tells a comparison that is running that it may have passed the file already.
  const compareAll = () => void (comparison = { since: comparison?.since ?? clock.now() });

  async function listCopies(id?: string): Promise<Set<MediaKey>> {
    const keys = new Set<MediaKey>();
    for await (const { key, isWhole } of scanMedia(claim.store, id)) if (isWhole) keys.add(key);
    return keys;
  }

  /** A folder that cannot be read must not hold up other images, and a second copy does no harm. */
  const listCopiesOf = (id: string): Promise<Set<MediaKey>> => listCopies(id).catch(() => new Set());

  /** Notes a failure, unless the whole location is unavailable. */
  async function copyFile(key: MediaKey, since: number, signal: AbortSignal): Promise<void> {
    if (media === undefined) throw new Error('the site has media, but STARLING_MEDIA is not set on this gateway');
    let size = '';
    try {
      const file = await storeAt(media, clock, { signal, retriesItself: true }).get(key);
      if (file) size = ` (${counted(file.bytes, 'byte')})`;
      const found = file && (await prepareContent(() => file.read()));
      // This comes after the read, because the sweeper may just have deleted the image.
      const expected = (await findExpectedFiles(database, [key])).get(key);
      const damage = expected && compareFile(expected, found);
      if (found && !damage) await claim.store.put(mediaName({ key, ...found, copiedAt: clock.now() }), found);
      failures.delete(key);
      if (!damage || expected.isLost) return;
      hasSkipped = true;
      await reportDamage(database, [damage]);
    } catch (error) {
      const problem = `cannot copy the media file ${key}${size}: ${await blameItem(error, claim, signal)}`;
      if (failures.size === 0) logger.warn({ error: problem }, 'the continuous backup failed, and will be retried');
      const schedule = failures.get(key)?.schedule ?? createSchedule(clock);
      schedule.note('failed');
      // The key moves to the end, so that every file gets its turn.
      failures.delete(key);
      if (failures.size < limits.backupWaitingImagesMax) failures.set(key, { since, schedule, problem });
      else hasSkipped = true;
    }
  }

  async function copyImage(id: string, since: number, signal: AbortSignal): Promise<void> {
    await claim.confirm();
    const copies = await listCopiesOf(id);
    for (const key of variants.map((variant) => `${id}.${variant}` as const))
      if (!copies.has(key) && !failures.has(key)) await copyFile(key, since, signal);
  }

  async function copyWaiting(signal: AbortSignal): Promise<void> {
    for (const [id, since] of waiting) {
      await copyImage(id, since, signal);
      waiting.delete(id);
    }
  }

  return {
    add(id) {
      if (waiting.size >= limits.backupWaitingImagesMax) compareAll();
      else if (!waiting.has(id)) waiting.set(id, clock.now());
    },
    compareAll,
    waitingSince() {
      const [first = Infinity] = waiting.values();
      const since = Math.min(first, comparison?.since ?? Infinity, ...[...failures.values()].map((failure) => failure.since));
      return since < Infinity ? since : null;
    },
    hasSkipped: () => hasSkipped,
    problems() {
      const listed = [...failures.values()].slice(0, limits.backupFilesListedMax).map(({ problem }) => problem);
      return failures.size > listed.length
        ? [...listed, `cannot copy ${counted(failures.size - listed.length, 'other media file')}`]
        : listed;
    },
    async run(signal) {
      await copyWaiting(signal);
      const begun = comparison;
      if (begun === undefined) return;
      // After a restore, only the read model knows the newest images.
      const start = { logId: source.log.id, commit: claim.start.commit, index: 0 };
      if (!(await source.caughtUp.waitFor(['network'], start, readModelWaitMs, true))) return;
      hasSkipped = false;
      const copies = await listCopies();
      for (const id of await listUsedMedia(database)) {
        if (variants.every((variant) => copies.has(`${id}.${variant}`))) continue;
        await copyImage(id, begun.since, signal);
        await copyWaiting(signal);
      }
      if (comparison === begun) comparison = undefined;
    },
    async retry(signal) {
      let failed = 0;
      for (const [key, { since }] of [...failures].filter(([, { schedule }]) => schedule.isDue())) {
        await claim.confirm();
        // The upload may have succeeded, although its response was lost.
        if ((await listCopiesOf(imageIdOf(key))).has(key)) failures.delete(key);
        else await copyFile(key, since, signal);
        if (failures.has(key) && (failed += 1) >= limits.storeFailuresPerPassMax) throw new Error('many files still fail');
      }
    },
  };
}

/** The ids of the images that were posted, and have not been cleaned up. After a restore or the loss of the database, some have no row yet. */
export async function listUsedMedia(db: Queryable): Promise<Set<string>> {
  const text = `select id from ${live}.picture_uses uses where ${isLastingUse('uses')}
    and not exists (select from starling.uploads where uploads.id = uses.id and state = 'claimed')`;
  const ids = new Set((await db.query<{ id: string }>({ text })).map(({ id }) => id));
  for await (const page of readUploads(db)) for (const { id, state } of page) if (state === 'claimed') ids.add(id);
  return ids;
}

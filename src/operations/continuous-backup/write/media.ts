import { limits } from '../../../config/limits.ts';
import { digestOf } from '../../../media/digest.ts';
import { variants } from '../../../media/image.ts';
import { storeAt } from '../../../media/storage.ts';
import type { MediaKey } from '../../../media/store/media-store.ts';
import { readUploads, isLastingUse } from '../../../network/instance/media/uploads.ts';
import { live } from '../../../network/model/sql/live-schema.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { mediaName, scanMedia } from '../format/media-files.ts';
import type { Claim } from './claim.ts';
import type { ContinuousSource } from './source.ts';
import { reportDamage } from '../../../network/instance/damage/record.ts';
import { compareFile, findExpectedFiles } from '../../../network/instance/media/expected-files.ts';

/** Copies each media file once. It runs apart from the commits, so that a large video does not hold them up. */
export interface MediaCopier {
  add(id: string): void;
  /** Has the next run look for every file that the backup lacks. The first run always does. */
  compareAll(): void;
  /** Since when a file has been waiting, if any is. */
  waitingSince(): number | null;
  /** Whether a file was left out since the last comparison began, because it is damaged or missing. */
  hasSkipped(): boolean;
  run(signal: AbortSignal): Promise<void>;
}

const readModelWaitMs = 1_000;

export function createMediaCopier(source: ContinuousSource, claim: Claim): MediaCopier {
  const { database, clock, media } = source;
  const waiting = new Map<string, number>();
  let comparison: { readonly since: number } | undefined = { since: clock.now() };
  let hasSkipped = false;
  // A new object tells a comparison that is running that it may have passed the file already.
  const compareAll = () => void (comparison = { since: comparison?.since ?? clock.now() });

  async function listCopies(id?: string): Promise<Set<MediaKey>> {
    const keys = new Set<MediaKey>();
    for await (const { key, isWhole } of scanMedia(claim.store, id)) if (isWhole) keys.add(key);
    return keys;
  }

  async function copyImage(id: string, signal: AbortSignal): Promise<void> {
    if (media === undefined) throw new Error('the site has media, but STARLING_MEDIA is not set on this gateway');
    await claim.confirm();
    const copies = await listCopies(id);
    for (const variant of variants) {
      const key = `${id}.${variant}` as const;
      if (copies.has(key)) continue;
      const file = await storeAt(media, clock, { signal, retriesItself: true }).get(key);
      const found = file && (await digestOf(file.read()));
      // This comes after the read, because the sweeper may just have deleted the image.
      const expected = (await findExpectedFiles(database, [key])).get(key);
      const damage = expected && compareFile(expected, found);
      if (found && !damage)
        await claim.store.put(mediaName({ key, ...found, copiedAt: clock.now() }), { ...found, read: () => file.read() });
      if (!damage || expected.isLost) continue;
      hasSkipped = true;
      await reportDamage(database, [damage]);
    }
  }

  async function copyWaiting(signal: AbortSignal): Promise<void> {
    for (const id of waiting.keys()) {
      await copyImage(id, signal);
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
      return comparison || waiting.size > 0 ? Math.min(first, comparison?.since ?? Infinity) : null;
    },
    hasSkipped: () => hasSkipped,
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
        await copyImage(id, signal);
        await copyWaiting(signal);
      }
      if (comparison === begun) comparison = undefined;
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

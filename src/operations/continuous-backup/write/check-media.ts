import { limits } from '../../../config/limits.ts';
import { digestOf } from '../../../media/digest.ts';
import { readProgress, type MediaCheck } from '../../../network/instance/continuous-backup/table.ts';
import { findExpectedFiles } from '../../../network/instance/media/expected-files.ts';
import { storeAt } from '../../../media/storage.ts';
import { collect } from '../store/backup-store.ts';
import { mediaName, scanMedia, type MediaFile } from '../format/media-files.ts';
import type { Claim } from './claim.ts';
import type { ContinuousSource } from './source.ts';

/** Compares a share of the copied media with their checksums each day, and replaces damaged copies from the media store. */
export interface MediaChecker {
  /** Undefined until the first run has read the saved one. */
  progress(): MediaCheck | undefined;
  run(signal: AbortSignal): Promise<void>;
}

export function createMediaChecker({ database, clock, logger, media }: ContinuousSource, claim: Claim): MediaChecker {
  const { store } = claim;
  let progress: MediaCheck | undefined;
  let [checkedAt, retriedAt] = [-Infinity, -Infinity];

  async function isSound(file: MediaFile): Promise<boolean> {
    try {
      const content = await store.open(mediaName(file));
      // A missing file has expired, or is copied again by the next comparison.
      return content === undefined || (await digestOf(content)).sha256 === file.sha256;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'EIO') return false;
      throw error;
    }
  }

  /** Returns false if the site needs the file, but has no sound original. */
  async function replace(file: MediaFile, signal: AbortSignal): Promise<boolean> {
    const { key, sha256, bytes } = file;
    const original = media && (await storeAt(media, clock, { signal, retriesItself: true }).get(key));
    if (!original || (await digestOf(original.read())).sha256 !== sha256)
      return (await findExpectedFiles(database, [key])).get(key)?.isLost ?? true;
    await claim.confirm();
    await store.put(mediaName(file), { sha256, bytes, read: () => original.read() });
    logger.warn({ key }, 'replaced a damaged media file in the continuous backup');
    progress = { ...progress!, replacedAt: clock.now() };
    return true;
  }

  async function check(file: MediaFile, signal: AbortSignal): Promise<void> {
    signal.throwIfAborted();
    const others = progress!.damaged.filter((each) => mediaName(each) !== mediaName(file));
    const isRepaired = (await isSound(file)) || (await replace(file, signal));
    progress = { ...progress!, damaged: isRepaired ? others : [...others, file].slice(0, limits.backupDamagedMediaListedMax) };
  }

  async function checkShare(signal: AbortSignal): Promise<void> {
    // The copier replaces files of the wrong size.
    const files = (await collect(scanMedia(store))).filter(({ isWhole }) => isWhole).toSorted((a, b) => (a.key < b.key ? -1 : 1));
    const total = files.reduce((sum, { bytes }) => sum + bytes, 0);
    let budget = Math.max(limits.backupMediaCheckBytesMin, total / limits.backupMediaCheckDays);
    const { after } = progress!;
    for (const file of [...files.filter(({ key }) => key > after), ...files.filter(({ key }) => key <= after)]) {
      if (budget <= 0) return;
      await check(file, signal);
      progress = { ...progress!, after: file.key };
      budget -= file.bytes;
    }
  }

  return {
    progress: () => progress,
    async run(signal) {
      progress ??= (await readProgress(database))?.mediaCheck ?? { after: '', damaged: [] };
      const now = clock.now();
      if (Math.abs(now - retriedAt) < limits.backupUpkeepIntervalMs) return;
      for (const file of progress.damaged) await check(file, signal);
      if (Math.abs(now - checkedAt) >= 24 * 3_600_000) {
        await checkShare(signal);
        checkedAt = now;
      }
      retriedAt = now;
    },
  };
}

import { limits } from '../../../config/limits.ts';
import { digestOf } from '../../../media/digest.ts';
import { readProgress, type MediaCheck } from '../../../network/instance/continuous-backup/table.ts';
import { findExpectedFiles } from '../../../network/instance/media/expected-files.ts';
import { storeAt } from '../../../media/storage.ts';
import { prepareContent } from '../../../media/store/content.ts';
import { mediaName, scanMedia, type MediaFile } from '../format/media-files.ts';
import type { Claim } from './claim.ts';
import { startPass } from './pass.ts';
import { createSchedule } from './schedule.ts';
import type { ContinuousSource } from './source.ts';

/** Compares a share of the copied media with their checksums each day, and replaces damaged copies from the media store. */
export interface MediaChecker {
  /** Undefined until the first run has read the saved one. */
  progress(): MediaCheck | undefined;
  problems(): readonly string[];
  run(signal: AbortSignal): Promise<void>;
}

export function createMediaChecker({ database, clock, logger, media }: ContinuousSource, claim: Claim): MediaChecker {
  const { store } = claim;
  let progress: MediaCheck | undefined;
  const schedule = createSchedule(clock);
  let checkedAt = -Infinity;
  /** The files whose check or replacement has failed. The next run tries them again. */
  let unchecked: readonly MediaFile[] = [];
  let problems: readonly string[] = [];

  async function isSound(file: MediaFile): Promise<boolean> {
    const content = await store.open(mediaName(file));
    // A missing file has expired, or is copied again by the next comparison.
    return content === undefined || (await digestOf(content)).sha256 === file.sha256;
  }

  /** Returns false if the site needs the file, but has no sound original. */
  async function replace(file: MediaFile, signal: AbortSignal): Promise<boolean> {
    const { key, sha256 } = file;
    const original = media && (await storeAt(media, clock, { signal, retriesItself: true }).get(key));
    const content = original && (await prepareContent(() => original.read()));
    if (content?.sha256 !== sha256) return (await findExpectedFiles(database, [key])).get(key)?.isLost ?? true;
    await claim.confirm();
    await store.put(mediaName(file), content);
    logger.warn({ key }, 'replaced a damaged media file in the continuous backup');
    progress = { ...progress!, replacedAt: clock.now() };
    return true;
  }

  async function check(file: MediaFile, signal: AbortSignal): Promise<void> {
    const others = progress!.damaged.filter((each) => mediaName(each) !== mediaName(file));
    const isRepaired = (await isSound(file)) || (await replace(file, signal));
    progress = { ...progress!, damaged: isRepaired ? others : [...others, file].slice(0, limits.backupFilesListedMax) };
  }

  async function* chooseShare(): AsyncGenerator<MediaFile> {
    // The copier replaces files of the wrong size.
    const files = (await Array.fromAsync(scanMedia(store))).filter(({ isWhole }) => isWhole).toSorted((a, b) => (a.key < b.key ? -1 : 1));
    const total = files.reduce((sum, { bytes }) => sum + bytes, 0);
    let budget = Math.max(limits.backupMediaCheckBytesMin, total / limits.backupMediaCheckDays);
    const { after } = progress!;
    for (const file of [...files.filter(({ key }) => key > after), ...files.filter(({ key }) => key <= after)]) {
      if (budget <= 0) return;
      yield file;
      progress = { ...progress!, after: file.key };
      budget -= file.bytes;
    }
  }

  return {
    progress: () => progress,
    problems: () => problems,
    async run(signal) {
      progress ??= (await readProgress(database))?.mediaCheck ?? { after: '', damaged: [] };
      if (!schedule.isDue()) return;
      const now = clock.now();
      const pass = startPass(claim, signal);
      const failed: MediaFile[] = [];
      const checkEach = (files: Iterable<MediaFile> | AsyncIterable<MediaFile>) =>
        pass.each(
          'check its copy of',
          files,
          ({ key }) => key,
          (file) =>
            check(file, signal).catch((error: unknown) => {
              failed.push(file);
              throw error;
            }),
        );
      await checkEach(new Map([...progress.damaged, ...unchecked].map((file) => [mediaName(file), file])).values());
      if (Math.abs(now - checkedAt) >= 24 * 3_600_000) {
        await checkEach(chooseShare());
        checkedAt = now;
      }
      [unchecked, problems] = [failed, pass.problems];
      schedule.note(problems.length > 0 ? 'failed' : 'done');
    },
  };
}

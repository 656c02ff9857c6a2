import { limits } from '../../../config/limits.ts';
import { storeAt } from '../../../media/storage.ts';
import { listFilesOf, listFullBackups, readMediaList } from '../format/full-backups.ts';
import { mediaName, scanMedia, type MediaFile } from '../format/media-files.ts';
import type { Snapshot } from '../format/names.ts';
import { scanSegments, segmentName } from '../format/segments.ts';
import { listStateCopies, stateName } from '../format/state-copies.ts';
import type { Claim } from './claim.ts';
import { listUsedMedia } from './media.ts';
import type { Pass } from './pass.ts';
import type { ContinuousSource } from './source.ts';
import { imageIdOf } from '../../../network/instance/media/expected-files.ts';

/** Allows for the time until the next check. A time far in the future comes from a wrong clock, and must not keep a file forever. */
export function isExpired(time: number, { clock, retentionMs }: ContinuousSource): boolean {
  return Math.abs(clock.now() - time) >= retentionMs - limits.backupUpkeepIntervalMs;
}

/**
 * Deletes the expired full backups except `sound`, which the caller has read back, and the files that only they needed. Returns false if
 * any file is left.
 */
export async function expireBackups(source: ContinuousSource, claim: Claim, sound: Snapshot, pass: Pass): Promise<boolean> {
  const { store } = claim;
  const all = await listFullBackups(store);
  const expired = all.filter(({ id, time }) => id !== sound.id && isExpired(time, source));
  const oldest = all.findLast((full) => !expired.includes(full)) ?? sound;
  // In each list, the oldest files come first, because their locks end first.
  const lists: (() => Promise<string[]>)[] = [
    async () => (await Array.fromAsync(scanSegments(store))).filter(({ last }) => last.commit <= oldest.mark.commit).map(segmentName),
    async () =>
      (await listStateCopies(store))
        .filter(({ time }) => time < oldest.time)
        .map(stateName)
        .toReversed(),
    () => listExpiredMedia(source, claim, oldest),
    // These go last, so that an interrupted run is repeated.
    ...expired.toReversed().map((full) => () => listFilesOf(store, full)),
  ];
  let isComplete = true;
  for (const list of lists) {
    const names = await pass.attempt('find the expired files', list);
    await claim.confirm();
    if (!names || !(await pass.deleteEach('expired', names))) isComplete = false;
  }
  return isComplete;
}

/** A file that any remaining backup needs was either in use at the time of the oldest one, or was copied later. */
async function listExpiredMedia(
  { database, media, clock }: ContinuousSource,
  { store, options }: Claim,
  oldest: Snapshot,
): Promise<string[]> {
  const needed = await listUsedMedia(database);
  for (const id of (await readMediaList(store, oldest)) ?? []) needed.add(id);
  const expired: MediaFile[] = [];
  for await (const file of scanMedia(store)) {
    if (needed.has(imageIdOf(file.key)) || (file.copiedAt >= oldest.time && file.copiedAt <= clock.now())) continue;
    // A database that is being rebuilt does not know every image yet.
    if (media && !(await storeAt(media, clock, options).get(file.key))) expired.push(file);
  }
  return expired.toSorted((a, b) => a.copiedAt - b.copiedAt).map(mediaName);
}

import { limits } from '../../../config/limits.ts';
import { storeAt } from '../../../media/storage.ts';
import { deleteFullBackup, listFullBackups, readMediaList } from '../format/full-backups.ts';
import { mediaName, scanMedia } from '../format/media-files.ts';
import type { Snapshot } from '../format/names.ts';
import { scanSegments, segmentName } from '../format/segments.ts';
import { listStateCopies, stateName } from '../format/state-copies.ts';
import type { Claim } from './claim.ts';
import { listUsedMedia } from './media.ts';
import type { ContinuousSource } from './source.ts';
import { imageIdOf } from '../../../network/instance/media/expected-files.ts';

/** Allows for the time until the next check. A time far in the future comes from a wrong clock, and must not keep a file forever. */
export function isExpired(time: number, { clock, retentionMs }: ContinuousSource): boolean {
  return Math.abs(clock.now() - time) >= retentionMs - limits.backupUpkeepIntervalMs;
}

/** Deletes the expired full backups except `sound`, which the caller has read back, and then the files that only they needed. */
export async function expireBackups(source: ContinuousSource, claim: Claim, sound: Snapshot): Promise<void> {
  const { store } = claim;
  const all = await listFullBackups(store);
  const expired = all.filter(({ id, time }) => id !== sound.id && isExpired(time, source));
  const oldest = all.findLast((full) => !expired.includes(full)) ?? sound;
  await claim.confirm();
  for await (const segment of scanSegments(store)) if (segment.last.commit <= oldest.mark.commit) await store.delete(segmentName(segment));
  for (const copy of await listStateCopies(store)) if (copy.time < oldest.time) await store.delete(stateName(copy));
  await expireMedia(source, claim, oldest);
  // These go last, so that an interrupted run is repeated.
  for (const full of expired) await deleteFullBackup(store, full);
}

/** A file that any remaining backup needs was either in use at the time of the oldest one, or was copied later. */
async function expireMedia({ database, media, clock }: ContinuousSource, { store, options }: Claim, oldest: Snapshot): Promise<void> {
  const needed = await listUsedMedia(database);
  for (const id of (await readMediaList(store, oldest)) ?? []) needed.add(id);
  for await (const file of scanMedia(store)) {
    if (needed.has(imageIdOf(file.key)) || (file.copiedAt >= oldest.time && file.copiedAt <= clock.now())) continue;
    // A database that is being rebuilt does not know every image yet.
    if (media && !(await storeAt(media, clock, options).get(file.key))) await store.delete(mediaName(file));
  }
}

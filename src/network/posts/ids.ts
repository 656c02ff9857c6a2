import type { Clock } from '../../clock.ts';
import type { Random } from '../../random.ts';
import { isTimedId, newTimedId } from '../../events/ids.ts';
import type { Branded } from '../../events/ids.ts';

/** UUIDv7: carries the time it was made. */
export type PostId = Branded<string, 'PostId'>;

export function parsePostId(text: string): PostId | undefined {
  return isTimedId(text) ? (text as PostId) : undefined;
}

export function newPostId(clock: Clock, random: Random): PostId {
  return newTimedId(clock, random) as PostId;
}

/** In the ids of posts that were imported, and whose file did not say when they were written. */
export const timeOfUndatedPosts = Date.UTC(2020, 0, 1);

/** By how much the clock of a node may have been wrong that made an id. */
const clockErrorMaxMs = 24 * 3_600_000;

/** When a post was written: its id says so for one that was imported long after that. `recorded`: when the log got it. In milliseconds since the epoch. */
export function timeOfPost(id: PostId, recorded: number): number {
  const written = Number.parseInt(id.slice(0, 8) + id.slice(9, 13), 16);
  return written === timeOfUndatedPosts || recorded - written < clockErrorMaxMs ? recorded : written;
}

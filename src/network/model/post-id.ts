import type { Branded } from '../../platform/branded.ts';
import type { Clock } from '../../platform/clock.ts';
import type { Random } from '../../platform/random.ts';
import { isTimedId, newTimedId } from '../../events/ids.ts';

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

/** When a post was written: its id says so for one that was imported long after that. `recorded`: when the log got it. In milliseconds since the epoch. */
export function timeOfPost(id: PostId, recorded: number): number {
  const written = timeIn(id);
  return written === timeOfUndatedPosts || recorded - written < clockErrorMaxMs ? recorded : written;
}

export function isJustWritten(id: PostId, recorded: number): boolean {
  return Math.abs(recorded - timeIn(id)) < justMs;
}

/** By how much the clock of a node may have been wrong that made an id. */
export const clockErrorMaxMs = 24 * 3_600_000;

/** Longer than a command usually takes, and too short for an import to bring a post and an answer. */
export const justMs = 2_000;

export const timeIn = (id: PostId) => Number.parseInt(id.slice(0, 8) + id.slice(9, 13), 16);

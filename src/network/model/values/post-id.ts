import type { Branded } from '../../../platform/branded.ts';
import type { Clock } from '../../../platform/clock.ts';
import type { Random } from '../../../platform/random.ts';
import { isTimedId, newTimedId } from '../../../events/ids.ts';

/** A UUIDv7, which contains its creation time. */
export type PostId = Branded<string, 'PostId'>;

export function parsePostId(text: string): PostId | undefined {
  return isTimedId(text) ? (text as PostId) : undefined;
}

export function newPostId(clock: Clock, random: Random): PostId {
  return newTimedId(clock, random) as PostId;
}

/** The placeholder timestamp in the ids of posts that were imported without a date. */
export const undatedPostTime = Date.UTC(2020, 0, 1);

/**
 * When a post was written, in milliseconds since the epoch. This is the commit time, unless the id's timestamp is much older, which means
 * that the post was imported. A migrated post always has the time of its id.
 */
export function postTime(id: PostId, committedAt: number, migratedId?: string | null): number {
  const idTime = idTimestamp(id);
  if (migratedId) return Math.min(idTime, committedAt);
  return idTime === undatedPostTime || committedAt - idTime < clockSkewMsMax ? committedAt : idTime;
}

export function isJustWritten(id: PostId, committedAt: number): boolean {
  return Math.abs(committedAt - idTimestamp(id)) < justWrittenMs;
}

/** The largest clock skew assumed for the node that generated an id. */
export const clockSkewMsMax = 24 * 3_600_000;

/** Longer than a command usually takes, but too short for an import to add both a post and a reply to it. */
export const justWrittenMs = 2_000;

export const idTimestamp = (id: PostId) => Number.parseInt(id.slice(0, 8) + id.slice(9, 13), 16);

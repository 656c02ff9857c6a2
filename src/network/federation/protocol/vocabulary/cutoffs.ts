import type { Document } from '../document.ts';

/**
 * How an author on Misskey restricts their older posts, in milliseconds. A positive value is a time since the epoch. Any other is relative to
 * the present, so 0 covers every post.
 */
export interface Cutoffs {
  readonly hidden: number | null;
  readonly followersOnly: number | null;
}

export function readCutoffs(actor: Document): Cutoffs {
  return {
    hidden: readCutoff(actor['_misskey_makeNotesHiddenBefore']),
    followersOnly: readCutoff(actor['_misskey_makeNotesFollowersOnlyBefore']),
  };
}

/** A value that is not understood covers every post. */
function readCutoff(seconds: unknown): number | null {
  if (seconds === undefined || seconds === null) return null;
  const ms = typeof seconds === 'number' ? Math.round(seconds * 1_000) : NaN;
  return Number.isSafeInteger(ms) ? ms : 0;
}

/** The time from which a cutoff covers a post, which is `Infinity` if it never does. */
export function coveredFrom(cutoff: number | null, publishedAt: number): number {
  if (cutoff === null) return Infinity;
  if (cutoff <= 0) return publishedAt - cutoff;
  return publishedAt <= cutoff ? 0 : Infinity;
}

import { limits } from '../config/limits.ts';
import type { LogId } from './ids.ts';
import { packEventPosition, packPosition, unpackPosition, type Position } from './position.ts';

// A numeric id is a position written as a number, for URLs and for clients that support only numeric ids. It always has 18 digits, so
// numeric and string order agree. It is a string because a JavaScript number would lose the last digits.
//
// A log that went back in time reuses the positions of its lost commits, but links to those must not show something else. The ids therefore
// jump at each rewind. Nobody knows how many were lost, so the jump is as long as a log could have grown in the time since the previous one.
// Two restores of the same backup then also get different ids. These rules are permanent, because URLs are.

export const firstNumericId = 10n ** 17n;
const commitsPerMs = 100;
/** Keeps the ids within 18 digits, however wrong a clock was. */
const skippedCommitsMax = 7e14;

interface Rewind {
  readonly commit: number;
  readonly time: number;
}

/** The commits from `commit` until the next rewind have the ids of commits that are `skipped` further on. */
interface Range {
  readonly commit: number;
  readonly skipped: number;
}

export class NumericIds {
  readonly #logId: LogId;
  #ranges: readonly Range[] = [];

  constructor(logId: LogId, rewinds: readonly Rewind[]) {
    this.#logId = logId;
    this.setRewinds(rewinds);
  }

  /** Oldest first. */
  setRewinds(rewinds: readonly Rewind[]): void {
    let previous = { commit: 0, time: 0, skipped: 0 };
    this.#ranges = [previous];
    for (const { commit, time } of rewinds) {
      const jump = Math.floor(Math.abs(time - previous.time)) * commitsPerMs - (commit - previous.commit);
      previous = { commit, time, skipped: Math.min(previous.skipped + Math.max(jump, 0), skippedCommitsMax) };
      this.#ranges = [...this.#ranges, previous];
    }
  }

  format(position: Position): string {
    const { skipped } = this.#ranges.findLast(({ commit }) => commit <= position.commit)!;
    const place = packEventPosition(position.commit + skipped, position.index);
    // Every post of a page needs an id, and BigInt is slow.
    if (Number.isSafeInteger(place)) return `1${String(place).padStart(17, '0')}`;
    return (firstNumericId + packPosition({ ...position, commit: position.commit + skipped })).toString();
  }

  /** Takes a packed position, as SQL returns it. */
  formatPlace(place: string): string {
    return this.format(unpackPosition(this.#logId, place));
  }

  /** Returns undefined for invalid input, and for an id that was skipped. */
  parse(text: string): Position | undefined {
    const position = this.parseBound(text);
    return position && this.format(position) === text ? position : undefined;
  }

  /** For comparisons: a skipped id gives the last position before its rewind. */
  parseBound(text: string): Position | undefined {
    if (!/^[1-9]\d{17}$/.test(text)) return undefined;
    const shifted = unpackPosition(this.#logId, BigInt(text) - firstNumericId);
    const at = this.#ranges.findLastIndex(({ commit, skipped }) => commit + skipped <= shifted.commit);
    const commit = shifted.commit - this.#ranges[at]!.skipped;
    const end = this.#ranges[at + 1]?.commit ?? Infinity;
    return commit < end ? { ...shifted, commit } : { ...shifted, commit: end - 1, index: limits.eventsPerCommitMax - 1 };
  }
}

import { hash } from 'node:crypto';
import type { CommandId } from '../../events/ids.ts';
import { limits } from '../../config/limits.ts';

// An entry has four words: the id hash, the low and high halves of the commit number, and the time in seconds.
const entryWords = 4;
const secondsWord = 3;
const word = 2 ** 32;
const capacityMin = 4;
/** Below this size, a linear scan is as fast as an index. */
const entriesWithoutIndex = 512;
const none: readonly number[] = [];

export interface RecentCommandsLimits {
  readonly rememberedCommandsMin: number;
  readonly rememberedCommandsMax: number;
  readonly rememberedCommandsMs: number;
}

/**
 * The deduplication window of an actor: its last 256 commands, plus all those of the last 24 hours, up to `rememberedCommandsMax`.
 * An entry takes 16 bytes and contains only a hash of the command id, so a match must be verified against the commit in the log.
 * Eviction uses commit times rather than the clock, so a recovered actor has the same entries as one that kept running.
 */
export class RecentCommands {
  #entries: Uint32Array;
  #first = 0;
  #end = 0;
  #index: ChainIndex | undefined;
  readonly #bounds: RecentCommandsLimits;

  constructor(packed?: Uint32Array, bounds: RecentCommandsLimits = limits) {
    this.#entries = packed ?? new Uint32Array(capacityMin * entryWords);
    this.#end = packed === undefined ? 0 : packed.length / entryWords;
    this.#bounds = bounds;
    this.#reindex();
  }

  get size(): number {
    return this.#end - this.#first;
  }

  /** The memory used by the arrays. */
  get bytes(): number {
    return this.#entries.byteLength + (this.#index?.bytes ?? 0);
  }

  /** `time` is the commit time, in milliseconds since the epoch. */
  add(idHash: number, commit: number, time: number): void {
    if (this.#end * entryWords === this.#entries.length) this.#makeRoom();
    const seconds = Math.floor(time / 1000);
    this.#correctTimes(seconds);
    const at = this.#end * entryWords;
    this.#entries[at] = idHash;
    this.#entries[at + 1] = commit % word;
    this.#entries[at + 2] = Math.floor(commit / word);
    this.#entries[at + secondsWord] = seconds;
    this.#index?.add(idHash, this.#end);
    this.#end++;
    this.#evict(seconds);
  }

  /** Returns the numbers of the commits whose command id has this hash, newest first. There is usually none, and rarely more than one. */
  findCommits(idHash: number): readonly number[] {
    let found: number[] | undefined;
    const check = (entry: number) => {
      const at = entry * entryWords;
      if (this.#entries[at] === idHash) (found ??= []).push(this.#entries[at + 2]! * word + this.#entries[at + 1]!);
    };
    if (this.#index === undefined) for (let entry = this.#end - 1; entry >= this.#first; entry--) check(entry);
    else this.#index.visit(idHash, this.#first, check);
    return found ?? none;
  }

  /** Returns a copy of the entries, which the constructor accepts. */
  packed(): Uint32Array {
    return this.#entries.slice(this.#first * entryWords, this.#end * entryWords);
  }

  /**
   * Clamps future timestamps, which came from a fast clock. They would otherwise block the eviction of those entries and all later ones.
   * This keeps the timestamps sorted, so the loop can stop at the first one that needs no correction.
   */
  #correctTimes(nowSeconds: number): void {
    for (let entry = this.#end - 1; entry >= this.#first; entry--) {
      const at = entry * entryWords + secondsWord;
      if (this.#entries[at]! <= nowSeconds) return;
      this.#entries[at] = nowSeconds;
    }
  }

  #evict(nowSeconds: number): void {
    const { rememberedCommandsMin, rememberedCommandsMax, rememberedCommandsMs } = this.#bounds;
    const oldest = nowSeconds - Math.ceil(rememberedCommandsMs / 1000) - 1;
    while (
      this.size > rememberedCommandsMax ||
      (this.size > rememberedCommandsMin && this.#entries[this.#first * entryWords + secondsWord]! < oldest)
    ) {
      this.#first++;
    }
  }

  /** Compacts the array if at least a quarter of its entries are evicted, and otherwise grows it by a quarter. */
  #makeRoom(): void {
    const live = this.#entries.subarray(this.#first * entryWords, this.#end * entryWords);
    if (this.#first > 0 && this.#first * 4 >= this.#end) {
      this.#entries.copyWithin(0, this.#first * entryWords, this.#end * entryWords);
    } else {
      this.#entries = new Uint32Array((this.size + Math.max(capacityMin, Math.ceil(this.size / 4))) * entryWords);
      this.#entries.set(live);
    }
    this.#end -= this.#first;
    this.#first = 0;
    this.#reindex();
  }

  #reindex(): void {
    this.#index = undefined;
    if (this.#end < entriesWithoutIndex) return;
    this.#index = new ChainIndex(Math.max(this.#end, this.#entries.length / entryWords));
    for (let entry = this.#first; entry < this.#end; entry++) this.#index.add(this.#entries[entry * entryWords]!, entry);
  }
}

/**
 * A hash index whose buckets chain their entries from newest to oldest, as in LZ77. A lookup stops at the first evicted entry, so entries
 * never need to be removed.
 */
class ChainIndex {
  readonly #newest: Int32Array;
  readonly #older: Int32Array;
  readonly #mask: number;

  constructor(capacity: number) {
    const buckets = 2 ** Math.floor(Math.log2(capacity));
    this.#newest = new Int32Array(buckets).fill(-1);
    this.#older = new Int32Array(capacity);
    this.#mask = buckets - 1;
  }

  get bytes(): number {
    return this.#newest.byteLength + this.#older.byteLength;
  }

  add(idHash: number, entry: number): void {
    const bucket = idHash & this.#mask;
    this.#older[entry] = this.#newest[bucket]!;
    this.#newest[bucket] = entry;
  }

  visit(idHash: number, first: number, check: (entry: number) => void): void {
    for (let entry = this.#newest[idHash & this.#mask]!; entry >= first; entry = this.#older[entry]!) check(entry);
  }
}

/** Salted with the log's random namespace, so that a client cannot choose colliding ids to force repeated log reads. */
export function hashCommandId(commandId: CommandId, namespace: string): number {
  // Use a binary string, because allocating a buffer takes longer than hashing.
  const bytes = hash('sha256', namespace + commandId, 'binary');
  const lowBytes = (bytes.charCodeAt(1) << 16) | (bytes.charCodeAt(2) << 8) | bytes.charCodeAt(3);
  return bytes.charCodeAt(0) * 2 ** 24 + lowBytes;
}

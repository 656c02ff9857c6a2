import { packEventPosition, type Position } from '../../../../events/position.ts';
import type { Entry } from '../entry.ts';
import { LinkedLists } from '../../../../platform/collections/linked-lists.ts';
import { NumberArray, none } from '../../../../platform/collections/number-array.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import type { EntryStore } from './entry-store.ts';
import { OwnerHeap } from './owner-heap.ts';

/** An entry's overhead beyond its record: ten array slots, measured just after the arrays grew, and its key in `#byPost`. */
const bytesPerEntry = 140;

/** The overhead plus the record of the shortest possible post. */
export const bytesPerEntryMin = bytesPerEntry + 148;

/** Prevents one user from evicting everyone else's entries. */
export const entriesPerOwnerMax = 1_000;

/** The most entries that are skipped to reach a cursor. Skipping this many blocks the event loop for a few milliseconds. */
export const skippedMax = 20_000;

export function positionToNumber({ commit, index }: Position): number {
  return packEventPosition(commit, index);
}

export function entryPlace({ position }: Entry): number {
  return positionToNumber(position);
}

/**
 * The site's newest entries, in one linked list per owner. Owners are identified by user number (see `user-numbers.ts`).
 *
 * The oldest entries are evicted first, regardless of owner. With an equal quota per owner, most pages would lack posts of the most active
 * users.
 */
export class EntryLists {
  readonly #store: EntryStore;
  readonly #isInactive: (owner: number) => boolean;
  readonly #byOwner = new LinkedLists();
  /** Groups a post with its reposts, keyed by a hash of the post id. */
  readonly #byPost = new LinkedLists();
  readonly #byAge = new LinkedLists();
  // Indexed by record number.
  readonly #places = new NumberArray(-1);
  readonly #owners = new NumberArray(none);
  readonly #hashes = new NumberArray(0);
  // Indexed by owner. A merge skips most owners after reading only the position of their newest entry.
  readonly #newest = new NumberArray(-1);
  readonly #evicted = new NumberArray(-1);
  readonly #counts = new NumberArray(0);
  /** The position of the newest evicted entry of any owner. */
  #newestEvicted = -1;
  #newestNotLoaded = -1;
  #count = 0;
  #bytes = 0;

  /** Entries of an inactive owner never appear, so a merge skips that owner entirely and ignores their evicted entries. */
  constructor(store: EntryStore, isInactive = (_owner: number) => false) {
    this.#store = store;
    this.#isInactive = isInactive;
  }

  get count(): number {
    return this.#count;
  }

  /** Excludes the authors' rows. */
  get bytes(): number {
    return this.#bytes;
  }

  /** Returns an entry for the post, which may be a repost. */
  find(id: PostId): Entry | undefined {
    const oldest = this.#byPost.oldest(hashPostId(id));
    if (oldest === none) return undefined;
    // Hashes seldom collide, and the oldest entry of a post is the post itself.
    const entry = this.#store.get(oldest);
    if (entry.postId === id) return entry;
    for (const record of this.#recordsOf(id)) return this.#store.get(record);
    return undefined;
  }

  /** The owner's entry at a position. It searches from the newest entry, which is where pages read. */
  findAt(owner: number, place: number): Entry | undefined {
    let record = this.#byOwner.newest(owner);
    while (record !== none && this.#places.get(record) > place) record = this.#byOwner.older(record);
    return record !== none && this.#places.get(record) === place ? this.#store.get(record) : undefined;
  }

  /** `end` says whether the entry is newer or older than all stored entries. */
  add(owner: number, entry: Entry, end: 'newest' | 'oldest' = 'newest'): void {
    const record = this.#store.add(entry, end === 'newest');
    const hash = hashPostId(entry.postId);
    this.#places.set(record, entryPlace(entry));
    this.#owners.set(record, owner);
    this.#hashes.set(record, hash);
    this.#byOwner.add(owner, record, end);
    this.#byPost.add(hash, record, end);
    this.#byAge.add(0, record, end);
    this.#updateNewest(owner);
    this.#count += 1;
    this.#bytes += bytesPerEntry + this.#store.bytesOf(record);
    if (this.#counts.add(owner, 1) > entriesPerOwnerMax) this.#evict(this.#byOwner.oldest(owner));
  }

  /** Updates the post and its reposts. */
  change(id: PostId, update: (entry: Entry) => Entry): void {
    for (const record of this.#recordsOf(id)) {
      this.#bytes -= this.#store.bytesOf(record);
      this.#store.replace(record, update(this.#store.get(record)));
      this.#bytes += this.#store.bytesOf(record);
    }
  }

  /** Also removes its reposts. */
  removePost(id: PostId): void {
    for (const record of Array.from(this.#recordsOf(id))) this.#remove(record);
  }

  /** Without an owner, it removes everyone's. */
  removeReposts(id: PostId, owner?: number): void {
    for (const record of Array.from(this.#recordsOf(id, owner))) if (this.#store.get(record).repost !== null) this.#remove(record);
  }

  /** The lists must not be empty. */
  evictOldest(): void {
    this.#evict(this.#byAge.oldest(0));
  }

  /** Records that entries up to this position were never loaded. */
  markNotLoadedUpTo(place: number): void {
    this.#newestNotLoaded = place;
  }

  /** Records that the owner has an entry at this position that the lists lack. */
  markMissing(owner: number, place: number): void {
    this.#evicted.set(owner, Math.max(this.#evicted.get(owner), place));
    this.#newestEvicted = Math.max(this.#newestEvicted, place);
  }

  /** Whether any of the owners may have an entry after this position that was evicted or never loaded. */
  isIncompleteAfter(place: number, owners: Int32Array): boolean {
    if (place < this.#newestNotLoaded) return true;
    if (place >= this.#newestEvicted) return false;
    const evicted = this.#evicted.all;
    for (const owner of owners) if (evicted[owner]! > place && !this.#isInactive(owner)) return true;
    return false;
  }

  /**
   * Returns the owners' newest `count` entries between two positions, newest first. Returns undefined if too many would have to be skipped.
   *
   * This is a k-way merge. With a million users, reading an entry is usually a CPU cache miss, so the owners are kept in a heap ordered by
   * the position of their next entry, and only the entry at the top is read.
   */
  mergeNewest(owners: Int32Array, shows: EntryFilter, { below, end, count, rejectedMax = Infinity }: MergeRange): Entry[] | undefined {
    const found: Entry[] = [];
    const places = this.#places;
    let skipped = 0;
    let rejected = 0;
    heap.fill(owners, this.#newest.all);
    while (found.length < count && heap.place > end) {
      let record = heap.record === none ? this.#byOwner.newest(heap.owner) : heap.record;
      if (heap.place < below) {
        const entry = this.#store.get(record);
        if (shows(entry)) found.push(entry);
        else if (this.#isInactive(heap.owner)) {
          heap.advanceTop(none, -1);
          continue;
        } else if ((rejected += 1) > rejectedMax) return undefined;
      }
      record = this.#byOwner.older(record);
      for (; record !== none && places.get(record) >= below; skipped += 1) record = this.#byOwner.older(record);
      if (skipped > skippedMax) return undefined;
      heap.advanceTop(record, record === none ? -1 : places.get(record));
    }
    return found;
  }

  *#recordsOf(id: PostId, owner?: number): Generator<number> {
    for (const record of this.#byPost.all(hashPostId(id)))
      if ((owner === undefined || this.#owners.get(record) === owner) && this.#store.get(record).postId === id) yield record;
  }

  #evict(record: number): void {
    this.markMissing(this.#owners.get(record), this.#places.get(record));
    this.#remove(record);
  }

  #remove(record: number): void {
    const owner = this.#owners.get(record);
    this.#byOwner.remove(owner, record);
    this.#byPost.remove(this.#hashes.get(record), record);
    this.#byAge.remove(0, record);
    this.#updateNewest(owner);
    this.#counts.add(owner, -1);
    this.#count -= 1;
    this.#bytes -= bytesPerEntry + this.#store.bytesOf(record);
    this.#store.delete(record);
  }

  #updateNewest(owner: number): void {
    const newest = this.#byOwner.newest(owner);
    this.#newest.set(owner, newest === none ? -1 : this.#places.get(newest));
  }
}

export type EntryFilter = (entry: Entry) => boolean;

interface MergeRange {
  readonly below: number;
  readonly end: number;
  readonly count: number;
  /** The merge gives up after `shows` has rejected this many entries. */
  readonly rejectedMax?: number | undefined;
}

/** FNV-1a, truncated to 30 bits so that V8 stores it as a small integer without allocating. */
function hashPostId(id: PostId): number {
  let hash = 0x811c9dc5;
  for (let at = 0; at < id.length; at += 1) hash = Math.imul(hash ^ id.charCodeAt(at), 0x01000193);
  return hash >>> 2;
}

/** Merges are synchronous, so they can all reuse one heap. */
const heap = new OwnerHeap();

import type { Position } from '../../../../events/position.ts';
import { placeOfEvent } from '../../../../events/position.ts';
import type { Entry } from '../entry.ts';
import { LinkedLists } from '../../../../platform/collections/linked-lists.ts';
import { NumberArray, none } from '../../../../platform/collections/number-array.ts';
import type { PostId } from '../../../model/post-id.ts';
import type { EntryStore } from './entry-store.ts';
import { OwnersByPlace } from './owner-heap.ts';

/** What an entry takes besides its record: ten figures in arrays that have just grown, and its key among the posts. */
const bytesPerEntry = 140;

/** With the record of the shortest text. */
export const bytesPerEntryMin = bytesPerEntry + 148;

/** So that nobody crowds out all others. */
export const entriesPerOwnerMax = 1_000;

/** Lists are walked from their newest entry, and other requests wait meanwhile: some milliseconds for so many. */
export const skippedMax = 20_000;

export function placeOf({ commit, index }: Position): number {
  return placeOfEvent(commit, index);
}

export function placeOfEntry({ position }: Entry): number {
  return placeOf(position);
}

/**
 * The newest entries of all, by the numbers of their owners. The oldest make room, whoever wrote them.
 * If each owner kept equally many, most pages would lack posts of those who write most.
 */
export class EntryLists {
  readonly #store: EntryStore;
  readonly #isInactive: (owner: number) => boolean;
  readonly #byOwner = new LinkedLists();
  /** A post and its reposts, by a hash of its id. */
  readonly #byPost = new LinkedLists();
  readonly #byAge = new LinkedLists();
  // By record.
  readonly #places = new NumberArray(-1);
  readonly #owners = new NumberArray(none);
  readonly #hashes = new NumberArray(0);
  // By owner. Most owners are passed over by a look at the place of their newest entry.
  readonly #newest = new NumberArray(-1);
  readonly #dropped = new NumberArray(-1);
  readonly #counts = new NumberArray(0);
  /** Of all owners. */
  #newestDropped = -1;
  #newestUnread = -1;
  #count = 0;
  #bytes = 0;

  /** `isInactive`: none of this owner's entries shows. So pages neither pass them one by one, nor miss those that were dropped. */
  constructor(store: EntryStore, isInactive = (_owner: number) => false) {
    this.#store = store;
    this.#isInactive = isInactive;
  }

  get count(): number {
    return this.#count;
  }

  /** Without their authors. */
  get bytes(): number {
    return this.#bytes;
  }

  /** The post, or else a repost of it. */
  find(id: PostId): Entry | undefined {
    for (const record of this.#recordsOf(id)) return this.#store.get(record);
    return undefined;
  }

  /** `end`: what it is among all that are here. */
  add(owner: number, entry: Entry, end: 'newest' | 'oldest' = 'newest'): void {
    const record = this.#store.add(entry, end === 'newest');
    const hash = hashOf(entry.postId);
    this.#places.set(record, placeOfEntry(entry));
    this.#owners.set(record, owner);
    this.#hashes.set(record, hash);
    this.#byOwner.add(owner, record, end);
    this.#byPost.add(hash, record, end);
    this.#byAge.add(0, record, end);
    this.#noteNewest(owner);
    this.#count += 1;
    this.#bytes += bytesPerEntry + this.#store.bytesOf(record);
    if (this.#counts.add(owner, 1) > entriesPerOwnerMax) this.#drop(this.#byOwner.oldest(owner));
  }

  /** The post and its reposts. */
  change(id: PostId, changed: (entry: Entry) => Entry): void {
    for (const record of this.#recordsOf(id)) {
      this.#bytes -= this.#store.bytesOf(record);
      this.#store.replace(record, changed(this.#store.get(record)));
      this.#bytes += this.#store.bytesOf(record);
    }
  }

  /** With its reposts. */
  removePost(id: PostId): void {
    for (const record of Array.from(this.#recordsOf(id))) this.#remove(record);
  }

  removeRepost(id: PostId, owner: number): void {
    for (const record of Array.from(this.#recordsOf(id, owner))) if (this.#store.get(record).repost !== null) this.#remove(record);
  }

  /** There must be one. */
  dropOldest(): void {
    this.#drop(this.#byAge.oldest(0));
  }

  /** Anybody may have entries up to this place that were never here. */
  lackUpTo(place: number): void {
    this.#newestUnread = place;
  }

  /** May one of the owners have had an entry after this place that is not here? */
  lacksAnyAfter(place: number, owners: Int32Array): boolean {
    if (place < this.#newestUnread) return true;
    if (place >= this.#newestDropped) return false;
    const dropped = this.#dropped.all;
    for (const owner of owners) if (dropped[owner]! > place && !this.#isInactive(owner)) return true;
    return false;
  }

  /**
   * The newest `count` entries of some owners between two places, the newest first. Among a million people each look at an entry waits for the memory, so
   * owners stand in a heap by the place of their next entry, and only those who come to its top are looked at.
   * Undefined if too many are newer than the stretch.
   */
  newestOf(owners: Int32Array, shows: Shows, { below, end, count }: Stretch): Entry[] | undefined {
    const found: Entry[] = [];
    const places = this.#places;
    let skipped = 0;
    heap.fill(owners, this.#newest.all);
    while (found.length < count && heap.place > end) {
      let record = heap.record === none ? this.#byOwner.newest(heap.owner) : heap.record;
      if (heap.place < below) {
        const entry = this.#store.get(record);
        if (shows(entry)) found.push(entry);
        else if (this.#isInactive(heap.owner)) {
          heap.lower(none, -1);
          continue;
        }
      }
      record = this.#byOwner.older(record);
      for (; record !== none && places.get(record) >= below; skipped += 1) record = this.#byOwner.older(record);
      if (skipped > skippedMax) return undefined;
      heap.lower(record, record === none ? -1 : places.get(record));
    }
    return found;
  }

  *#recordsOf(id: PostId, owner?: number): Generator<number> {
    for (const record of this.#byPost.all(hashOf(id)))
      if ((owner === undefined || this.#owners.get(record) === owner) && this.#store.get(record).postId === id) yield record;
  }

  #drop(record: number): void {
    const owner = this.#owners.get(record);
    const place = Math.max(this.#dropped.get(owner), this.#places.get(record));
    this.#dropped.set(owner, place);
    this.#newestDropped = Math.max(this.#newestDropped, place);
    this.#remove(record);
  }

  #remove(record: number): void {
    const owner = this.#owners.get(record);
    this.#byOwner.remove(owner, record);
    this.#byPost.remove(this.#hashes.get(record), record);
    this.#byAge.remove(0, record);
    this.#noteNewest(owner);
    this.#counts.add(owner, -1);
    this.#count -= 1;
    this.#bytes -= bytesPerEntry + this.#store.bytesOf(record);
    this.#store.delete(record);
  }

  #noteNewest(owner: number): void {
    const newest = this.#byOwner.newest(owner);
    this.#newest.set(owner, newest === none ? -1 : this.#places.get(newest));
  }
}

export type Shows = (entry: Entry) => boolean;

interface Stretch {
  readonly below: number;
  readonly end: number;
  readonly count: number;
}

/** FNV-1a, in so few bits that it is no object on the heap. */
function hashOf(id: PostId): number {
  let hash = 0x811c9dc5;
  for (let at = 0; at < id.length; at += 1) hash = Math.imul(hash ^ id.charCodeAt(at), 0x01000193);
  return hash >>> 2;
}

/** A merge never waits, so all share one. */
const heap = new OwnersByPlace();

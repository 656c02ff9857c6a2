import { placeOfEvent } from '../../../events/position.ts';
import type { Position } from '../../../events/position.ts';
import { LargeMap, SetsByKey } from '../../large-collections.ts';
import type { PostId } from '../../posts/events.ts';
import type { Entry } from '../entry.ts';
import { Arrivals } from './arrivals.ts';
import { bytesPerPicture } from './authors.ts';
import type { Authors } from './authors.ts';
import { ByUser } from './relations.ts';

/** What an entry takes besides its text, with its place in all lists and one edge, as measured with 110,000. */
export const bytesPerEntry = 700;

/** So that nobody crowds out all others. */
export const entriesPerOwnerMax = 1_000;

export function placeOf({ commit, index }: Position): number {
  return placeOfEvent(commit, index);
}

export function placeOfEntry({ position }: Entry): number {
  return placeOf(position);
}

/**
 * The newest entries of all, by the numbers of their owners. The oldest make room, whoever wrote them: with equally many of each, nearly every page would
 * lack one of those who write most.
 */
export class EntryLists {
  readonly #authors: Authors;
  /** The oldest first. */
  readonly #owned = new LargeMap<number, Entry[]>();
  /** Also of entries that have gone, until they are the oldest. */
  readonly #arrivals = new Arrivals();
  readonly #posts = new LargeMap<PostId, Entry>();
  readonly #reposts = new SetsByKey<PostId, Entry>();
  readonly #newest = new ByUser(-1);
  readonly #dropped = new ByUser(-1);
  /** Of all owners. */
  #newestDropped = -1;
  #newestUnread = -1;
  #count = 0;
  #bytes = 0;

  constructor(authors: Authors) {
    this.#authors = authors;
  }

  get count(): number {
    return this.#count;
  }

  /** Without their authors. */
  get bytes(): number {
    return this.#bytes + this.#arrivals.bytes;
  }

  /** By the number of the owner: the place of the newest entry, or -1. Most owners are passed over by a look at it. */
  get newest(): Float64Array {
    return this.#newest.all;
  }

  /** The oldest first. */
  of(owner: number): readonly Entry[] {
    return this.#owned.get(owner) ?? [];
  }

  /** The post and its reposts. */
  ofPost(id: PostId): Entry[] {
    const post = this.#posts.get(id);
    return [...(post ? [post] : []), ...this.#reposts.get(id)];
  }

  /** `end`: what it is among all that are here. */
  add(owner: number, entry: Entry, end: 'newest' | 'oldest' = 'newest'): void {
    let owned = this.#owned.get(owner);
    if (owned === undefined) this.#owned.set(owner, (owned = [entry]));
    else if (end === 'newest') owned.push(entry);
    else owned.unshift(entry);
    this.#newest.set(owner, placeOfEntry(owned.at(-1)!));
    this.#arrivals.add(end, owner, placeOfEntry(entry));
    this.#note(entry);
    if (owned.length > entriesPerOwnerMax) this.#dropOldestOf(owner);
  }

  replace(owner: number, old: Entry, entry: Entry): void {
    const owned = this.#owned.get(owner)!;
    owned[owned.indexOf(old)] = entry;
    this.#forget(old);
    this.#note(entry);
  }

  remove(owner: number, entry: Entry): void {
    const owned = this.#owned.get(owner) ?? [];
    const at = owned.indexOf(entry);
    if (at < 0) return;
    owned.splice(at, 1);
    const newest = owned.at(-1);
    this.#newest.set(owner, newest === undefined ? -1 : placeOfEntry(newest));
    if (newest === undefined) this.#owned.delete(owner);
    this.#forget(entry);
    while (this.#hasOldestGone()) this.#arrivals.dropOldest();
  }

  /** There must be one. */
  dropOldest(): void {
    this.#dropOldestOf(this.#arrivals.oldest!.owner);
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
    for (const owner of owners) if (dropped[owner]! > place) return true;
    return false;
  }

  #hasOldestGone(): boolean {
    const { oldest } = this.#arrivals;
    if (oldest === undefined) return false;
    const first = this.of(oldest.owner)[0];
    return first === undefined || placeOfEntry(first) > oldest.place;
  }

  #dropOldestOf(owner: number): void {
    const entry = this.of(owner)[0]!;
    const place = Math.max(this.#dropped.get(owner), placeOfEntry(entry));
    this.#dropped.set(owner, place);
    this.#newestDropped = Math.max(this.#newestDropped, place);
    this.remove(owner, entry);
  }

  #note(entry: Entry): void {
    if (entry.repost === null) this.#posts.set(entry.postId, entry);
    else this.#reposts.add(entry.postId, entry);
    this.#authors.hold(entry.row.author);
    this.#count += 1;
    this.#bytes += bytesOf(entry);
  }

  #forget(entry: Entry): void {
    if (entry.repost === null) this.#posts.delete(entry.postId);
    else this.#reposts.remove(entry.postId, entry);
    this.#authors.release(entry.row.author);
    this.#count -= 1;
    this.#bytes -= bytesOf(entry);
  }
}

function bytesOf({ row }: Entry): number {
  const pictures = row.media?.reduce((sum, { description = '' }) => sum + bytesPerPicture + 2 * description.length, 0) ?? 0;
  return bytesPerEntry + 2 * (row.text.length + (row.contentWarning?.length ?? 0)) + pictures;
}

/**
 * The newest `count` entries of some owners between two places, the newest first. Among a million people each look at an entry waits for the memory, so
 * owners stand in a heap by the place of their next entry, and only those who come to its top are looked at.
 */
export function newestOf(
  lists: EntryLists,
  owners: Int32Array,
  shows: (entry: Entry) => boolean,
  { below, end, count }: { readonly below: number; readonly end: number; readonly count: number },
): Entry[] {
  const found: Entry[] = [];
  heap.fill(owners, lists.newest);
  while (found.length < count && heap.place > end) {
    const owned = lists.of(heap.owner);
    const older = countBelow(owned, Math.min(heap.place, below));
    if (heap.place < below && shows(owned[older]!)) found.push(owned[older]!);
    heap.lower(older === 0 ? -1 : placeOfEntry(owned[older - 1]!));
  }
  return found;
}

/** How many of the entries, which stand in the order of the log, are older than `place`. Mostly all but a few, so it gallops from the end. */
function countBelow(entries: readonly Entry[], place: number): number {
  let [low, high] = [0, entries.length];
  for (let step = 1; low < high; step *= 2) {
    const at = Math.max(high - step, (low + high) >> 1);
    if (placeOfEntry(entries[at]!) < place) low = at + 1;
    else high = at;
  }
  return low;
}

/** A binary heap with the latest place on top. */
class OwnersByPlace {
  #owners = new Int32Array();
  #places = new Float64Array();
  #size = 0;

  get owner(): number {
    return this.#owners[0]!;
  }

  /** -1 when nobody has more. */
  get place(): number {
    return this.#size === 0 ? -1 : this.#places[0]!;
  }

  fill(owners: Int32Array, newest: Float64Array): void {
    const size = (this.#size = owners.length);
    if (size > this.#owners.length) [this.#owners, this.#places] = [new Int32Array(2 * size), new Float64Array(2 * size)];
    this.#owners.set(owners);
    const places = this.#places;
    for (let at = 0; at < size; at += 1) places[at] = owners[at]! < newest.length ? newest[owners[at]!]! : -1;
    for (let at = (size >> 1) - 1; at >= 0; at -= 1) this.#sink(at);
  }

  /** Gives the owner on top an earlier place. */
  lower(place: number): void {
    this.#places[0] = place;
    this.#sink(0);
  }

  #sink(from: number): void {
    const owners = this.#owners;
    const places = this.#places;
    const owner = owners[from]!;
    const place = places[from]!;
    let at = from;
    for (let child = 2 * at + 1; child < this.#size; child = 2 * at + 1) {
      if (child + 1 < this.#size && places[child + 1]! > places[child]!) child += 1;
      if (places[child]! <= place) break;
      owners[at] = owners[child]!;
      places[at] = places[child]!;
      at = child;
    }
    owners[at] = owner;
    places[at] = place;
  }
}

/** A merge never waits, so all share one. */
const heap = new OwnersByPlace();

import type { PostId } from '../../posts/ids.ts';
import type { Position } from '../../../events/position.ts';
import { placeOfEvent } from '../../../events/position.ts';
import type { PostEntry } from '../pushes/entries/post-entry.ts';
import { SetsByKey } from './sets-by-key.ts';

/** What an entry takes besides its text, with its place in all lists, as measured with 200,000. */
const bytesPerEntry = 900;

/** Entries that are kept of each user, while there is room. It gets less when there is not: then the older ones of those who write most go first. */
export const entriesPerOwnerMax = 1_000;

export function placeOf({ commit, index }: Position): number {
  return placeOfEvent(commit, index);
}

export function placeOfEntry({ position }: PostEntry): number {
  return placeOf(position);
}

/** The newest entries of everybody. Owners have numbers. */
export class EntryLists {
  /** The oldest first. */
  readonly #owned = new Map<number, PostEntry[]>();
  readonly #newest = new Places();
  readonly #dropped = new Places();
  /** Of all owners. */
  #newestDropped = -1;
  readonly #ofPost = new SetsByKey<PostId, PostEntry>();
  #perOwner = entriesPerOwnerMax;
  #lacksAll = false;
  #count = 0;
  #bytes = 0;

  get count(): number {
    return this.#count;
  }

  /** By the number of the owner: the place of the newest entry, or -1. Most owners are passed over by a look at it. */
  get newest(): Float64Array {
    return this.#newest.all;
  }

  /** The oldest first. */
  of(owner: number): readonly PostEntry[] {
    return this.#owned.get(owner) ?? [];
  }

  ofPost(post: PostId): ReadonlySet<PostEntry> {
    return this.#ofPost.get(post);
  }

  /** Those of one owner in the order of the log. */
  add(owner: number, entry: PostEntry): void {
    let owned = this.#owned.get(owner);
    if (owned === undefined) this.#owned.set(owner, (owned = []));
    owned.push(entry);
    this.#newest.set(owner, placeOfEntry(entry));
    this.#ofPost.add(entry.postId, entry);
    this.#count += 1;
    this.#bytes += bytesOf(entry);
    this.#dropFrom(owner, owned);
  }

  remove(owner: number, entry: PostEntry): void {
    const owned = this.#owned.get(owner) ?? [];
    const at = owned.indexOf(entry);
    if (at < 0) return;
    owned.splice(at, 1);
    const newest = owned.at(-1);
    this.#newest.set(owner, newest === undefined ? -1 : placeOfEntry(newest));
    if (newest === undefined) this.#owned.delete(owner);
    this.#forget(entry);
  }

  /** Keeps fewer entries of each owner until they take no more than `bytesMax`. */
  shrinkTo(bytesMax: number): void {
    while (this.#bytes > bytesMax && this.#perOwner > 0) {
      this.#perOwner = Math.floor(this.#perOwner * 0.75);
      for (const [owner, owned] of this.#owned) this.#dropFrom(owner, owned);
    }
  }

  /** There is no room for any entry. */
  lackAll(): void {
    this.#perOwner = 0;
    this.#lacksAll = true;
  }

  /** May one of the owners have had an entry after this place that is not here? */
  lacksAnyAfter(place: number, owners: Int32Array): boolean {
    if (this.#lacksAll) return true;
    if (place >= this.#newestDropped) return false;
    const dropped = this.#dropped.all;
    for (const owner of owners) if (dropped[owner]! > place) return true;
    return false;
  }

  #dropFrom(owner: number, owned: PostEntry[]): void {
    if (owned.length <= this.#perOwner) return;
    const dropped = owned.splice(0, owned.length - this.#perOwner);
    for (const entry of dropped) this.#forget(entry);
    const place = placeOfEntry(dropped.at(-1)!);
    this.#dropped.set(owner, place);
    this.#newestDropped = Math.max(this.#newestDropped, place);
    if (owned.length > 0) return;
    this.#newest.set(owner, -1);
    this.#owned.delete(owner);
  }

  #forget(entry: PostEntry): void {
    this.#ofPost.remove(entry.postId, entry);
    this.#count -= 1;
    this.#bytes -= bytesOf(entry);
  }
}

/** A place for each owner, -1 at first. */
class Places {
  all = new Float64Array();

  set(owner: number, place: number): void {
    if (owner >= this.all.length) {
      const larger = new Float64Array(Math.max(1_024, owner + 1, this.all.length * 2)).fill(-1);
      larger.set(this.all);
      this.all = larger;
    }
    this.all[owner] = place;
  }
}

function bytesOf({ row }: PostEntry): number {
  return bytesPerEntry + 2 * (row?.text.length ?? 0);
}

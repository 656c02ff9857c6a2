import type { DomainEvent } from '../../../../events/event-types.ts';
import type { Position } from '../../../../events/position.ts';
import type { UserId } from '../../../../events/ids.ts';
import { comparePositions, placeOfEvent } from '../../../../events/position.ts';
import type { PostRow, UserRow } from '../../../model/rows.ts';
import { rowAfterEdit } from '../../../content/edits/events.ts';
import type { PostEdited } from '../../../content/edits/events.ts';
import { Entry, changesOfProfile } from '../entry.ts';
import { Chains, Figures, none } from '../../../../platform/collections/large-collections.ts';
import type { PostId } from '../../../model/post-id.ts';
import { KeptEntries } from './entry-store.ts';
import { Relations } from './relations.ts';

// What a gateway keeps in memory: the newest entries of all (`EntryLists`), and how users stand to each other (`Relations`).

/** The one owner of all public posts. */
export const everybody = 0;

/** What all timelines are made of, as it was after one event of the log. */
export class TimelineIndex {
  readonly relations = new Relations();
  readonly #kept = new KeptEntries((user) => this.relations.numberOf(user));
  readonly #authors = this.#kept.authors;
  readonly entries = new EntryLists(this.#kept, (owner) => this.relations.isAwayByNumber(owner));
  /** The newest of all, without reposts. They are few, so their room is not counted. */
  readonly publicEntries = new EntryLists(this.#kept);
  /** History is not kept in memory, so PostgreSQL serves the ends of these users' profiles. */
  readonly authorsWithHistory = new Set<UserId>();
  readonly namespace: string;
  /** Of the tables that it was loaded from. It changes when other rows take their place. */
  readonly generation: string | undefined;
  /** Everything up to there is in it; null before the first event. */
  position: Position | null;
  /** Where something else than a new post or repost came last. */
  #changedAt: number;

  constructor(namespace: string, position: Position | null, generation: string | undefined) {
    this.namespace = namespace;
    this.position = position;
    this.generation = generation;
    this.#changedAt = position === null ? -1 : placeOf(position);
  }

  /** An estimate. */
  get bytes(): number {
    return this.relations.bytes + this.entries.bytes + this.#authors.bytes;
  }

  hasReached(position: Position): boolean {
    return this.position !== null && comparePositions(this.position, position) >= 0;
  }

  /** Have only new posts and reposts come after this position? */
  hasOnlyGrownSince(position: Position): boolean {
    return placeOf(position) >= this.#changedAt;
  }

  add(entry: Entry, end?: 'newest' | 'oldest'): void {
    this.entries.add(this.relations.numberOf(entry.ownerId), entry, end);
  }

  /** In the order of the log. */
  addPublic(entry: Entry): void {
    if (entry.repost === null && !entry.row.unlisted) this.publicEntries.add(everybody, entry);
  }

  /** Makes new entries, since each remembers what its text names. */
  edit(event: PostEdited, time: number): void {
    const edited = ({ row, repost }: Entry) => new Entry(rowAfterEdit(row, event, time), repost);
    this.entries.change(event.postId, edited);
    this.publicEntries.change(event.postId, edited);
  }

  /** Any other change than a new post or repost. */
  apply(event: DomainEvent, user: UserId, position: Position): void {
    this.#changedAt = placeOf(position);
    if (event.type === 'PostDeleted') {
      this.entries.removePost(event.postId);
      this.publicEntries.removePost(event.postId);
    } else if (event.type === 'RepostUndone') {
      this.entries.removeRepost(event.postId, this.relations.numberOf(user));
    } else if (event.type === 'ProfileChanged') {
      this.#authors.change(this.relations.numberOf(user), changesOfProfile(event));
    } else if (event.type === 'PostCreated' && event.history) {
      this.authorsWithHistory.add(user);
    } else this.relations.apply(event, user);
  }

  /** Undefined while no post of that user is here. The counts are old. */
  author(user: UserId): UserRow | undefined {
    return this.#authors.get(this.relations.numberOf(user));
  }

  /** The row, with the author that all posts of that person share. */
  withSharedAuthor(row: PostRow): PostRow {
    const known = this.author(row.author.id);
    return known === undefined || known === row.author ? row : { ...row, author: known };
  }

  /** The bytes that it may take, where entries have a bound of their own. */
  roomWithin(bytesMax: number, postsBytesMax = Infinity): number {
    return Math.min(bytesMax, this.relations.bytes + postsBytesMax);
  }

  /** Drops the oldest entries. Relations have to stay. */
  shrinkTo(bytesMax: number): void {
    while (this.entries.count > 0 && this.bytes > bytesMax) this.entries.dropOldest();
    this.#authors.sweep();
  }
}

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
  readonly #kept: KeptEntries;
  readonly #isInactive: (owner: number) => boolean;
  readonly #byOwner = new Chains();
  /** A post and its reposts, by a hash of its id. */
  readonly #byPost = new Chains();
  readonly #byAge = new Chains();
  // By record.
  readonly #places = new Figures(-1);
  readonly #owners = new Figures(none);
  readonly #hashes = new Figures(0);
  // By owner. Most owners are passed over by a look at the place of their newest entry.
  readonly #newest = new Figures(-1);
  readonly #dropped = new Figures(-1);
  readonly #counts = new Figures(0);
  /** Of all owners. */
  #newestDropped = -1;
  #newestUnread = -1;
  #count = 0;
  #bytes = 0;

  /** `isInactive`: none of this owner's entries shows. So pages neither pass them one by one, nor miss those that were dropped. */
  constructor(kept: KeptEntries, isInactive = (_owner: number) => false) {
    this.#kept = kept;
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
    for (const record of this.#recordsOf(id)) return this.#kept.get(record);
    return undefined;
  }

  /** `end`: what it is among all that are here. */
  add(owner: number, entry: Entry, end: 'newest' | 'oldest' = 'newest'): void {
    const record = this.#kept.add(entry, end === 'newest');
    const hash = hashOf(entry.postId);
    this.#places.set(record, placeOfEntry(entry));
    this.#owners.set(record, owner);
    this.#hashes.set(record, hash);
    this.#byOwner.add(owner, record, end);
    this.#byPost.add(hash, record, end);
    this.#byAge.add(0, record, end);
    this.#noteNewest(owner);
    this.#count += 1;
    this.#bytes += bytesPerEntry + this.#kept.bytesOf(record);
    if (this.#counts.add(owner, 1) > entriesPerOwnerMax) this.#drop(this.#byOwner.oldest(owner));
  }

  /** The post and its reposts. */
  change(id: PostId, changed: (entry: Entry) => Entry): void {
    for (const record of this.#recordsOf(id)) {
      this.#bytes -= this.#kept.bytesOf(record);
      this.#kept.replace(record, changed(this.#kept.get(record)));
      this.#bytes += this.#kept.bytesOf(record);
    }
  }

  /** With its reposts. */
  removePost(id: PostId): void {
    for (const record of Array.from(this.#recordsOf(id))) this.#remove(record);
  }

  removeRepost(id: PostId, owner: number): void {
    for (const record of Array.from(this.#recordsOf(id, owner))) if (this.#kept.get(record).repost !== null) this.#remove(record);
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
        const entry = this.#kept.get(record);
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
      if ((owner === undefined || this.#owners.get(record) === owner) && this.#kept.get(record).postId === id) yield record;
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
    this.#bytes -= bytesPerEntry + this.#kept.bytesOf(record);
    this.#kept.delete(record);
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

/** A binary heap with the latest place on top. */
class OwnersByPlace {
  #owners: Int32Array = new Int32Array();
  /** Where each stands in `#owners` and `#records`. */
  #order = new Int32Array();
  #places = new Float64Array();
  #records = new Int32Array();
  #size = 0;

  get owner(): number {
    return this.#owners[this.#order[0]!]!;
  }

  /** `none` while the owner stands at its newest. */
  get record(): number {
    return this.#records[this.#order[0]!]!;
  }

  /** -1 when nobody has more. */
  get place(): number {
    return this.#size === 0 ? -1 : this.#places[0]!;
  }

  fill(owners: Int32Array, newest: Float64Array): void {
    const size = (this.#size = owners.length);
    if (size > this.#order.length)
      [this.#order, this.#records, this.#places] = [new Int32Array(2 * size), new Int32Array(2 * size), new Float64Array(2 * size)];
    this.#owners = owners;
    this.#records.fill(none, 0, size);
    const order = this.#order;
    const places = this.#places;
    for (let at = 0; at < size; at += 1) {
      order[at] = at;
      places[at] = owners[at]! < newest.length ? newest[owners[at]!]! : -1;
    }
    for (let at = (size >> 1) - 1; at >= 0; at -= 1) this.#sink(at);
  }

  /** Takes the owner on top to an older entry. */
  lower(record: number, place: number): void {
    this.#records[this.#order[0]!] = record;
    this.#places[0] = place;
    this.#sink(0);
  }

  #sink(from: number): void {
    const order = this.#order;
    const places = this.#places;
    const which = order[from]!;
    const place = places[from]!;
    let at = from;
    for (let child = 2 * at + 1; child < this.#size; child = 2 * at + 1) {
      if (child + 1 < this.#size && places[child + 1]! > places[child]!) child += 1;
      if (places[child]! <= place) break;
      order[at] = order[child]!;
      places[at] = places[child]!;
      at = child;
    }
    order[at] = which;
    places[at] = place;
  }
}

/** A merge never waits, so all share one. */
const heap = new OwnersByPlace();

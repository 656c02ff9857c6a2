import type { DomainEvent } from '../../../events/event-types.ts';
import type { Position } from '../../../events/position.ts';
import type { PostId } from '../../posts/events.ts';
import type { UserId } from '../../../events/ids.ts';
import { comparePositions, placeOfEvent } from '../../../events/position.ts';
import type { PostRow, UserRow } from '../../rows.ts';
import { rowAfterEdit } from '../../edits/events.ts';
import type { PostEdited } from '../../edits/events.ts';
import { Entry, changesOfProfile } from '../entry.ts';
import { keyOfTag } from '../../followed-tags/events.ts';
import { NumberSet } from './number-set.ts';
import { UserNumbers, bytesPerId } from './user-numbers.ts';

// What a gateway keeps in memory: the newest entries of each user (`EntryLists`), and how users stand to each other (`Relations`).

/** The one owner of all public posts. */
export const everybody = 0;

/** What all timelines are made of, as it was after one event of the log. */
export class TimelineIndex {
  readonly relations = new Relations();
  readonly entries = new EntryLists();
  /** The newest of all, without reposts. They are few, and mostly the same objects, so their room is not counted. */
  readonly publicEntries = new EntryLists();
  readonly namespace: string;
  /** Of the tables that it was loaded from. It changes when other rows take their place. */
  readonly generation: string | undefined;
  /** Everything up to there is in it; null before the first event. */
  position: Position | null;
  /** One object for all posts of a person, so that a new name stands at all of them. */
  readonly #authors = new Map<UserId, UserRow>();
  /** Where something else than a new post or repost came last. */
  #changedAt: number;

  constructor(namespace: string, position: Position | null, generation: string | undefined) {
    this.namespace = namespace;
    this.position = position;
    this.generation = generation;
    this.#changedAt = position === null ? -1 : placeOf(position);
  }

  hasReached(position: Position): boolean {
    return this.position !== null && comparePositions(this.position, position) >= 0;
  }

  /** Have only new posts and reposts come after this position? */
  hasOnlyGrownSince(position: Position): boolean {
    return placeOf(position) >= this.#changedAt;
  }

  add(entry: Entry): void {
    this.entries.add(this.relations.numberOf(entry.ownerId), entry);
  }

  /** In the order of the log. */
  addPublic(entry: Entry): void {
    if (entry.repost === null && !entry.row.unlisted) this.publicEntries.add(everybody, entry);
  }

  /** Makes new entries, since each remembers what its text names. */
  edit(event: PostEdited, time: number): void {
    const edited = ({ row, repost }: Entry) => new Entry(rowAfterEdit(row, event, time), repost);
    for (const each of [...this.entries.ofPost(event.postId)])
      this.entries.replace(this.relations.numberOf(each.ownerId), each, edited(each));
    for (const each of [...this.publicEntries.ofPost(event.postId)]) this.publicEntries.replace(everybody, each, edited(each));
  }

  /** Any other change than a new post or repost. */
  apply(event: DomainEvent, user: UserId, position: Position): void {
    this.#changedAt = placeOf(position);
    if (event.type === 'PostDeleted') {
      for (const each of [...this.entries.ofPost(event.postId)]) this.#remove(each);
      for (const each of [...this.publicEntries.ofPost(event.postId)]) this.publicEntries.remove(everybody, each);
    } else if (event.type === 'RepostUndone') {
      for (const each of [...this.entries.ofPost(event.postId)]) if (each.repost?.by === user) this.#remove(each);
    } else if (event.type === 'ProfileChanged') {
      const author = this.#authors.get(user);
      if (author !== undefined) Object.assign(author, changesOfProfile(event));
    } else this.relations.apply(event, user);
  }

  /** Undefined before the first post of that user. The counts are old. */
  author(user: UserId): UserRow | undefined {
    return this.#authors.get(user);
  }

  /** The row, with the author that all posts of that person share. */
  withSharedAuthor(row: PostRow): PostRow {
    const known = this.#authors.get(row.author.id);
    if (known === row.author) return row;
    if (known !== undefined) return { ...row, author: known };
    this.#authors.set(row.author.id, row.author);
    return row;
  }

  /** Drops old entries. Relations have to stay. */
  shrinkTo(bytesMax: number): void {
    this.entries.shrinkTo(bytesMax - this.relations.bytes);
  }

  #remove(entry: Entry): void {
    this.entries.remove(this.relations.numberOf(entry.ownerId), entry);
  }
}

/** What an entry takes besides its text, with its place in all lists, as measured with 200,000. */
const bytesPerEntry = 900;
/** The same of a picture, besides its description. */
const bytesPerPicture = 320;

/** Entries that are kept of each user, while there is room. It gets less when there is not: then the older ones of those who write most go first. */
export const entriesPerOwnerMax = 1_000;

export function placeOf({ commit, index }: Position): number {
  return placeOfEvent(commit, index);
}

export function placeOfEntry({ position }: Entry): number {
  return placeOf(position);
}

/** The newest entries of everybody. Owners have numbers. */
export class EntryLists {
  /** The oldest first. */
  readonly #owned = new Map<number, Entry[]>();
  readonly #newest = new Places();
  readonly #dropped = new Places();
  /** Of all owners. */
  #newestDropped = -1;
  readonly #ofPost = new SetsByKey<PostId, Entry>();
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
  of(owner: number): readonly Entry[] {
    return this.#owned.get(owner) ?? [];
  }

  ofPost(post: PostId): ReadonlySet<Entry> {
    return this.#ofPost.get(post);
  }

  /** Those of one owner in the order of the log. */
  add(owner: number, entry: Entry): void {
    let owned = this.#owned.get(owner);
    if (owned === undefined) this.#owned.set(owner, (owned = []));
    owned.push(entry);
    this.#newest.set(owner, placeOfEntry(entry));
    this.#ofPost.add(entry.postId, entry);
    this.#count += 1;
    this.#bytes += bytesOf(entry);
    this.#dropFrom(owner, owned);
  }

  replace(owner: number, old: Entry, entry: Entry): void {
    const owned = this.#owned.get(owner)!;
    owned[owned.indexOf(old)] = entry;
    this.#ofPost.remove(old.postId, old);
    this.#ofPost.add(entry.postId, entry);
    this.#bytes += bytesOf(entry) - bytesOf(old);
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

  #dropFrom(owner: number, owned: Entry[]): void {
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

  #forget(entry: Entry): void {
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

function bytesOf({ row }: Entry): number {
  const pictures = row.media?.reduce((sum, { description = '' }) => sum + bytesPerPicture + 2 * description.length, 0) ?? 0;
  return bytesPerEntry + 2 * (row.text.length + (row.contentWarning?.length ?? 0)) + pictures;
}

const noNumbers = new Int32Array();

/** What they take, as measured with 10 million follows. */
const bytesPerUser = 400;
const bytesPerFollow = 6;

/** Whom many users follow stands in one buffer after a load. */
const numbersPerBuffer = 2 ** 16;

/** Who follows, blocks and mutes whom, and who is away, by the rules of their tables. */
class Relations {
  readonly #numbers = new UserNumbers();
  readonly #followees = new Map<number, NumberSet>();
  #room = new Int32Array();
  readonly blocked = new SetsByKey<UserId, UserId>();
  readonly blockedBy = new SetsByKey<UserId, UserId>();
  readonly muted = new SetsByKey<UserId, UserId>();
  readonly #mutedBy = new SetsByKey<UserId, UserId>();
  readonly tags = new SetsByKey<UserId, string>();
  readonly limited = new Set<UserId>();
  /** Suspended or deleted. */
  readonly #away = new Set<UserId>();
  readonly #deleted = new Set<UserId>();
  #follows = 0;

  get bytes(): number {
    return this.#numbers.size * bytesPerUser + this.#follows * bytesPerFollow;
  }

  get size(): { readonly users: number; readonly follows: number } {
    return { users: this.#numbers.size, follows: this.#follows };
  }

  numberOf(user: UserId): number {
    return this.#numbers.of(user);
  }

  /** Their numbers. */
  followees(user: UserId): Int32Array {
    return this.#followeesOf(user)?.values() ?? noNumbers;
  }

  follows(user: UserId, other: UserId): boolean {
    return !this.#deleted.has(other) && (this.#followeesOf(user)?.has(this.numberOf(other)) ?? false);
  }

  /** How a user stands to all others. */
  standingOf(user: UserId) {
    return {
      followees: Array.from(this.followees(user), (number) => this.#numbers.idOf(number)).filter((id) => !this.#deleted.has(id)),
      blocked: [...this.blocked.get(user)],
      blockedBy: [...this.blockedBy.get(user)],
      muted: [...this.muted.get(user)],
      ...(this.tags.get(user).size > 0 && { tags: [...this.tags.get(user)] }),
    };
  }

  isAway(user: UserId): boolean {
    return this.#away.size > 0 && this.#away.has(user);
  }

  apply(event: DomainEvent, user: UserId): void {
    if (event.type === 'UserFollowed') this.#follow(user, event.followeeId);
    else if (event.type === 'UserUnfollowed') this.#unfollow(user, event.followeeId);
    else if (event.type === 'UserBlocked') this.#block(user, event.blockedId);
    else if (event.type === 'UserUnblocked') this.#unblock(user, event.blockedId);
    else if (event.type === 'UserMuted' && !this.#deleted.has(event.mutedId)) this.addMute(user, event.mutedId);
    else if (event.type === 'UserUnmuted') this.#unmute(user, event.mutedId);
    else if (event.type === 'TagFollowed') this.tags.add(user, keyOfTag(event.tag));
    else if (event.type === 'TagUnfollowed') this.tags.remove(user, keyOfTag(event.tag));
    else if (event.type === 'AccountSuspended') this.addAbsence(user, 'suspended');
    else if (event.type === 'AccountRestored') this.#away.delete(user);
    else if (event.type === 'AccountLimited') this.limited.add(user);
    else if (event.type === 'AccountUnlimited') this.limited.delete(user);
    else if (event.type === 'AccountDeleted') this.#leave(user);
  }

  // What the tables hold is taken over as it is.

  /** All whom somebody follows. `ids`: 16 bytes each. */
  addFollowees(follower: UserId, ids: Buffer): void {
    const followees = this.#takeRoom(ids.length / bytesPerId);
    for (let at = 0; at < followees.length; at += 1) {
      followees[at] = this.#numbers.ofBytes(ids, at * bytesPerId);
    }
    this.#followees.set(this.numberOf(follower), new NumberSet(followees));
    this.#follows += followees.length;
  }

  addBlock(blocker: UserId, blocked: UserId): void {
    this.blocked.add(blocker, blocked);
    this.blockedBy.add(blocked, blocker);
  }

  addMute(muter: UserId, muted: UserId): void {
    this.muted.add(muter, muted);
    this.#mutedBy.add(muted, muter);
  }

  addAbsence(user: UserId, state: 'suspended' | 'leaving' | 'gone'): void {
    this.#away.add(user);
    if (state !== 'suspended') this.#deleted.add(user);
  }

  /** Buffers of their own would take 200 bytes for each user. */
  #takeRoom(count: number): Int32Array {
    if (count > this.#room.length) this.#room = new Int32Array(Math.max(count, numbersPerBuffer));
    const taken = this.#room.subarray(0, count);
    this.#room = this.#room.subarray(count);
    return taken;
  }

  #followeesOf(user: UserId): NumberSet | undefined {
    return this.#followees.get(this.numberOf(user));
  }

  #follow(user: UserId, other: UserId): void {
    const isBarred = this.#deleted.has(other) || this.blocked.get(user).has(other) || this.blockedBy.get(user).has(other);
    if (isBarred || this.follows(user, other)) return;
    const [follower, followee] = [this.numberOf(user), this.numberOf(other)];
    let followees = this.#followees.get(follower);
    if (followees === undefined) this.#followees.set(follower, (followees = new NumberSet()));
    followees.append(followee);
    this.#follows += 1;
  }

  #unfollow(user: UserId, other: UserId): void {
    const followee = this.numberOf(other);
    if (!this.#followeesOf(user)?.delete(followee)) return;
    this.#follows -= 1;
  }

  #block(user: UserId, other: UserId): void {
    if (this.#deleted.has(other)) return;
    this.addBlock(user, other);
    this.#unfollow(user, other);
    this.#unfollow(other, user);
  }

  #unblock(user: UserId, other: UserId): void {
    this.blocked.remove(user, other);
    this.blockedBy.remove(other, user);
  }

  #unmute(user: UserId, other: UserId): void {
    this.muted.remove(user, other);
    this.#mutedBy.remove(other, user);
  }

  /** A deleted account neither blocks nor is blocked. */
  #leave(user: UserId): void {
    this.addAbsence(user, 'gone');
    for (const other of [...this.blocked.get(user)]) this.#unblock(user, other);
    for (const other of [...this.blockedBy.get(user)]) this.#unblock(other, user);
    for (const other of [...this.#mutedBy.get(user)]) this.#unmute(other, user);
  }
}

const nothing: ReadonlySet<never> = new Set();

/** Sets by key. An empty one leaves nothing behind. */
export class SetsByKey<Key, Value> {
  readonly #sets = new Map<Key, Set<Value>>();

  get(key: Key): ReadonlySet<Value> {
    return this.#sets.get(key) ?? nothing;
  }

  add(key: Key, value: Value): void {
    const set = this.#sets.get(key);
    if (set) set.add(value);
    else this.#sets.set(key, new Set([value]));
  }

  remove(key: Key, value: Value): void {
    const set = this.#sets.get(key);
    set?.delete(value);
    if (set?.size === 0) this.#sets.delete(key);
  }
}

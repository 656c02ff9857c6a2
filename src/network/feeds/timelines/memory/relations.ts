import type { DomainEvent } from '../../../../events/event-types.ts';
import type { UserId } from '../../../../events/ids.ts';
import { Figures, LargeSet, SetsByKey } from '../../../../platform/collections/large-collections.ts';
import { keyOfTag } from '../../../graph/followed-tags/events.ts';

/** The id and eight figures, in arrays that have just grown. */
const bytesPerUser = 130;

/** Who follows, blocks and mutes whom, and who is away, by the rules of their tables. */
export class Relations {
  readonly #numbers = new UserNumbers();
  readonly #followees = new NumberSets();
  readonly blocked = new SetsByKey<UserId, UserId>();
  readonly blockedBy = new SetsByKey<UserId, UserId>();
  readonly muted = new SetsByKey<UserId, UserId>();
  readonly #mutedBy = new SetsByKey<UserId, UserId>();
  readonly tags = new SetsByKey<UserId, string>();
  readonly limited = new LargeSet<UserId>();
  /** Suspended or deleted. */
  readonly #away = new LargeSet<UserId>();
  readonly #deleted = new LargeSet<UserId>();

  get bytes(): number {
    return this.#numbers.size * bytesPerUser + this.#followees.bytes;
  }

  get size(): { readonly users: number; readonly follows: number } {
    return { users: this.#numbers.size, follows: this.#followees.count };
  }

  numberOf(user: UserId): number {
    return this.#numbers.of(user);
  }

  /** Their numbers. */
  followees(user: UserId): Int32Array {
    return this.#followees.of(this.numberOf(user));
  }

  follows(user: UserId, other: UserId): boolean {
    return !this.#deleted.has(other) && this.followees(user).includes(this.numberOf(other));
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

  isInactive(user: UserId): boolean {
    return this.#away.size > 0 && this.#away.has(user);
  }

  isAwayByNumber(user: number): boolean {
    return this.#away.size > 0 && this.#away.has(this.#numbers.idOf(user));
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
    const followees = this.#followees.create(this.numberOf(follower), ids.length / bytesPerId);
    for (let at = 0; at < followees.length; at += 1) {
      followees[at] = this.#numbers.ofBytes(ids, at * bytesPerId);
    }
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

  #follow(user: UserId, other: UserId): void {
    const isBarred = this.#deleted.has(other) || this.blocked.get(user).has(other) || this.blockedBy.get(user).has(other);
    if (isBarred || this.follows(user, other)) return;
    this.#followees.append(this.numberOf(user), this.numberOf(other));
  }

  #unfollow(user: UserId, other: UserId): void {
    this.#followees.delete(this.numberOf(user), this.numberOf(other));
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

const noNumbers = new Int32Array();
const numbersPerBuffer = 2 ** 16;

/**
 * A set of whole numbers for each user, in shared buffers outside the heap: an object for each would take 300 bytes, and time of the garbage collector.
 * Made for sets of thousands, which are looked through. One that outgrows its block moves to the next power of two, and leaves the block to another.
 */
export class NumberSets {
  readonly #buffers: Int32Array[] = [];
  /** The number of the buffer times `numbersPerBuffer`, and where the block begins in it. */
  readonly #addresses = new Figures(0);
  readonly #sizes = new Figures(0);
  readonly #capacities = new Figures(0);
  /** Addresses of blocks, by the power of two that fits in. */
  readonly #free: number[][] = [];
  #usedOfLast = numbersPerBuffer;
  #taken = 0;
  #count = 0;

  /** Of all sets. */
  get count(): number {
    return this.#count;
  }

  get bytes(): number {
    return this.#taken * Int32Array.BYTES_PER_ELEMENT;
  }

  /** In any order. Do not keep it: it shows the set as it is now. */
  of(user: number): Int32Array {
    const size = this.#sizes.get(user);
    if (size === 0) return noNumbers;
    const address = this.#addresses.get(user);
    const begin = address % numbersPerBuffer;
    return this.#buffers[Math.floor(address / numbersPerBuffer)]!.subarray(begin, begin + size);
  }

  /** The set of a user who has had noNumbers, for the caller to fill. */
  create(user: number, size: number): Int32Array {
    this.#addresses.set(user, this.#take(size));
    this.#capacities.set(user, size);
    this.#resize(user, size);
    return this.of(user);
  }

  /** Adds what is certainly not there. */
  append(user: number, item: number): void {
    const size = this.#sizes.get(user);
    if (size === this.#capacities.get(user)) this.#move(user);
    this.#resize(user, size + 1);
    this.of(user)[size] = item;
  }

  delete(user: number, item: number): void {
    const items = this.of(user);
    const at = items.indexOf(item);
    if (at < 0) return;
    items[at] = items.at(-1)!;
    this.#resize(user, items.length - 1);
  }

  #resize(user: number, size: number): void {
    this.#count += size - this.#sizes.get(user);
    this.#sizes.set(user, size);
  }

  #move(user: number): void {
    const items = this.of(user);
    const power = 32 - Math.clz32(items.length);
    if (power > 0) (this.#free[power - 1] ??= []).push(this.#addresses.get(user));
    this.#addresses.set(user, this.#free[power]?.pop() ?? this.#take(2 ** power));
    this.#capacities.set(user, 2 ** power);
    this.of(user).set(items);
  }

  #take(capacity: number): number {
    if (this.#usedOfLast + capacity > numbersPerBuffer) {
      this.#buffers.push(new Int32Array(Math.max(capacity, numbersPerBuffer)));
      this.#usedOfLast = 0;
    }
    const address = (this.#buffers.length - 1) * numbersPerBuffer + this.#usedOfLast;
    this.#usedOfLast += capacity;
    this.#taken += capacity;
    return address;
  }
}

const bytesPerId = 16;
const wordsPerId = 4;
const none = -1;
const hyphen = 45;
const letterA = 97;

/** Numbers for users, from 0 on. A `Map` of texts takes three times as long to fill with millions of follows, and more room. */
export class UserNumbers {
  /** Each as four whole numbers, in the order of their numbers. */
  #ids = new Uint32Array(wordsPerId * 512);
  /** The number of a user stands in the slot that the id names, or in the next free one. Half of the slots at most are taken. */
  #slots = new Int32Array(1_024).fill(none);
  #size = 0;
  readonly #wanted = new Uint32Array(wordsPerId);

  get size(): number {
    return this.#size;
  }

  of(id: UserId): number {
    const wanted = this.#wanted;
    let digits = 0;
    for (let at = 0; at < id.length; at += 1) {
      const code = id.charCodeAt(at);
      if (code === hyphen) continue;
      // The lower half of a digit is its value, and that of `a` is 1.
      wanted[digits >> 3] = (wanted[digits >> 3]! << 4) | (code < letterA ? code & 15 : (code & 15) + 9);
      digits += 1;
    }
    return this.#find();
  }

  /** `bytes`: 16 of them from `at` on are an id. */
  ofBytes(bytes: Buffer, at: number): number {
    for (let word = 0; word < wordsPerId; word += 1) this.#wanted[word] = bytes.readUInt32BE(at + 4 * word);
    return this.#find();
  }

  idOf(number: number): UserId {
    const at = wordsPerId * number;
    const [first, second, third, fourth] = [this.#hex(at), this.#hex(at + 1), this.#hex(at + 2), this.#hex(at + 3)];
    return `${first}-${second.slice(0, 4)}-${second.slice(4)}-${third.slice(0, 4)}-${third.slice(4)}${fourth}` as UserId;
  }

  #hex(at: number): string {
    return this.#ids[at]!.toString(16).padStart(8, '0');
  }

  #find(): number {
    const wanted = this.#wanted;
    const ids = this.#ids;
    const mask = this.#slots.length - 1;
    let slot = wanted[0]! & mask;
    for (let number = this.#slots[slot]!; number !== none; number = this.#slots[(slot = (slot + 1) & mask)]!) {
      const at = wordsPerId * number;
      if (ids[at] === wanted[0] && ids[at + 1] === wanted[1] && ids[at + 2] === wanted[2] && ids[at + 3] === wanted[3]) return number;
    }
    return this.#add(slot);
  }

  #add(slot: number): number {
    const number = this.#size++;
    this.#ids.set(this.#wanted, wordsPerId * number);
    this.#slots[slot] = number;
    if (this.#size * 2 === this.#slots.length) this.#grow();
    return number;
  }

  #grow(): void {
    const ids = new Uint32Array(this.#ids.length * 2);
    ids.set(this.#ids);
    this.#ids = ids;
    const slots = new Int32Array(this.#slots.length * 2).fill(none);
    const mask = slots.length - 1;
    for (let number = 0; number < this.#size; number += 1) {
      let slot = ids[wordsPerId * number]! & mask;
      while (slots[slot] !== none) slot = (slot + 1) & mask;
      slots[slot] = number;
    }
    this.#slots = slots;
  }
}

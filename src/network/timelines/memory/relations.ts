import type { DomainEvent } from '../../../events/event-types.ts';
import type { UserId } from '../../../events/ids.ts';
import type { MostFollowed } from '../../search/most-followed.ts';
import { SetsByKey } from './sets-by-key.ts';
import { FollowerCounts } from './follower-counts.ts';
import { NumberSet } from './number-set.ts';
import { UserNumbers, bytesPerId } from './user-numbers.ts';

const noNumbers = new Int32Array();

/** What they take, as measured with 10 million follows. */
const bytesPerUser = 400;
const bytesPerFollow = 6;

/** Whom many users follow stands in one buffer after a load. */
const numbersPerBuffer = 2 ** 16;

/** Who follows, blocks and mutes whom, and who is away, by the rules of the tables in `projections/network`. */
export class Relations {
  readonly #numbers = new UserNumbers();
  readonly #followers = new FollowerCounts((number) => this.#numbers.idOf(number));
  readonly #followees = new Map<number, NumberSet>();
  #room = new Int32Array();
  readonly #blocked = new SetsByKey<UserId, UserId>();
  readonly #blockedBy = new SetsByKey<UserId, UserId>();
  readonly #muted = new SetsByKey<UserId, UserId>();
  readonly #mutedBy = new SetsByKey<UserId, UserId>();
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

  mostFollowed(count: number): MostFollowed | undefined {
    return this.#followers.mostFollowed(count);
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
      blocked: [...this.blocked(user)],
      blockedBy: [...this.blockedBy(user)],
      muted: [...this.muted(user)],
    };
  }

  blocked(user: UserId): ReadonlySet<UserId> {
    return this.#blocked.get(user);
  }

  blockedBy(user: UserId): ReadonlySet<UserId> {
    return this.#blockedBy.get(user);
  }

  muted(user: UserId): ReadonlySet<UserId> {
    return this.#muted.get(user);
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
    else if (event.type === 'AccountSuspended') this.addAbsence(user, 'suspended');
    else if (event.type === 'AccountRestored') this.#away.delete(user);
    else if (event.type === 'AccountDeleted') this.#leave(user);
  }

  // What the tables hold is taken over as it is.

  /** All whom somebody follows. `ids`: 16 bytes each. */
  addFollowees(follower: UserId, ids: Buffer): void {
    const followees = this.#takeRoom(ids.length / bytesPerId);
    for (let at = 0; at < followees.length; at += 1) {
      const followee = this.#numbers.ofBytes(ids, at * bytesPerId);
      followees[at] = followee;
      this.#followers.add(followee);
    }
    this.#followees.set(this.numberOf(follower), new NumberSet(followees));
    this.#follows += followees.length;
  }

  addBlock(blocker: UserId, blocked: UserId): void {
    this.#blocked.add(blocker, blocked);
    this.#blockedBy.add(blocked, blocker);
  }

  addMute(muter: UserId, muted: UserId): void {
    this.#muted.add(muter, muted);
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
    const isBarred = this.#deleted.has(other) || this.blocked(user).has(other) || this.blockedBy(user).has(other);
    if (isBarred || this.follows(user, other)) return;
    const [follower, followee] = [this.numberOf(user), this.numberOf(other)];
    let followees = this.#followees.get(follower);
    if (followees === undefined) this.#followees.set(follower, (followees = new NumberSet()));
    followees.append(followee);
    this.#followers.add(followee);
    this.#follows += 1;
  }

  #unfollow(user: UserId, other: UserId): void {
    const followee = this.numberOf(other);
    if (!this.#followeesOf(user)?.delete(followee)) return;
    this.#followers.remove(followee);
    this.#follows -= 1;
  }

  #block(user: UserId, other: UserId): void {
    if (this.#deleted.has(other)) return;
    this.addBlock(user, other);
    this.#unfollow(user, other);
    this.#unfollow(other, user);
  }

  #unblock(user: UserId, other: UserId): void {
    this.#blocked.remove(user, other);
    this.#blockedBy.remove(other, user);
  }

  #unmute(user: UserId, other: UserId): void {
    this.#muted.remove(user, other);
    this.#mutedBy.remove(other, user);
  }

  /** A deleted account neither blocks nor is blocked. */
  #leave(user: UserId): void {
    this.addAbsence(user, 'gone');
    for (const other of [...this.blocked(user)]) this.#unblock(user, other);
    for (const other of [...this.blockedBy(user)]) this.#unblock(other, user);
    for (const other of [...this.#mutedBy.get(user)]) this.#unmute(other, user);
  }
}

import type { DomainEvent } from '../../../../events/event-types.ts';
import type { UserId } from '../../../../events/ids.ts';
import { LargeSet, SetsByKey } from '../../../../platform/collections/large-collections.ts';
import type { PostCreated } from '../../../content/posts/events.ts';
import { toTagKey } from '../../../graph/followed-tags/events.ts';
import { NumberSets } from './number-sets.ts';
import { bytesPerId, UserNumbers } from './user-numbers.ts';
import { anonymousViewer, type AccountState, type Viewer } from '../../../visibility/accounts-policy.ts';
import type { FollowOption, FollowOptionChosen } from '../../../graph/follow-options/events.ts';

/** The memory for a user's id and eight array slots, measured just after the arrays grew. */
const bytesPerUser = 130;

/** An in-memory copy of follows, blocks, mutes and account statuses. It applies events by the same rules as their tables. */
export class Relations {
  readonly #numbers = new UserNumbers();
  readonly #followees = new NumberSets();
  readonly blocked = new SetsByKey<UserId, UserId>();
  readonly blockedBy = new SetsByKey<UserId, UserId>();
  readonly muted = new SetsByKey<UserId, UserId>();
  readonly #mutedBy = new SetsByKey<UserId, UserId>();
  readonly blockedDomains = new SetsByKey<UserId, string>();
  readonly tags = new SetsByKey<UserId, string>();
  readonly hiddenRepostersAndChannels = new SetsByKey<UserId, UserId>();
  readonly managedChannels = new SetsByKey<UserId, UserId>();
  /** The users about whose posts a follower has asked to be notified. It only saves queries, so nobody is ever removed. */
  readonly notifyingAuthors = new LargeSet<UserId>();
  /** The users and channels that are or have been private. It only saves queries, so nobody is ever removed. */
  readonly everPrivate = new LargeSet<UserId>();
  readonly limited = new LargeSet<UserId>();
  /** Suspended or deleted. */
  readonly #inactive = new LargeSet<UserId>();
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

  idOf(user: number): UserId {
    return this.#numbers.idOf(user);
  }

  /** Returns user numbers, not ids. */
  followees(user: UserId): Int32Array {
    return this.#followees.of(this.numberOf(user));
  }

  /** Returns user numbers, not ids. */
  joinedChannels(user: UserId): Int32Array {
    return this.followees(user).filter((number) => this.#numbers.isChannel(number));
  }

  follows(user: UserId, other: UserId): boolean {
    return !this.#deleted.has(other) && this.#followees.has(this.numberOf(user), this.numberOf(other));
  }

  /** Whether a follow that needs no approval would take effect. */
  canStartToFollow(user: UserId, other: UserId): boolean {
    const isForbidden = this.#deleted.has(other) || this.blocked.get(user).has(other) || this.blockedBy.get(user).has(other);
    return !isForbidden && !this.follows(user, other);
  }

  /** False if no follower has asked to be notified about the post. The index does not know which channels notify by default. */
  mayHaveFollowersToNotify(post: PostCreated, author: UserId): boolean {
    return post.details?.channel !== undefined || this.notifyingAuthors.has(author);
  }

  relationsOf(user: UserId) {
    return {
      followees: Array.from(this.followees(user), (number) => this.#numbers.idOf(number)).filter((id) => !this.#deleted.has(id)),
      blocked: [...this.blocked.get(user)],
      blockedBy: [...this.blockedBy.get(user)],
      muted: [...this.muted.get(user)],
      ...(this.hiddenRepostersAndChannels.get(user).size > 0 && {
        hiddenRepostersAndChannels: [...this.hiddenRepostersAndChannels.get(user)],
      }),
      ...(this.blockedDomains.get(user).size > 0 && { blockedDomains: [...this.blockedDomains.get(user)] }),
      ...(this.tags.get(user).size > 0 && { tags: [...this.tags.get(user)] }),
    };
  }

  /** Valid until the next event is applied. */
  viewer(viewerId: UserId | null): Viewer {
    const inactive = this.#inactive;
    if (viewerId === null) return { ...anonymousViewer, inactive };
    return {
      viewerId,
      followees: { has: (other) => this.follows(viewerId, other) },
      blocked: this.blocked.get(viewerId),
      blockedBy: this.blockedBy.get(viewerId),
      muted: this.muted.get(viewerId),
      blockedDomains: this.blockedDomains.get(viewerId),
      managedChannels: this.managedChannels.get(viewerId),
      inactive,
    };
  }

  stateOf(user: UserId): AccountState {
    if (this.isInactive(user)) return 'inactive';
    return this.limited.size > 0 && this.limited.has(user) ? 'limited' : 'active';
  }

  isInactive(user: UserId): boolean {
    return this.#inactive.size > 0 && this.#inactive.has(user);
  }

  isInactiveByNumber(user: number): boolean {
    return this.#inactive.size > 0 && this.#inactive.has(this.#numbers.idOf(user));
  }

  apply(event: DomainEvent, user: UserId): void {
    if (event.type === 'UserFollowed') this.#follow(user, event.followeeId);
    else if (event.type === 'UserUnfollowed') this.#unfollow(user, event.followeeId);
    else if (event.type === 'FollowOptionChosen') this.#chooseOption(user, event);
    else if (event.type === 'UserBlocked') this.#block(user, event.blockedId);
    else if (event.type === 'UserUnblocked') this.#unblock(user, event.blockedId);
    else if (event.type === 'UserMuted' && !this.#deleted.has(event.mutedId)) this.addMute(user, event.mutedId);
    else if (event.type === 'UserUnmuted') this.#unmute(user, event.mutedId);
    else if (event.type === 'DomainBlocked') this.blockedDomains.add(user, event.domain);
    else if (event.type === 'DomainUnblocked') this.blockedDomains.remove(user, event.domain);
    else if (event.type === 'TagFollowed') this.tags.add(user, toTagKey(event.tag));
    else if (event.type === 'TagUnfollowed') this.tags.remove(user, toTagKey(event.tag));
    else if (event.type === 'ChannelManagerAdded') this.managedChannels.add(event.userId, user);
    else if (event.type === 'ChannelManagerRemoved') this.managedChannels.remove(event.userId, user);
    else if (event.type === 'AccountLocked') this.everPrivate.add(user);
    else if (event.type === 'AccountSuspended') this.addInactive(user, 'suspended');
    else if (event.type === 'AccountRestored') this.#inactive.delete(user);
    else if (event.type === 'AccountLimited') this.limited.add(user);
    else if (event.type === 'AccountUnlimited') this.limited.delete(user);
    else if (event.type === 'AccountDeleted') this.#deleteAccount(user);
  }

  // The `add…` methods load rows from the tables, and so apply no rules.

  /** `ids` contains all of the user's followees, as 16-byte UUIDs. */
  addFollowees(follower: UserId, ids: Buffer): void {
    const followees = this.#followees.create(this.numberOf(follower), ids.length / bytesPerId);
    for (let at = 0; at < followees.length; at += 1) {
      followees[at] = this.#numbers.ofBytes(ids, at * bytesPerId);
    }
  }

  addFollowOption(follower: UserId, followee: UserId, option: FollowOption): void {
    if (option === 'notify') this.notifyingAuthors.add(followee);
    else this.hiddenRepostersAndChannels.add(follower, followee);
  }

  addBlock(blocker: UserId, blocked: UserId): void {
    this.blocked.add(blocker, blocked);
    this.blockedBy.add(blocked, blocker);
  }

  addMute(muter: UserId, muted: UserId): void {
    this.muted.add(muter, muted);
    this.#mutedBy.add(muted, muter);
  }

  addInactive(user: UserId, state: 'suspended' | 'leaving' | 'gone'): void {
    this.#inactive.add(user);
    if (state !== 'suspended') this.#deleted.add(user);
  }

  #follow(user: UserId, other: UserId): void {
    if (this.canStartToFollow(user, other)) this.#followees.append(this.numberOf(user), this.numberOf(other));
  }

  #chooseOption(user: UserId, { followeeId, option, on }: FollowOptionChosen): void {
    if (on) this.addFollowOption(user, followeeId, option);
    else if (option === 'hideReposts') this.hiddenRepostersAndChannels.remove(user, followeeId);
  }

  #unfollow(user: UserId, other: UserId): void {
    this.hiddenRepostersAndChannels.remove(user, other);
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
  #deleteAccount(user: UserId): void {
    this.addInactive(user, 'gone');
    for (const other of [...this.blocked.get(user)]) this.#unblock(user, other);
    for (const other of [...this.blockedBy.get(user)]) this.#unblock(other, user);
    for (const other of [...this.#mutedBy.get(user)]) this.#unmute(other, user);
  }
}

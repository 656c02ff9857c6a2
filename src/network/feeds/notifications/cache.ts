import type { DomainEvent } from '../../../events/event-types.ts';
import type { UserId } from '../../../events/ids.ts';
import { comparePositions, type Position } from '../../../events/position.ts';
import { SecondChanceCache } from '../../../platform/collections/second-chance-cache.ts';
import { scaledCacheSize } from '../../../platform/machine-memory.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import type { AccountDeletions } from '../timelines/hydration/deletions.ts';
import type { Relations } from '../timelines/memory/relations.ts';
import { usersConcernedBy } from './concerned.ts';
import type { Validity } from './queries.ts';
import { findRecipients, needsReadModel, type Cause } from './recipients.ts';

// Remembers what the SQL returned for a user, until something happens that may concern them. It knows no rule about who is notified.
//
// | Change                                             | How the cache learns of it                                      |
// | -------------------------------------------------- | --------------------------------------------------------------- |
// | An event, including the end of a mute or of a post | `usersConcernedBy`                                              |
// | A new post for `notify`, or in a followed thread   | `findRecipients`, once a user who has either asks again         |
// | A read marker                                      | `MarkerChanges`                                                 |
// | A filter expires                                   | Nothing is kept for a user who has such a filter.               |
// | A batch of an account deletion                     | Nothing is kept while a deletion is running.                    |

/** About 25,000 notifications. */
const bytesMax = 8 * 1024 ** 2;
const bytesPerResult = 700;
const bytesPerRow = 300;

/** A client needs a few lists and counts. One that polls with changing cursors would add results without end. */
const resultsPerUserMax = 8;

/** Beyond these, the cache drops every user who follows posts, instead of finding out which ones to drop. */
const uncheckedPostsMax = 500;
const recipientsMax = 2_000;

export interface CacheableResult extends Validity {
  readonly rows?: readonly object[];
}

interface UserResults {
  /** It includes the results that are still being read. Those are lost with the rest if the user is invalidated meanwhile. */
  readonly byKey: Map<string, Promise<CacheableResult>>;
  readonly postsRound: number;
  /** True until the first result tells. */
  followsPosts: boolean;
  bytes: number;
}

interface Ports {
  readonly database: Queryable;
  readonly namespace: string;
  readonly relations: Pick<Relations, 'mayHaveFollowersToNotify'>;
  readonly deletions: Pick<AccountDeletions, 'isRunning'>;
}

/** The part of the hydration cache that holds first pages of notifications and unread counts. */
export class NotificationCache {
  readonly #ports: Ports;
  readonly #users = new SecondChanceCache<UserId, UserResults>(scaledCacheSize(bytesMax));
  /** New posts whose recipients have yet to be looked up. */
  readonly #uncheckedPosts: Cause[] = [];
  #checking = Promise.resolve();
  /** The results of a user who follows posts are valid only in the round in which they were read. */
  #postsRound = 0;
  #applied: Position | undefined;

  constructor(ports: Ports) {
    this.#ports = ports;
  }

  /** The result reflects every event that was applied before the call. `key` must cover all that `read` depends on, besides the user. */
  async get<Result extends CacheableResult>(user: UserId, key: string, read: () => Promise<Result>): Promise<Result> {
    if (this.#users.get(user)?.followsPosts) await this.#checkPosts();
    if (this.#ports.deletions.isRunning) return read();
    const results = this.#resultsOf(user);
    return (results.byKey.get(key) as Promise<Result> | undefined) ?? this.#read(user, results, key, read);
  }

  /** Call it after the read model has applied the event. */
  apply(event: DomainEvent, user: UserId, position: Position, time: number): void {
    this.#applied = position;
    const concerned = usersConcernedBy(event, user, this.#ports.namespace);
    if (concerned === 'everyone') return this.invalidate();
    for (const each of concerned) this.invalidate(each);
    if (event.type !== 'PostCreated') return;
    const hasFollowersToNotify = this.#ports.relations.mayHaveFollowersToNotify(event, user);
    const cause = { event, user, position, time, hasFollowersToNotify, groupThreads: true };
    if (!needsReadModel(cause) || this.#uncheckedPosts.push(cause) <= uncheckedPostsMax) return;
    this.#uncheckedPosts.length = 0;
    this.#postsRound += 1;
  }

  /** Without a user, it drops everything. */
  invalidate(user?: UserId): void {
    if (user !== undefined) return this.#users.delete(user);
    this.#users.clear();
    this.#uncheckedPosts.length = 0;
  }

  #resultsOf(user: UserId): UserResults {
    const known = this.#users.get(user);
    if (known && (!known.followsPosts || known.postsRound === this.#postsRound)) return known;
    return this.#reset(user);
  }

  #reset(user: UserId): UserResults {
    const results: UserResults = { byKey: new Map(), postsRound: this.#postsRound, followsPosts: true, bytes: bytesPerResult };
    this.#users.set(user, results, results.bytes);
    return results;
  }

  #read<Result extends CacheableResult>(user: UserId, known: UserResults, key: string, read: () => Promise<Result>): Promise<Result> {
    const results = known.byKey.size < resultsPerUserMax ? known : this.#reset(user);
    const applied = this.#applied;
    const reading = read();
    const forget = () => void results.byKey.delete(key);
    results.byKey.set(key, reading);
    reading.then(({ position, followsPosts, expires, rows }) => {
      // A database that has lost its latest rows regains them without any further event.
      const isBehind = position === null || (applied !== undefined && comparePositions(position, applied) < 0);
      if (isBehind || expires) return forget();
      results.followsPosts = followsPosts;
      results.bytes += bytesPerResult + key.length + bytesPerRow * (rows?.length ?? 0);
      if (this.#users.get(user) === results) this.#users.set(user, results, results.bytes);
    }, forget);
    return reading;
  }

  /** One statement serves all users, and the others never wait for it. */
  #checkPosts(): Promise<void> {
    const posts = this.#uncheckedPosts.splice(0);
    if (posts.length > 0) this.#checking = this.#checking.then(() => this.#invalidateRecipients(posts));
    return this.#checking;
  }

  async #invalidateRecipients(posts: readonly Cause[]): Promise<void> {
    const found = await findRecipients(this.#ports, posts, { limit: recipientsMax, after: undefined }).catch(() => undefined);
    if (found === undefined || found.length === recipientsMax) this.#postsRound += 1;
    else for (const { recipient } of found) this.invalidate(recipient);
  }
}

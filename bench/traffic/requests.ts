import { randomUUID } from 'node:crypto';
import { seededRandom, type Random } from '../../src/platform/random.ts';
import type { User } from '../peers/peer.ts';
import * as site from '../site-operations.generated.ts';
import { pageSize, pick, type Audience } from './audience.ts';
import type { SiteData, SitePost } from './site-data.ts';

/** The weight of each operation. bench/README.md gives the reasons. */
export const pageMix = { home: 55, firstHome: 5, thread: 18, notifications: 12 } as const;
export const writeMix = { like: 7, post: 1.4, reply: 0.6, follow: 1 } as const;
export const fullMix = { ...pageMix, ...writeMix };

type Operation = keyof typeof fullMix;
export type Mix = Readonly<Partial<Record<Operation, number>>>;

export interface SiteRequest {
  readonly operation: Operation;
  readonly user: User;
  readonly body: string;
  /** How a response without errors ends. */
  readonly ending: string;
}

/** As on the website. */
const threadPageSize = 50;

/** On a tiny network, a user may have liked or followed everything. */
const drawsMax = 20;

/** A seeded sequence of the website's requests. Each server needs its own, because the sequence tracks what that server has seen. */
export class Requests {
  readonly #random: Random;
  readonly #data: SiteData;
  readonly #audience: Audience;
  readonly #handles: ReadonlyMap<string, string>;
  /** Each reply, and the first post of its thread once for each reply. */
  readonly #discussed: readonly SitePost[];
  readonly #roots: readonly SitePost[];
  /** The existing likes and follows. Repeating one would be cheaper than a real write. */
  readonly #done: Set<string>;
  /** How many requests each operation is behind its share. */
  readonly #deficits = new Map<Operation, number>();
  #firstVisits = 0;

  constructor(data: SiteData, audience: Audience, seed: number) {
    this.#random = seededRandom(seed);
    this.#data = data;
    this.#audience = audience;
    this.#handles = new Map(data.users.map(({ id, handle }) => [id, handle]));
    const byNumber = new Map(data.posts.map((post) => [post.number, post]));
    const replies = data.posts.filter(({ parentId }) => parentId !== null);
    this.#roots = replies.map(({ path }) => byNumber.get(path[0]!)!);
    this.#discussed = [...replies, ...this.#roots];
    this.#done = new Set([
      ...data.likes.map(({ user, post }) => user + post),
      ...data.follows.map((each) => each.follower + each.followee),
    ]);
  }

  /** True once the occasional users have all been here, so that their caches are no longer cold. */
  get hasRepeatedVisitors(): boolean {
    return this.#firstVisits > this.#audience.occasional.length;
  }

  /** The operations are evenly spaced. If they were drawn, a round's cost would depend on how many writes it happened to get. */
  take(mix: Mix, count: number): SiteRequest[] {
    const weights = Object.entries(mix) as [Operation, number][];
    const total = weights.reduce((sum, [, weight]) => sum + weight, 0);
    return Array.from({ length: count }, () => {
      const due = weights.map(([each, weight]) => [each, (this.#deficits.get(each) ?? 0) + weight / total] as const);
      const [operation] = due.reduce((most, each) => (each[1] > most[1] ? each : most));
      for (const [each, deficit] of due) this.#deficits.set(each, deficit - Number(each === operation));
      return this.create(operation, this.#userFor(operation));
    });
  }

  create(operation: Operation, user: User): SiteRequest {
    const [query, variables] = this.#documentOf(operation, user);
    return { operation, user, body: JSON.stringify({ query, variables }), ending: operation in writeMix ? '"userErrors":[]}}}' : '}}}' };
  }

  #userFor(operation: Operation): User {
    const { occasional, regulars } = this.#audience;
    if (operation === 'firstHome') return occasional[this.#firstVisits++ % occasional.length]!;
    // Otherwise the most active users' timelines would become more expensive throughout a run.
    return operation === 'follow' ? pick(regulars, this.#random) : this.#audience.activeUser(this.#random);
  }

  #documentOf(operation: Operation, user: User): readonly [string, object] {
    const random = this.#random;
    const shownPost = () => this.#audience.shownPost(random);
    switch (operation) {
      case 'home':
      case 'firstHome':
        return [site.siteHomeQuery, { first: pageSize }];
      case 'notifications':
        return [site.siteNotificationsQuery, { first: pageSize }];
      case 'thread': {
        const { author, number } = random.float() < 0.5 ? shownPost() : pick(this.#discussed, random);
        return [site.siteThreadQuery, { url: `/@${this.#handles.get(author)!}/${number}`, first: threadPageSize }];
      }
      case 'like':
        return [site.siteLikeMutation, { input: { id: this.#drawNew(user, shownPost, ({ number }) => number).id } }];
      case 'follow': {
        const drawOther = (): string => {
          const { followee, follower } = pick(this.#data.follows, random);
          return followee === user.id ? follower : followee;
        };
        return [site.siteFollowMutation, { input: { handle: this.#handles.get(this.#drawNew(user, drawOther, (id) => id)) } }];
      }
      case 'post':
      case 'reply': {
        const input = { text: pick(this.#data.posts, random).text, commandId: randomUUID() };
        return [
          site.siteCreatePostMutation,
          { input: operation === 'post' ? input : { ...input, inReplyTo: pick(this.#roots, random).id } },
        ];
      }
    }
  }

  #drawNew<Target>(user: User, draw: () => Target, keyOf: (target: Target) => string): Target {
    let target = draw();
    for (let draws = 1; draws < drawsMax && this.#done.has(user.id + keyOf(target)); draws++) target = draw();
    this.#done.add(user.id + keyOf(target));
    return target;
  }
}

import { setImmediate as nextTurn } from 'node:timers/promises';
import { systemClock, type Clock } from '../../../../../src/platform/clock.ts';
import type { EventLog } from '../../../../../src/events/event-log.ts';
import type { DomainEvent } from '../../../../../src/events/event-types.ts';
import { userStreamOf, type UserId } from '../../../../../src/events/ids.ts';
import type { Handle } from '../../../../../src/platform/handle.ts';
import type { PostId } from '../../../../../src/network/model/values/post-id.ts';
import { createMemoryLog } from '../../../../../src/events/memory-log.ts';
import { comparePositions, type Position } from '../../../../../src/events/position.ts';
import { Throughput } from '../../../../../src/gateway/live/throughput.ts';
import { silentLogger } from '../../../../../src/platform/logger.ts';
import { createMetrics } from '../../../../../src/platform/metrics.ts';
import type { CaughtUp } from '../../../../../src/projections/runner/caught-up.ts';
import { DatabaseUnavailable } from '../../../../../src/projections/postgres/database.ts';
import type { RemovedEntry, CatchUp } from '../../../../../src/network/feeds/timelines/subscriptions/queries.ts';
import type { PostRow } from '../../../../../src/network/model/rows/post-row.ts';
import type { TimelineReads } from '../../../../../src/network/feeds/timelines/reads.ts';
import { seededRandom, type Random } from '../../../../../src/platform/random.ts';
import { eventsAffecting, eventTypes } from '../../../../../src/network/events.ts';
import { startTimelines } from '../../../../../src/network/feeds/timelines/start.ts';

export interface HistoryEntry {
  readonly position: Position;
  readonly userId: UserId;
  readonly event: DomainEvent;
}

/** A query to the fake read model. The test decides when it executes, and separately when its result arrives. */
interface PendingQuery {
  readonly execute: () => unknown;
  executed?: { readonly value: unknown };
  readonly resolve: (value: unknown) => void;
  readonly reject: (error: Error) => void;
}

/**
 * Creates an in-memory log, a fake read model and a live feed. With `manual: true`, the test decides when the read model advances, when
 * queries complete and when sleeps end. Otherwise everything happens as soon as possible.
 */
export function createWorld(options: { random?: Random; manual?: boolean } = {}) {
  const random = options.random ?? seededRandom(1);
  const manual = options.manual ?? false;
  const log = createMemoryLog({ eventTypes, random });
  const history: HistoryEntry[] = [];
  const pending: PendingQuery[] = [];
  const sleeping: (() => void)[] = [];
  const waiters = new Set<{ position: Position; resolve: (reached: boolean) => void }>();
  const counts = { subscribes: 0, reads: 0, tails: 0, snapshots: 0, postsToDeliver: 0, snapshotsAtOnce: 0, snapshotsAtOnceMax: 0 };
  let applied = 0;
  let breakSubscription: (() => void) | undefined;
  let postNumber = 0;

  const positionOfReadModel = () => history[applied - 1]?.position ?? null;

  const settle = () => {
    const at = positionOfReadModel();
    for (const waiter of waiters) {
      if (at === null || comparePositions(at, waiter.position) < 0) continue;
      waiters.delete(waiter);
      waiter.resolve(true);
    }
  };

  /** The read model applies `count` more events. */
  const advance = (count = 1) => {
    applied = Math.min(history.length, applied + count);
    settle();
  };

  const append = async (userId: UserId, event: DomainEvent): Promise<Position> => {
    const stream = userStreamOf(userId);
    const head = await log.append(stream, await log.head(stream), { events: [event], time: history.length });
    history.push({ position: head.position, userId, event });
    if (!manual) advance(history.length);
    return head.position;
  };

  const query = <T>(execute: () => T): Promise<T> => {
    if (!manual) return Promise.resolve().then(execute);
    return new Promise((resolve, reject) => {
      pending.push({ execute, resolve: resolve as (value: unknown) => void, reject });
    });
  };

  const appliedEvents = () => history.slice(0, applied);
  const postsNow = (): Map<PostId, PostRow> => {
    const posts = new Map<PostId, PostRow>();
    for (const { position, userId, event } of appliedEvents()) {
      if (event.type === 'PostCreated') posts.set(event.postId, postRow(event.postId, userId, position));
      if (event.type === 'PostDeleted') posts.delete(event.postId);
    }
    return posts;
  };
  /** The entries of deleted posts. */
  const removedNow = (): RemovedEntry[] => {
    const created = new Map<PostId, HistoryEntry>();
    return appliedEvents().flatMap((entry) => {
      const { event, position: endedAt } = entry;
      if (event.type === 'PostCreated') created.set(event.postId, entry);
      const post = event.type === 'PostDeleted' ? created.get(event.postId) : undefined;
      return post === undefined || event.type !== 'PostDeleted'
        ? []
        : [{ postId: event.postId, ownerId: post.userId, position: post.position, endedAt }];
    });
  };
  const followeesNow = (viewer: UserId): UserId[] => {
    const followees = new Set<UserId>();
    for (const { userId, event } of appliedEvents()) {
      if (userId !== viewer) continue;
      if (event.type === 'UserFollowed') followees.add(event.followeeId);
      if (event.type === 'UserUnfollowed') followees.delete(event.followeeId);
    }
    return [...followees];
  };
  const snapshot = (
    authors: (all: UserId[]) => UserId[],
    followees: () => UserId[],
    after: Position | undefined,
    limit: number,
  ): CatchUp => {
    const followed = followees();
    const wanted = new Set(authors(followed));
    const entries = [...postsNow().values()].filter(
      ({ author, position }) => wanted.has(author.id) && after !== undefined && comparePositions(position, after) > 0,
    );
    return {
      position: positionOfReadModel(),
      followees: followed,
      blocked: [],
      blockedBy: [],
      muted: [],
      entries: entries.slice(0, limit + 1).map((row) => ({ row, mentionedIds: [] })),
    };
  };
  const counted = async <T>(execute: () => T): Promise<T> => {
    counts.snapshots += 1;
    counts.snapshotsAtOnce += 1;
    counts.snapshotsAtOnceMax = Math.max(counts.snapshotsAtOnceMax, counts.snapshotsAtOnce);
    return query(execute).finally(() => {
      counts.snapshotsAtOnce -= 1;
    });
  };

  const readModel = {
    // These tests have no private accounts.
    newFollowers: async (events: readonly { user: UserId; position: Position }[]) => ({
      position: events.at(-1)!.position,
      followers: events.map(({ user }) => [user]),
    }),
    postsToDeliver: (ids: readonly PostId[]) => {
      counts.postsToDeliver += 1;
      return query(() => {
        const posts = postsNow();
        return {
          position: positionOfReadModel(),
          posts: ids.map((id) => (posts.has(id) ? { row: posts.get(id), mentionedIds: [] } : null)),
        };
      });
    },
    homeCatchUp: (viewer: UserId, after: Position | undefined, limit: number) =>
      counted(() =>
        snapshot(
          (followees) => [...followees, viewer],
          () => followeesNow(viewer),
          after,
          limit,
        ),
      ),
    homeChangesCatchUp: (viewer: UserId, after: Position, limit: number) =>
      counted(() => {
        const followees = followeesNow(viewer);
        const owners = [...followees, viewer];
        const found = snapshot(
          () => owners,
          () => followees,
          after,
          limit,
        );
        const gone = removedNow().filter(({ ownerId, endedAt }) => owners.includes(ownerId) && comparePositions(endedAt, after) > 0);
        const reset = appliedEvents().some(
          ({ userId, event, position }) => userId === viewer && event.type.endsWith('ollowed') && comparePositions(position, after) > 0,
        );
        return { ...found, gone: gone.slice(0, limit + 1), reset };
      }),
    removedEntries: (ids: readonly PostId[]) =>
      query(() => ({ position: positionOfReadModel(), entries: removedNow().filter(({ postId }) => ids.includes(postId)) })),
    userCatchUp: (_viewer: UserId | null, author: UserId, after: Position | undefined, limit: number) =>
      counted(() =>
        snapshot(
          () => [author],
          () => [],
          after,
          limit,
        ),
      ),
    // These tests post no hashtags.
    publicCatchUp: (_viewer: UserId | null, tag: string | null, after: Position | undefined, limit: number) =>
      counted(() =>
        snapshot(
          () => (tag === null ? appliedEvents().map(({ userId }) => userId) : []),
          () => [],
          after,
          limit,
        ),
      ),
  } as unknown as TimelineReads;

  const caughtUp: CaughtUp = {
    waitFor: (_, position) =>
      new Promise((resolve) => {
        waiters.add({ position, resolve });
        settle();
      }),
    hasWaiters: () => false,
    onWaiter: () => {},
    advanced: () => undefined,
    runsHere: () => false,
    leaseReleased: () => undefined,
    listen: () => () => undefined,
    positions: undefined,
    databaseLost: () => undefined,
    databaseRestored: () => undefined,
    close: () => undefined,
  };

  const watchedLog: EventLog = {
    ...log,
    tail() {
      counts.tails += 1;
      return log.tail();
    },
    read(...args) {
      counts.reads += 1;
      return log.read(...args);
    },
    async *subscribe(after, signal) {
      counts.subscribes += 1;
      const broken = new AbortController();
      breakSubscription = () => broken.abort();
      for await (const batch of log.subscribe(after, AbortSignal.any([signal, broken.signal]))) {
        yield batch;
        if (broken.signal.aborted) break;
      }
      if (broken.signal.aborted) throw new Error('the subscription broke');
    },
  };

  let time = 0;
  let atPause = () => {};
  const clock: Clock = {
    now: () => 0,
    // Each reading advances the clock enough to make the feed yield to the event loop.
    monotonicMs() {
      atPause();
      return (time += 1_000);
    },
    sleep: (_, signal) =>
      new Promise((resolve) => {
        if (!manual) return resolve();
        sleeping.push(resolve);
        signal?.addEventListener('abort', () => resolve(), { once: true });
      }),
    after: systemClock.after,
  };

  const metrics = createMetrics();
  const throughput = new Throughput({ clock: systemClock, metrics });
  const { liveFeed: feed } = startTimelines({
    eventsAffecting,
    indexBytesMax: 0,
    database: undefined as never,
    log: watchedLog,
    readModel,
    caughtUp,
    clock,
    logger: silentLogger,
    metrics,
    throughput,
  });

  const pick = <T>(list: readonly T[]): T | undefined => list[Math.floor(random.float() * list.length)];

  return {
    feed,
    throughput,
    metrics,
    log,
    history,
    readModel,
    caughtUp,
    followeesOf: followeesNow,
    counts,
    random,
    advance,
    post: async (author: UserId): Promise<PostId> => {
      const postId = postIdOf((postNumber += 1));
      await append(author, { type: 'PostCreated', postId, text: `post ${postNumber}` });
      return postId;
    },
    remove: (author: UserId, postId: PostId) => append(author, { type: 'PostDeleted', postId }),
    follow: (viewer: UserId, followeeId: UserId) => append(viewer, { type: 'UserFollowed', followeeId }),
    unfollow: (viewer: UserId, followeeId: UserId) => append(viewer, { type: 'UserUnfollowed', followeeId }),
    tail: async () => (await log.tail())?.position ?? { logId: log.id, commit: 0, index: 0 },
    /** Executes one pending query against the current state. Its result is in flight until `deliverOne`. */
    executeOne() {
      const request = pick(pending.filter(({ executed }) => executed === undefined));
      if (request) request.executed = { value: request.execute() };
    },
    deliverOne(which: 'any' | 'oldest' | 'newest' = 'any') {
      const executed = pending.filter((request) => request.executed !== undefined);
      const request = which === 'any' ? pick(executed) : executed.at(which === 'oldest' ? 0 : -1);
      if (request === undefined) return;
      pending.splice(pending.indexOf(request), 1);
      request.resolve(request.executed?.value);
    },
    failOne() {
      const request = pick(pending);
      if (request === undefined) return;
      pending.splice(pending.indexOf(request), 1);
      request.reject(new DatabaseUnavailable('simulated outage'));
    },
    /** Runs `act` the first time that the feed yields while `condition` holds. The returned function reports whether that has happened. */
    whenPaused(condition: () => boolean, act: () => void): () => boolean {
      let acted = false;
      atPause = () => {
        if (acted || !condition()) return;
        acted = true;
        // The feed yields right after this reading of the clock.
        queueMicrotask(act);
      };
      return () => acted;
    },
    wakeOne: () => sleeping.shift()?.(),
    breakSubscription: () => breakSubscription?.(),
    idle: () => applied === history.length && pending.length === 0 && sleeping.length === 0,
  };
}

export type World = ReturnType<typeof createWorld>;

/** Lets all pending asynchronous work run. */
export async function flushTasks(turns = 4): Promise<void> {
  for (let turn = 0; turn < turns; turn += 1) await nextTurn();
}

const hex = (number: number, digits: number) => number.toString(16).padStart(digits, '0');
export const userIdNumber = (number: number) => `00000000-0000-5000-8000-${hex(number, 12)}` as UserId;
const postIdOf = (number: number) => `00000000-0000-7000-8000-${hex(number, 12)}` as PostId;

export function postRow(id: PostId, authorId: UserId, position: Position): PostRow {
  const author = {
    id: authorId,
    handle: `u${authorId.slice(-3)}` as Handle,
    name: 'A',
    bio: '',
    createdAt: 0,
    postCount: 0,
    followerCount: 0,
    followingCount: 0,
  };
  const counts = { replyCount: 0, repostCount: 0, likeCount: 0 };
  const details = { inReplyTo: null, parentAuthorId: null, contentWarning: null, sensitive: false, language: null, unlisted: false };
  return { id, text: `text of ${id}`, createdAt: 0, position, author, ...details, ...counts };
}

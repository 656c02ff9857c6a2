import type { Clock } from '../../platform/clock.ts';
import { comparePositions, type Position } from '../../events/position.ts';
import type { ProjectionName } from '../projection.ts';
import { swapped, type Positions } from './checkpoints.ts';

/** Polling backs off while a projection is not advancing: the interval is a sixteenth of the time since it last advanced. */
const pollBackoffDivisor = 16;

/** How often to poll a checkpoint while a request is waiting for it. The longer interval is for projections that send notifications. */
export const caughtUpPollMs = 3;
export const caughtUpFallbackPollMs = 50;

/**
 * Provides read-your-writes consistency by letting a request wait until the read models include a position. All waiters share one polling
 * loop.
 */
export interface CaughtUp {
  /**
   * Resolves to true once all `projections` have reached `position`, or to false after `timeoutMs`.
   * Set `isLowPriority` if a few more milliseconds do not matter, so that the projections need not shorten their pauses.
   */
  waitFor(projections: readonly ProjectionName[], position: Position, timeoutMs: number, isLowPriority?: boolean): Promise<boolean>;
  /** Returns whether a caller in this process is waiting for the projection without `isLowPriority`. */
  hasWaiters(projection: ProjectionName): boolean;
  /** Calls `listener` whenever such a caller starts to wait. */
  onWaiter(listener: (projection: ProjectionName) => void): void;
  /** Called by a projection in this process when its checkpoint changes. */
  advanced(projection: ProjectionName, position: Position): void;
  /** Returns whether the projection runs in this process, in which case a query cannot return a newer position than the cached one. */
  runsHere(projection: ProjectionName): boolean;
  /** Returns the handler for notifications on `checkpointChannel`. The caller must also report lost and restored database connections. */
  listen(): (payload: string) => void;
  /**
   * The latest known positions of all projections, on any node. Undefined while no notifications are being received.
   * The map is replaced whenever rows may have been swapped or lost, so callers can detect that by its identity.
   */
  readonly positions: ReadonlyMap<ProjectionName, Position> | undefined;
  /** Called when the projection no longer runs in this process. Its position then comes from notifications and polling. */
  leaseReleased(projection: ProjectionName): void;
  /** Invalidates the cached positions, because the database may have crashed and lost the latest rows. */
  databaseLost(): void;
  /** Resumes caching positions after a reconnect. */
  databaseRestored(): void;
  /** Resolves all remaining waiters with false. */
  close(): void;
}

interface Waiter {
  readonly projections: readonly ProjectionName[];
  readonly position: Position;
  readonly deadline: number;
  readonly isLowPriority: boolean;
  readonly resolve: (reached: boolean) => void;
}

export function createCaughtUp(options: { readModel: Positions; clock: Clock }): CaughtUp {
  const { readModel, clock } = options;
  /**
   * Undefined while the database is unavailable. Each connection gets a new map, so that late results from an old connection have no
   * effect.
   */
  let known: Map<ProjectionName, Position> | undefined = new Map();
  let isListening = false;
  // The projections that report their own progress. They are still polled, in case notifications stop.
  const notifying = new Set<ProjectionName>();
  const local = new Set<ProjectionName>();
  const waiters = new Set<Waiter>();
  const waiterListeners: ((projection: ProjectionName) => void)[] = [];
  const closing = new AbortController();
  let polling = false;
  // When a projection last advanced, or polling began.
  let advancedAt = 0;

  const reached = (projections: readonly ProjectionName[], position: Position) =>
    projections.every((projection) => {
      const at = known?.get(projection);
      return at !== undefined && comparePositions(at, position) >= 0;
    });

  const settle = (waiter: Waiter, outcome: boolean) => {
    waiters.delete(waiter);
    waiter.resolve(outcome);
  };

  const settleReached = () => {
    for (const waiter of waiters) if (reached(waiter.projections, waiter.position)) settle(waiter, true);
  };

  const pollAll = async () => {
    const wanted = new Set([...waiters].flatMap(({ projections }) => projections));
    for (const projection of wanted) {
      const cache = known;
      if (cache === undefined) continue;
      const before = cache.get(projection);
      // If the database is unavailable, requests keep waiting until their timeout.
      const position = await readModel.position(projection).catch(() => null);
      // A position that was reported during the query is newer than its result.
      if (position === null || cache.get(projection) !== before) continue;
      if (before === undefined || comparePositions(position, before) !== 0) advancedAt = clock.monotonicMs();
      cache.set(projection, position);
    }
    return [...wanted].every((projection) => notifying.has(projection));
  };

  const poll = async () => {
    polling = true;
    advancedAt = clock.monotonicMs();
    // A notification usually arrives before the first poll.
    let pauseMs: number = notifying.size > 0 ? caughtUpFallbackPollMs : 0;
    while (waiters.size > 0 && !closing.signal.aborted) {
      const now = clock.monotonicMs();
      const untilDeadline = Math.min(...[...waiters].map(({ deadline }) => deadline - now));
      await clock.sleep(Math.max(0, Math.min(pauseMs, untilDeadline)), closing.signal);
      if (waiters.size === 0) break;
      const areAllNotifying = await pollAll();
      const quietMs = (clock.monotonicMs() - advancedAt) / pollBackoffDivisor;
      pauseMs = areAllNotifying ? caughtUpFallbackPollMs : Math.min(Math.max(caughtUpPollMs, quietMs), caughtUpFallbackPollMs);
      settleReached();
      const later = clock.monotonicMs();
      for (const waiter of waiters) if (later >= waiter.deadline) settle(waiter, false);
    }
    polling = false;
    for (const waiter of waiters) settle(waiter, false);
  };

  const resetPositions = (positions: typeof known) => {
    known = positions;
    caughtUp.positions = isListening ? known : undefined;
  };

  const record = (projection: ProjectionName, position: Position) => {
    notifying.add(projection);
    known?.set(projection, position);
    settleReached();
  };

  const onNotification = (payload: string) => {
    if (payload === swapped) return resetPositions(known && new Map());
    const update = readModel.parseNotification?.(payload);
    // A projection in this process, or a poll, may have been faster.
    if (update && !reached([update.projection], update.position)) record(update.projection, update.position);
  };

  const caughtUp: CaughtUp & { positions: CaughtUp['positions'] } = {
    positions: undefined,
    listen: () => {
      isListening = true;
      resetPositions(known);
      return onNotification;
    },
    waitFor: (projections, position, timeoutMs, isLowPriority = false) => {
      if (reached(projections, position)) return Promise.resolve(true);
      if (closing.signal.aborted) return Promise.resolve(false);
      return new Promise((resolve) => {
        waiters.add({ projections, position, deadline: clock.monotonicMs() + timeoutMs, isLowPriority, resolve });
        if (!isLowPriority) for (const listener of waiterListeners) for (const projection of projections) listener(projection);
        if (!polling) void poll();
      });
    },
    hasWaiters: (projection) => [...waiters].some(({ isLowPriority, projections }) => !isLowPriority && projections.includes(projection)),
    onWaiter: (listener) => void waiterListeners.push(listener),
    advanced: (projection, position) => {
      local.add(projection);
      record(projection, position);
    },
    runsHere: (projection) => local.has(projection),
    leaseReleased: (projection) => {
      local.delete(projection);
      notifying.delete(projection);
    },
    databaseLost: () => resetPositions(undefined),
    databaseRestored: () => resetPositions(new Map()),
    close: () => closing.abort(),
  };
  return caughtUp;
}

import type { Clock } from './clock.ts';

// Long jobs give way to people. While somebody is being served they take small steps, so that no request waits long for one, and rest in between:
// the longer, the more requests are in progress. With nobody there they run at full speed.

export interface Throttle {
  /** Has somebody been served lately? */
  isThrottling(): boolean;
  pauseMsAfter(workedMs: number): number;
}

export const fullSpeed: Throttle = { isThrottling: () => false, pauseMsAfter: () => 0 };

/** Whoever has asked for a page reads it, and then asks again. */
const presentMs = 30_000;

/** Requests in progress are the mean of this time. */
const windowMs = 2_000;

/** Rest for each millisecond of work: so much for each request in progress, up to a bound with which a job still ends on a busy system. */
const restPerRequest = 1.5;
const restMax = 5;

/** A longer rest helps nobody who has waited for the step before it. */
const restMaxMs = 250;

/** Rests that grow while something is full, and shrink slowly while it is not. */
const following = { lookEveryMs: 100, grow: 1.5, shrink: 0.85, restMin: 0.1 };

/** Returns the rest for each millisecond of work. `wasFull`: asked of the time since it was last asked. */
function followLoad(clock: Clock, most: number, wasFull: (ms: number) => boolean): () => number {
  let [at, rest] = [clock.monotonicMs(), 0];
  return () => {
    const ms = clock.monotonicMs() - at;
    if (ms < following.lookEveryMs) return rest;
    at += ms;
    return (rest = wasFull(ms) ? Math.min(most, rest * following.grow + following.restMin) : rest * following.shrink);
  };
}

/** Returns by how much a sum has grown since it was last asked. */
function growthOf(sum: () => number): () => number {
  let before = sum();
  return () => {
    const grown = sum() - before;
    before += grown;
    return grown;
  };
}

/** Reports of requests come a second late, and by then a full event loop has made a long queue. So a job looks at its own thread too. */
const thread = { busyMax: 0.7, restMax: 15 };

/** `busyMs`: how long this thread has worked so far. `served`: tells that requests were answered, which took so long together. */
export function createThrottle(clock: Clock, busyMs = () => 0): Throttle & { served(ms: number): void } {
  let told: { readonly at: number; readonly ms: number }[] = [];
  const lately = () => told.filter(({ at }) => clock.monotonicMs() - at < windowMs);
  const busySince = growthOf(busyMs);
  const ownRest = followLoad(clock, thread.restMax, (ms) => busySince() > thread.busyMax * ms);
  return {
    served: (ms) => void (told = [...lately(), { at: clock.monotonicMs(), ms }]),
    isThrottling: () => told.length > 0 && clock.monotonicMs() - told.at(-1)!.at < presentMs,
    pauseMsAfter(workedMs) {
      // Little's law.
      const inProgress = lately().reduce((sum, { ms }) => sum + ms, 0) / windowMs;
      if (inProgress === 0) return 0;
      return Math.min(restMaxMs, workedMs * Math.max(ownRest(), Math.min(restMax, inProgress * restPerRequest)));
    },
  };
}

/** In cores: a machine is full when so little is idle, and programs of usual priority take so much. */
const machine = { idleMin: 0.6, usualMin: 0.25 };

/** Work in the idle class of Linux disturbs less, but still takes caches and memory from those who serve. */
export const machinePauseMax = { lowPriority: 5, idleClass: 3 };

/**
 * For a job of low priority in a process of its own, which hears no reports. Priority alone does not protect requests: it counts only within one
 * session or container. `idleMs`, `usualMs`: sums over all cores so far.
 */
export function createMachineThrottle(
  clock: Clock,
  times: { idleMs(): number; usualMs(): number },
  most = machinePauseMax.lowPriority,
): Throttle {
  const [idleSince, usualSince] = [growthOf(times.idleMs), growthOf(times.usualMs)];
  const rest = followLoad(clock, most, (ms) => {
    const [idle, usual] = [idleSince() / ms, usualSince() / ms];
    return idle < machine.idleMin && usual > machine.usualMin;
  });
  return {
    isThrottling: () => rest() >= following.restMin,
    pauseMsAfter: (workedMs) => Math.min(restMaxMs, workedMs * rest()),
  };
}

/** A request needs several turns of the event loop, and may wait for a step in each. */
const stepMs = 3;

/** To be awaited often in a loop. It returns nothing until a rest is due, so that it costs next to nothing. */
export type PauseIfDue = () => Promise<void> | undefined;

export function createPauser(throttle: Throttle, clock: Clock): PauseIfDue {
  let since: number | undefined;
  const rest = async (workedMs: number) => {
    await clock.sleep(throttle.pauseMsAfter(workedMs));
    since = clock.monotonicMs();
  };
  return () => {
    if (!throttle.isThrottling()) return (since = undefined);
    const now = clock.monotonicMs();
    since ??= now;
    return now - since < stepMs ? undefined : rest(now - since);
  };
}

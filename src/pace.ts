import type { Clock } from './clock.ts';

// Long jobs give way to people. While somebody is being served they take small steps, so that no request waits long for one, and rest in between:
// the longer, the more requests are in progress. With nobody there they run at full speed.

export interface Pace {
  /** Has somebody been served lately? */
  isGentle(): boolean;
  restMsAfter(workedMs: number): number;
}

export const fullSpeed: Pace = { isGentle: () => false, restMsAfter: () => 0 };

/** Whoever has asked for a page reads it, and then asks again. */
const presentMs = 30_000;

/** Requests in progress are the mean of this time. */
const windowMs = 2_000;

/** Rest for each millisecond of work: so much for each request in progress, up to a bound with which a job still ends on a busy system. */
const restPerRequest = 0.25;
const restMax = 3;

/** A longer rest helps nobody who has waited for the step before it. */
const restMaxMs = 250;

/**
 * Reports of requests come a second late, and by then a full event loop has made a long queue, as when a large heap is collected. So rests also grow
 * while this thread is busy for more than `busyMax` of its time, and shrink slowly while it is not.
 */
const own = { busyMax: 0.8, lookEveryMs: 100, grow: 1.5, shrink: 0.85, restMin: 0.1, restMax: 15 };

function followOwnLoad(clock: Clock, busyMs: () => number): () => number {
  let [at, before, rest] = [clock.monotonicMs(), busyMs(), 0];
  return () => {
    const now = clock.monotonicMs();
    if (now - at < own.lookEveryMs) return rest;
    const isFull = busyMs() - before > own.busyMax * (now - at);
    [at, before] = [now, busyMs()];
    return (rest = isFull ? Math.min(own.restMax, rest * own.grow + own.restMin) : rest * own.shrink);
  };
}

/** `busyMs`: how long this thread has worked so far. `served`: tells that requests were answered, which took so long together. */
export function createPace(clock: Clock, busyMs = () => 0): Pace & { served(ms: number): void } {
  let told: { readonly at: number; readonly ms: number }[] = [];
  const lately = () => told.filter(({ at }) => clock.monotonicMs() - at < windowMs);
  const ownRest = followOwnLoad(clock, busyMs);
  return {
    served: (ms) => void (told = [...lately(), { at: clock.monotonicMs(), ms }]),
    isGentle: () => told.length > 0 && clock.monotonicMs() - told.at(-1)!.at < presentMs,
    restMsAfter(workedMs) {
      // Little's law.
      const inProgress = lately().reduce((sum, { ms }) => sum + ms, 0) / windowMs;
      if (inProgress === 0) return 0;
      return Math.min(restMaxMs, workedMs * Math.max(ownRest(), Math.min(restMax, inProgress * restPerRequest)));
    },
  };
}

/** A request needs several turns of the event loop, and may wait for a step in each. */
const stepMs = 3;

/** To be awaited often in a loop. It returns nothing until a rest is due, so that it costs next to nothing. */
export type GiveWay = () => Promise<void> | undefined;

export function createGiveWay(pace: Pace, clock: Clock): GiveWay {
  let since: number | undefined;
  const rest = async (workedMs: number) => {
    await clock.sleep(pace.restMsAfter(workedMs));
    since = clock.monotonicMs();
  };
  return () => {
    if (!pace.isGentle()) return (since = undefined);
    const now = clock.monotonicMs();
    since ??= now;
    return now - since < stepMs ? undefined : rest(now - since);
  };
}

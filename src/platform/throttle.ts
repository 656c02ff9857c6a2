import type { Clock } from './clock.ts';

// Throttles background jobs in favor of client requests. While the site has traffic, a job works in small steps, so that it never delays a
// request for long, and pauses between them. The more requests are in flight, the longer it pauses. On an idle site, jobs run at full
// speed.
//
// A "pause ratio" is the pause in milliseconds per millisecond of work.

export interface Throttle {
  /** Returns whether requests have been served recently. */
  isThrottling(): boolean;
  pauseMsAfter(workedMs: number): number;
}

export const fullSpeed: Throttle = { isThrottling: () => false, pauseMsAfter: () => 0 };

/** How long throttling continues after the last request. A user who has loaded a page is likely to load another after reading it. */
const idleAfterMs = 30_000;

/** The window over which the number of in-flight requests is averaged. */
const windowMs = 2_000;

/** The pause ratio per in-flight request. The total is capped so that jobs still finish on a busy system. */
const ratioPerRequest = 1.5;
const ratioMax = 5;

/** A longer pause would not help the requests that the previous step delayed. */
const pauseMsMax = 250;

/** An adaptive pause ratio grows quickly while a resource is saturated, and decays slowly otherwise. */
const adaptation = { sampleIntervalMs: 100, grow: 1.5, shrink: 0.85, ratioMin: 0.1 };

/** Returns a function that gives the current pause ratio. `wasSaturated` reports on the `ms` milliseconds since its previous call. */
function adaptivePauseRatio(clock: Clock, limit: number, wasSaturated: (ms: number) => boolean): () => number {
  let [at, ratio] = [clock.monotonicMs(), 0];
  return () => {
    const ms = clock.monotonicMs() - at;
    if (ms < adaptation.sampleIntervalMs) return ratio;
    at += ms;
    return (ratio = wasSaturated(ms) ? Math.min(limit, ratio * adaptation.grow + adaptation.ratioMin) : ratio * adaptation.shrink);
  };
}

/** Returns a function that gives the increase of a counter since its previous call. */
function trackDelta(sum: () => number): () => number {
  let before = sum();
  return () => {
    const grown = sum() - before;
    before += grown;
    return grown;
  };
}

/**
 * Request reports arrive a second late, by which time a saturated event loop has built up a long queue. So a job also watches its own
 * thread.
 */
const thread = { busyMax: 0.7, ratioMax: 15 };

/** `busyMs` returns this thread's cumulative busy time. Call `recordServed` with the total duration of recently completed requests. */
export function createThrottle(clock: Clock, busyMs = () => 0): Throttle & { recordServed(ms: number): void } {
  let reports: { readonly at: number; readonly ms: number }[] = [];
  const recentReports = () => reports.filter(({ at }) => clock.monotonicMs() - at < windowMs);
  const busySince = trackDelta(busyMs);
  const threadRatio = adaptivePauseRatio(clock, thread.ratioMax, (ms) => busySince() > thread.busyMax * ms);
  return {
    recordServed: (ms) => void (reports = [...recentReports(), { at: clock.monotonicMs(), ms }]),
    isThrottling: () => reports.length > 0 && clock.monotonicMs() - reports.at(-1)!.at < idleAfterMs,
    pauseMsAfter(workedMs) {
      // Little's law.
      const inFlight = recentReports().reduce((sum, { ms }) => sum + ms, 0) / windowMs;
      if (inFlight === 0) return 0;
      return Math.min(pauseMsMax, workedMs * Math.max(threadRatio(), Math.min(ratioMax, inFlight * ratioPerRequest)));
    },
  };
}

/** The machine is saturated when fewer than `idleMin` cores are idle and normal-priority processes use more than `normalMin` cores. */
const machine = { idleMin: 0.6, normalMin: 0.25 };

/** Maximum pause ratios. A job in Linux's idle class interferes less, but still competes with requests for caches and memory. */
export const machinePauseMax = { lowPriority: 5, idleClass: 3 };

/**
 * Throttles a low-priority job that runs in its own process and receives no request reports. Priority alone does not protect requests,
 * because it applies only within one session or container.
 * `idleMs` and `normalMs` return the cumulative idle and normal-priority CPU time of all cores.
 */
export function createMachineThrottle(
  clock: Clock,
  times: { idleMs(): number; normalMs(): number },
  limit = machinePauseMax.lowPriority,
): Throttle {
  const [idleSince, normalSince] = [trackDelta(times.idleMs), trackDelta(times.normalMs)];
  const ratio = adaptivePauseRatio(clock, limit, (ms) => {
    const [idle, normal] = [idleSince() / ms, normalSince() / ms];
    return idle < machine.idleMin && normal > machine.normalMin;
  });
  return {
    isThrottling: () => ratio() >= adaptation.ratioMin,
    pauseMsAfter: (workedMs) => Math.min(pauseMsMax, workedMs * ratio()),
  };
}

/** Steps are short because a request takes several event loop iterations, and may wait for one step in each. */
const stepMs = 3;

/** Await this frequently in a loop. It returns undefined until a pause is due, so it is almost free. */
export type PauseIfDue = () => Promise<void> | undefined;

/** `workMs` returns the cumulative time that counts as work. By default all time does, because most jobs wait for their own queries. */
export function createPauser(throttle: Throttle, clock: Clock, workMs = () => clock.monotonicMs()): PauseIfDue {
  let since: number | undefined;
  const pause = async (workedMs: number) => {
    await clock.sleep(throttle.pauseMsAfter(workedMs));
    since = workMs();
  };
  return () => {
    if (!throttle.isThrottling()) return (since = undefined);
    const now = workMs();
    since ??= now;
    return now - since < stepMs ? undefined : pause(now - since);
  };
}

/**
 * For a job that does all its work in its own low-priority process. On a busy machine, that process mostly waits for a core. If the waiting
 * counted as work, the pauses would multiply it, although it delays no request.
 */
export function createCpuTimePauser(throttle: Throttle, clock: Clock): PauseIfDue {
  return createPauser(throttle, clock, () => {
    const { user, system } = process.cpuUsage();
    return (user + system) / 1_000;
  });
}

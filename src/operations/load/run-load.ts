import { monitorEventLoopDelay } from 'node:perf_hooks';
import type { Clock } from '../../platform/clock.ts';
import { seededRandom, type Random } from '../../platform/random.ts';
import { Measurements, type Figures } from './measurements.ts';
import { OperationFailed, VirtualUser, type Run } from './virtual-user.ts';
import type { Records } from './records.ts';
import type { Scenario } from '../../../bin/load.d.ts';
import { SignUps } from './sign-ups.ts';
import { createScenarioUser } from './user.ts';

/** Concurrent sign-ups across all load processes. */
const concurrentSignUps = 16;
/** The default of `inFlightMax`, so that an overloaded server cannot exhaust this process's memory. */
export const actionsInFlightMax = 20_000;
/** How long subscribers wait for outstanding events at the end. */
const drainMs = 30_000;

export interface LoadOptions {
  readonly url: string;
  readonly scenario: Scenario;
  readonly users: number;
  /** The range of users that this process simulates, if several processes share a run. */
  readonly part: { readonly first: number; readonly count: number };
  readonly seed: number;
  /** Actions per second in this process. */
  readonly rate: number;
  readonly durationMs: number;
  /** The ramp-up time to the full rate. */
  readonly rampMs: number;
  /** How many actions this process runs before the measurement. A count leaves servers equally warm on fast and slow machines. */
  readonly warmUpActions: number;
  /** While this many actions of this process are unfinished, further ones are skipped. */
  readonly inFlightMax: number;
  readonly records: Records | undefined;
}

export interface Second {
  /** Seconds since the measured phase started. */
  readonly at: number;
  readonly figures: Figures;
}

export interface LoadResult {
  readonly startedAt: string;
  readonly seconds: number;
  /** The setup phase: sign-ups, the scenario's `begin` and the warm-up. */
  readonly beginning: Figures;
  readonly whole: Figures;
  readonly perSecond: readonly Second[];
  /** The names of the write operations. */
  readonly writing: readonly string[];
  /** The load generator's own event loop delay, in milliseconds. It is included in all latencies. */
  readonly clientLateP99: number;
  /** Actions dropped because too many were in flight. */
  readonly leftOut: number;
  /** Subscribers that did not receive their final post in time. */
  readonly pushesMissing: number;
}

/** The scenario itself failed, not the servers. */
export class ScenarioFailed extends Error {
  override readonly name = 'ScenarioFailed';
}

/**
 * Runs an open-loop load test: actions start on schedule, whether or not earlier ones have finished.
 * @throws {ScenarioFailed}
 */
export async function runLoad(
  options: LoadOptions,
  ports: {
    clock: Clock;
    signal: AbortSignal;
    onSignUp(done: number): void;
    /** Barriers that wait for the other load processes. */
    waitForSignUps(): Promise<void>;
    waitForSetup(): Promise<void>;
    onSecond(second: Second): void;
  },
): Promise<LoadResult> {
  const { clock, signal } = ports;
  const closing = new AbortController();
  const measurements = new Measurements();
  const handles = Array.from({ length: options.users }, (_, index) => `load_${options.seed}_${index}`);
  const { first, count } = options.part;
  const numbers = Array.from({ length: count }, (_, index) => first + index);
  const shared: Run = {
    url: options.url,
    id: `load-${clock.now().toString(36)}-${options.part.first}`,
    everybody: handles,
    clock,
    measurements,
    records: options.records,
    signUps: new SignUps(numbers, {
      concurrency: Math.max(1, Math.round((concurrentSignUps * count) / options.users)),
      onDone: ports.onSignUp,
      others: ports.waitForSignUps,
    }),
    stopping: signal,
    signal: closing.signal,
  };
  const users = numbers.map((number) => new VirtualUser(number, seededRandom(options.seed * 100_003 + number), shared));
  const startedAt = new Date(clock.now()).toISOString();
  try {
    await runSetupPhase(users, options.scenario, shared, ports);
    const warmUp = { ...options, durationMs: Infinity, rampMs: 0, actionsMax: options.warmUpActions };
    await runActions(users, warmUp, shared, { ...ports, onSecond: () => undefined });
    await ports.waitForSetup();
    const beginning = measurements.takeTotals();
    const loopDelay = monitorEventLoopDelay({ resolution: 5 });
    loopDelay.enable();
    const startMs = clock.monotonicMs();
    const { perSecond, leftOut } = signal.aborted ? { perSecond: [], leftOut: 0 } : await runActions(users, options, shared, ports);
    loopDelay.disable();
    const seconds = Math.round((clock.monotonicMs() - startMs) / 100) / 10;
    const whole = measurements.totals();
    const pushesMissing = signal.aborted ? 0 : await drainSubscriptions(users);
    const clientLateP99 = Math.round(loopDelay.percentile(99) / 100_000) / 10;
    const writing = [...measurements.writing];
    return { startedAt, seconds, beginning, whole, perSecond, writing, clientLateP99, leftOut, pushesMissing };
  } finally {
    closing.abort();
    await Promise.all(users.map((user) => user.close()));
  }
}

type Ports = Parameters<typeof runLoad>[1];

async function runSetupPhase(users: readonly VirtualUser[], { begin }: Scenario, run: Run, { clock }: Ports): Promise<void> {
  await Promise.all(
    users.map(async (user) => {
      try {
        await runAction(() => begin?.(createScenarioUser(user, run, clock.monotonicMs())));
      } finally {
        run.signUps.markDone(user.number);
      }
    }),
  );
}

/** Starts actions as a Poisson process at the given rate, each for a random user. */
async function runActions(
  users: readonly VirtualUser[],
  options: LoadOptions & { readonly actionsMax?: number },
  run: Run,
  { clock, signal, onSecond }: Ports,
) {
  const { scenario, durationMs, seed, actionsMax = Infinity } = options;
  const random = seededRandom(seed + options.part.first);
  const perSecond: Second[] = [];
  const inFlight = new Set<Promise<void>>();
  const failed = new AbortController();
  let failure: unknown;
  let [started, leftOut] = [0, 0];
  const startMs = clock.monotonicMs();
  const finished = new AbortController();
  const stop = AbortSignal.any([signal, failed.signal]);

  const reporting = reportEachSecond(run, {
    clock,
    signal: finished.signal,
    onSecond: (second) => (perSecond.push(second), onSecond(second)),
  });
  try {
    for (
      let due = nextDue(0, options, random);
      due < durationMs && started < actionsMax && !stop.aborted;
      due = nextDue(due, options, random)
    ) {
      const wait = startMs + due - clock.monotonicMs();
      if (wait > 0) await clock.sleep(wait, stop);
      if (stop.aborted) break;
      if (inFlight.size >= options.inFlightMax) {
        leftOut += 1;
        continue;
      }
      started += 1;
      const user = users[Math.floor(random.float() * users.length)]!;
      const action = runAction(() => scenario.act?.(createScenarioUser(user, run, startMs + due)))
        .catch((error: unknown) => {
          failure ??= error;
          failed.abort();
        })
        .finally(() => inFlight.delete(action));
      inFlight.add(action);
    }
    if (!signal.aborted) await Promise.all(inFlight);
  } finally {
    finished.abort();
    await reporting;
  }
  if (failure !== undefined) throw failure;
  return { perSecond, leftOut };
}

async function reportEachSecond(
  { measurements }: Run,
  { clock, signal, onSecond }: Pick<Ports, 'clock' | 'signal' | 'onSecond'>,
): Promise<void> {
  const startMs = clock.monotonicMs();
  for (let at = 1; ; at++) {
    await clock.sleep(startMs + at * 1_000 - clock.monotonicMs(), signal);
    if (signal.aborted) return;
    onSecond({ at, figures: measurements.takeWindow() });
  }
}

/** Returns the time of the next action, in milliseconds since the start. During ramp-up, the full-rate schedule is thinned linearly. */
function nextDue(after: number, { rate, rampMs }: LoadOptions, random: Random): number {
  let due = after;
  do due -= (Math.log(1 - random.float()) * 1_000) / rate;
  while (due < rampMs && random.float() * rampMs > due);
  return due;
}

/** Server failures have already been counted. Any other error is a bug in the scenario. */
async function runAction(act: () => Promise<unknown> | undefined): Promise<void> {
  try {
    await act();
  } catch (error) {
    if (!(error instanceof OperationFailed)) throw new ScenarioFailed('the scenario failed', { cause: error });
  }
}

async function drainSubscriptions(users: readonly VirtualUser[]): Promise<number> {
  const drained = await Promise.all(users.map((user) => user.drainSubscription(drainMs).catch(() => false)));
  return drained.filter((each) => !each).length;
}

import { setMaxListeners } from 'node:events';
import { monitorEventLoopDelay } from 'node:perf_hooks';
import type { Clock } from '../../platform/clock.ts';
import { seededRandom } from '../../platform/random.ts';
import type { Random } from '../../platform/random.ts';
import { Measurements } from './measurements.ts';
import type { Figures } from './measurements.ts';
import { OperationFailed, Person } from './person.ts';
import type { Run } from './person.ts';
import type { Records } from './records.ts';
import type { Scenario } from '../../../bin/load.d.ts';
import { SignUps } from './sign-ups.ts';
import { userFor } from './user.ts';

/** Users who sign up at the same time, in all programs together. */
const signUpTogether = 16;
/** Turns that wait for an answer: with more, nothing is learned but how much memory there is. */
const turnsMax = 20_000;
/** How long subscribers wait for what was posted before the end. */
const drainMs = 30_000;

export interface LoadOptions {
  readonly url: string;
  readonly scenario: Scenario;
  readonly users: number;
  /** Where several programs share the users: this one plays those from `first` on, `count` of them. */
  readonly part: { readonly first: number; readonly count: number };
  readonly seed: number;
  /** Turns per second, of the users of this program. */
  readonly rate: number;
  readonly durationMs: number;
  /** Until the rate is reached. */
  readonly rampMs: number;
  readonly records: Records | undefined;
}

export interface Second {
  /** Seconds since the clock of the load runs. */
  readonly at: number;
  readonly figures: Figures;
}

export interface LoadResult {
  readonly startedAt: string;
  readonly seconds: number;
  /** While users signed up and did what comes once. */
  readonly beginning: Figures;
  readonly whole: Figures;
  readonly perSecond: readonly Second[];
  /** Names of the operations that write. */
  readonly writing: readonly string[];
  /** How late this program itself was, in milliseconds: it is part of all latencies. */
  readonly clientLateP99: number;
  /** Turns that were left out, since too many waited. */
  readonly leftOut: number;
  /** Subscribers who did not get their last post in time. */
  readonly pushesMissing: number;
}

/** The scenario itself failed, not the servers. */
export class ScenarioFailed extends Error {
  override readonly name = 'ScenarioFailed';
}

/**
 * Drives a system with users who act by a schedule, whether answers come or not: as people do, who do not wait for each other.
 * @throws {ScenarioFailed}
 */
export async function runLoad(
  options: LoadOptions,
  ports: {
    clock: Clock;
    signal: AbortSignal;
    onSignUp(done: number): void;
    /** Both wait for the other programs. */
    everybodyHasSignedUp(): Promise<void>;
    everybodyIsThere(): Promise<void>;
    onSecond(second: Second): void;
  },
): Promise<LoadResult> {
  const { clock, signal } = ports;
  const closing = new AbortController();
  setMaxListeners(0, closing.signal, signal);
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
      together: Math.max(1, Math.round((signUpTogether * count) / options.users)),
      onDone: ports.onSignUp,
      others: ports.everybodyHasSignedUp,
    }),
    stopping: signal,
    signal: closing.signal,
  };
  const people = numbers.map((number) => new Person(number, seededRandom(options.seed * 100_003 + number), shared));
  const startedAt = new Date(clock.now()).toISOString();
  try {
    await beginAll(people, options.scenario, shared, ports);
    await ports.everybodyIsThere();
    const beginning = measurements.takeWhole();
    const late = monitorEventLoopDelay({ resolution: 5 });
    late.enable();
    const begun = clock.monotonicMs();
    const { perSecond, leftOut } = signal.aborted ? { perSecond: [], leftOut: 0 } : await actAll(people, options, shared, ports);
    late.disable();
    const seconds = Math.round((clock.monotonicMs() - begun) / 100) / 10;
    const whole = measurements.whole();
    const pushesMissing = signal.aborted ? 0 : await awaitPushes(people);
    const clientLateP99 = Math.round(late.percentile(99) / 100_000) / 10;
    const writing = [...measurements.writing];
    return { startedAt, seconds, beginning, whole, perSecond, writing, clientLateP99, leftOut, pushesMissing };
  } finally {
    closing.abort();
    await Promise.all(people.map((person) => person.close()));
  }
}

type Ports = Parameters<typeof runLoad>[1];

async function beginAll(people: readonly Person[], { begin }: Scenario, run: Run, { clock }: Ports): Promise<void> {
  await Promise.all(
    people.map(async (person) => {
      try {
        await turn(() => begin?.(userFor(person, run, clock.monotonicMs())));
      } finally {
        run.signUps.doNotAwait(person.number);
      }
    }),
  );
}

/** Turns come by chance, as many in a second as the rate says, and each is somebody else's. */
async function actAll(people: readonly Person[], options: LoadOptions, run: Run, { clock, signal, onSecond }: Ports) {
  const { scenario, durationMs, seed } = options;
  const random = seededRandom(seed + options.part.first);
  const perSecond: Second[] = [];
  const turns = new Set<Promise<void>>();
  const failed = new AbortController();
  let failure: unknown;
  let leftOut = 0;
  const begun = clock.monotonicMs();
  const over = new AbortController();
  const stop = AbortSignal.any([signal, failed.signal]);

  const reporting = reportEachSecond(run, { clock, signal: over.signal, onSecond: (second) => (perSecond.push(second), onSecond(second)) });
  try {
    for (let due = nextDue(0, options, random); due < durationMs && !stop.aborted; due = nextDue(due, options, random)) {
      const wait = begun + due - clock.monotonicMs();
      if (wait > 0) await clock.sleep(wait, stop);
      if (stop.aborted) break;
      if (turns.size >= turnsMax) {
        leftOut += 1;
        continue;
      }
      const person = people[Math.floor(random.float() * people.length)]!;
      const taken = turn(() => scenario.act?.(userFor(person, run, begun + due)))
        .catch((error: unknown) => {
          failure ??= error;
          failed.abort();
        })
        .finally(() => turns.delete(taken));
      turns.add(taken);
    }
    if (!signal.aborted) await Promise.all(turns);
  } finally {
    over.abort();
    await reporting;
  }
  if (failure !== undefined) throw failure;
  return { perSecond, leftOut };
}

async function reportEachSecond(
  { measurements }: Run,
  { clock, signal, onSecond }: Pick<Ports, 'clock' | 'signal' | 'onSecond'>,
): Promise<void> {
  const begun = clock.monotonicMs();
  for (let at = 1; ; at++) {
    await clock.sleep(begun + at * 1_000 - clock.monotonicMs(), signal);
    if (signal.aborted) return;
    onSecond({ at, figures: measurements.takeWindow() });
  }
}

/** Milliseconds after the start. Until the ramp ends the rate grows with the time: of the turns at full rate, that share is taken. */
function nextDue(after: number, { rate, rampMs }: LoadOptions, random: Random): number {
  let due = after;
  do due -= (Math.log(1 - random.float()) * 1_000) / rate;
  while (due < rampMs && random.float() * rampMs > due);
  return due;
}

/** What the servers did wrong was counted. All else is the scenario's own mistake. */
async function turn(act: () => Promise<unknown> | undefined): Promise<void> {
  try {
    await act();
  } catch (error) {
    if (!(error instanceof OperationFailed)) throw new ScenarioFailed('the scenario has a mistake', { cause: error });
  }
}

async function awaitPushes(people: readonly Person[]): Promise<number> {
  const got = await Promise.all(people.map((person) => person.awaitLastPush(drainMs).catch(() => false)));
  return got.filter((each) => !each).length;
}

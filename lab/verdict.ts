import { meanCpu, otherPrograms, type CpuSecond } from './cpu-meter.ts';
import type { LabResult } from './run.ts';

// Decides what a run proves. On a CPU-starved machine everything is late, which says little about Starling.

/** The share of the CPU that other programs may use. At 40%, median latency was 60 times that of an idle machine. */
const othersShareMax = 0.25;
/** Above this utilization, the CPU counts as saturated. */
const saturatedShare = 0.95;
/** Above this lag, latencies reflect the load generators as much as the servers. */
const clientLateMsMax = 20;
/** A subscriber that is missing an event waits longer than this after the load. In a shorter period, exiting processes dominate CPU use. */
const waitSecondsMin = 10;

export type Verdict = 'held' | 'broken' | 'not proven' | 'stopped early';
type Judged = Pick<LabResult, 'verified' | 'unverified' | 'load' | 'cpu' | 'about' | 'stoppedEarly'>;

export function judge(result: Judged): Verdict {
  const { verified, load, stoppedEarly } = result;
  if (stoppedEarly) return 'stopped early';
  if (verified === undefined) return 'not proven';
  if (!verified.sound) return 'broken';
  if (load.pushesMissing === 0) return 'held';
  // On a starved machine, missing events may only be late.
  return starvedBy(result) === undefined ? 'broken' : 'not proven';
}

export const exitCodes: Readonly<Record<Verdict, number>> = { held: 0, broken: 1, 'not proven': 3, 'stopped early': 130 };

/** In order of precedence: interrupted, broken, not proven. */
export function worseExitCode(one: number, other: number): number {
  const order = [exitCodes['stopped early'], exitCodes.broken];
  return order.find((code) => code === one || code === other) ?? Math.max(one, other);
}

/** Returns the CPU use of other programs, such as `1.5 of 2 cores`, if it was high enough to invalidate the latencies. */
export function takenByOthers(result: Pick<LabResult, 'cpu' | 'about'>): string | undefined {
  return excessiveOtherLoad(result, duringLoad(result));
}

function excessiveOtherLoad(result: Pick<LabResult, 'about'>, seconds: readonly CpuSecond[]): string | undefined {
  const [taken, cores] = [meanCpu(seconds)[otherPrograms] ?? 0, coresOf(result)];
  return taken > othersShareMax * cores ? `${taken.toFixed(1)} of ${cores} cores` : undefined;
}

/** Returns the cause if the machine was CPU-starved during or after the load. */
function starvedBy(result: Pick<LabResult, 'cpu' | 'about'>): string | undefined {
  const after = result.cpu.slice(result.about.seconds);
  const times = [duringLoad(result), ...(after.length >= waitSecondsMin ? [after] : [])];
  const others = times.map((seconds) => excessiveOtherLoad(result, seconds)).find((taken) => taken !== undefined);
  if (others !== undefined) return `other programs used ${others}`;
  const busy = times.map((seconds) => Object.values(meanCpu(seconds)).reduce((sum, cores) => sum + cores, 0));
  return Math.max(...busy) > saturatedShare * coresOf(result) ? 'the run saturated all cores' : undefined;
}

const duringLoad = ({ cpu, about }: Pick<LabResult, 'cpu' | 'about'>) => cpu.slice(0, about.seconds);

/** The machine description starts with the number of cores. */
export function coresOf({ about }: Pick<LabResult, 'about'>): number {
  return Number.parseInt(about.machine, 10);
}

export function verdictOf(result: LabResult): string {
  const { load } = result;
  const verdict = judge(result);
  if (verdict === 'stopped early') return 'Stopped early: the results are partial, and nothing was verified.';
  const errors = Object.values(load.whole.errors).reduce((sum, count) => sum + count, 0);
  const responses = Object.values(load.whole.operations).reduce((sum, { count }) => sum + count, 0);
  const invariants = {
    held: 'Every invariant held.',
    broken: 'AN INVARIANT IS BROKEN.',
    'not proven': `NOT PROVEN that every invariant held: ${whyNotProven(result)}.`,
  }[verdict];
  return [
    `${responses.toLocaleString('en-US')} responses in ${load.seconds} s, ${errors} errors.`,
    invariants,
    ...latencyWarnings(result),
  ].join(' ');
}

/** Returns whether the results need no warning. */
export function isClean(result: LabResult): boolean {
  return judge(result) === 'held' && latencyWarnings(result).length === 0;
}

function whyNotProven(result: LabResult): string {
  const { verified, unverified, load } = result;
  if (verified === undefined) return `starling verify produced no result (${unverified})`;
  const waiting = `${load.pushesMissing.toLocaleString('en-US')} subscribers were still waiting for their last post`;
  return `everything that arrived is correct, but ${waiting}, because ${starvedBy(result)}`;
}

function latencyWarnings(result: LabResult): string[] {
  const others = takenByOthers(result);
  if (others !== undefined) return [`THE LATENCIES ARE UNRELIABLE: other programs used ${others}. Stop them and run the experiment again.`];
  const late = result.load.clientLateP99;
  return late > clientLateMsMax ? [`The machine was too busy: the load generators lagged by up to ${late} ms (p99). Lower --rate.`] : [];
}

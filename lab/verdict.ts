import { meanCpu, otherPrograms } from './cpu-meter.ts';
import type { CpuSecond } from './cpu-meter.ts';
import type { LabResult } from './run.ts';

// What a run shows, and what it cannot show: a starved machine is late with everything, and then says little about Starling.

/** Which share of the cores others may take. With two fifths of them, half of the answers took sixty times as long as on a quiet machine. */
const othersShareMax = 0.25;
/** From this share on everybody waits for a processor. */
const fullShare = 0.95;
/** Above it, the latencies say as much about the clients as about the servers. */
const clientLateMsMax = 20;
/** Who misses a push waits longer. In a shorter time the programs that end count most. */
const waitSecondsMin = 10;

export type Verdict = 'held' | 'broken' | 'not proven' | 'stopped early';
type Judged = Pick<LabResult, 'verified' | 'unverified' | 'load' | 'cpu' | 'about' | 'stoppedEarly'>;

export function judge(result: Judged): Verdict {
  const { verified, load, stoppedEarly } = result;
  if (stoppedEarly) return 'stopped early';
  if (verified === undefined) return 'not proven';
  if (!verified.sound) return 'broken';
  if (load.pushesMissing === 0) return 'held';
  // What is still on its way may yet come, where nobody had the time to bring it.
  return starvedBy(result) === undefined ? 'broken' : 'not proven';
}

/** For the shell. */
export const exitCodes: Readonly<Record<Verdict, number>> = { held: 0, broken: 1, 'not proven': 3, 'stopped early': 130 };

/** Of several runs: that they were stopped counts most, then a broken invariant, then one that is not proven. */
export function worseExitCode(one: number, other: number): number {
  const order = [exitCodes['stopped early'], exitCodes.broken];
  return order.find((code) => code === one || code === other) ?? Math.max(one, other);
}

/** What other programs took, where it was so much that the latencies say nothing about Starling: `1.5 of 2 cores`. */
export function takenByOthers(result: Pick<LabResult, 'cpu' | 'about'>): string | undefined {
  return tooMuch(result, duringTurns(result));
}

function tooMuch(result: Pick<LabResult, 'about'>, seconds: readonly CpuSecond[]): string | undefined {
  const [taken, cores] = [meanCpu(seconds)[otherPrograms] ?? 0, coresOf(result)];
  return taken > othersShareMax * cores ? `${taken.toFixed(1)} of ${cores} cores` : undefined;
}

/** Why what was on its way could not come, during the turns or afterwards. */
function starvedBy(result: Pick<LabResult, 'cpu' | 'about'>): string | undefined {
  const after = result.cpu.slice(result.about.seconds);
  const times = [duringTurns(result), ...(after.length >= waitSecondsMin ? [after] : [])];
  const others = times.map((seconds) => tooMuch(result, seconds)).find((taken) => taken !== undefined);
  if (others !== undefined) return `other programs took ${others}`;
  const busy = times.map((seconds) => Object.values(meanCpu(seconds)).reduce((sum, cores) => sum + cores, 0));
  return Math.max(...busy) > fullShare * coresOf(result) ? 'the run needed more than all cores' : undefined;
}

const duringTurns = ({ cpu, about }: Pick<LabResult, 'cpu' | 'about'>) => cpu.slice(0, about.seconds);

/** The description of the machine begins with their number. */
function coresOf({ about }: Pick<LabResult, 'about'>): number {
  return Number.parseInt(about.machine, 10);
}

export function verdictOf(result: LabResult): string {
  const { load } = result;
  const verdict = judge(result);
  if (verdict === 'stopped early') return 'Stopped early: the figures are those until then, and nothing was verified.';
  const errors = Object.values(load.whole.errors).reduce((sum, count) => sum + count, 0);
  const answers = Object.values(load.whole.operations).reduce((sum, { count }) => sum + count, 0);
  const invariants = {
    held: 'Every invariant held.',
    broken: 'AN INVARIANT IS BROKEN.',
    'not proven': `NOT PROVEN that every invariant held: ${whyNotProven(result)}.`,
  }[verdict];
  return [
    `${answers.toLocaleString('en-US')} answers in ${load.seconds} s, ${errors} errors on the way.`,
    invariants,
    ...aboutLatencies(result),
  ].join(' ');
}

/** Whether its figures can be taken as they are. */
export function isClean(result: LabResult): boolean {
  return judge(result) === 'held' && aboutLatencies(result).length === 0;
}

function whyNotProven(result: LabResult): string {
  const { verified, unverified, load } = result;
  if (verified === undefined) return `starling verify came to no result (${unverified})`;
  const waiting = `${load.pushesMissing.toLocaleString('en-US')} subscribers still waited for their last post`;
  return `all that arrived is right, but ${waiting}, since ${starvedBy(result)}`;
}

function aboutLatencies(result: LabResult): string[] {
  const others = takenByOthers(result);
  if (others !== undefined) return [`THE LATENCIES ARE USELESS: other programs took ${others}. End them, and run this again.`];
  const late = result.load.clientLateP99;
  return late > clientLateMsMax ? [`The machine was too busy: its clients were late by up to ${late} ms (p99). Lower --rate.`] : [];
}

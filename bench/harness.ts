import { execFileSync } from 'node:child_process';
import { cpus, loadavg, platform, release, totalmem } from 'node:os';
import { spreadOf as rangeOf, type Spread as Range } from '../lab/spread.ts';
import type { Percentiles } from './load.ts';

/** One measurement: a row in the table and a bar in the chart. `subject` is Starling's figure. */
export interface Result {
  readonly scenario: string;
  readonly title: string;
  /** The value that is compared with the target, usually a ratio to the baseline. */
  readonly measured: Spread;
  /** `x` for a ratio, or a unit such as `B`. */
  readonly unit: string;
  /** Omitted for informational results. */
  readonly target?: Target;
  readonly subject?: Rate;
  /** The baseline. The key is part of `results.json`. */
  readonly floor?: Rate & { readonly what: string };
  readonly latencyMs?: Percentiles;
  readonly notes: readonly string[];
  /** Reasons to distrust the figure. */
  readonly warnings?: readonly string[];
}

export interface Rate {
  readonly median: number;
  readonly unit: string;
  /** The CPU time of all server processes per operation, in microseconds. */
  readonly cpuMicros?: number;
  /** The same for each round of the warm-up. */
  readonly warmUpCpuMicros?: readonly number[];
  /** The SQL statements per request. Those in the transactions of projections are counted separately. */
  readonly statements?: { readonly requests: number; readonly projections: number };
}

export interface Target {
  readonly kind: 'at least' | 'at most';
  readonly value: number;
}

export const atLeast = (value: number): Target => ({ kind: 'at least', value });
export const atMost = (value: number): Target => ({ kind: 'at most', value });

export interface Spread extends Range {
  readonly rounds: readonly number[];
}

export const spreadOf = (rounds: readonly number[]): Spread => ({ ...rangeOf(rounds), rounds });

export const median = (values: readonly number[]): number => spreadOf(values).median;

/** A value relative to its target: 1 meets it exactly, and more is better. */
export function targetRatio(value: number, target: Target): number {
  if (target.kind === 'at least') return value / target.value;
  // An upper limit may be zero, and a difference of two measurements may be negative.
  return value <= 0 ? Infinity : target.value / value;
}

export type Verdict = 'reached' | 'missed' | 'undecided';

/** A result is undecided if some of its rounds meet the target and others do not. Without a target, there is no verdict. */
export function verdictOf({ measured, target }: Result): Verdict | undefined {
  if (target === undefined) return undefined;
  const [atMin, atMax] = [measured.min, measured.max].map((value) => targetRatio(value, target) >= 1);
  if (atMin !== atMax) return 'undecided';
  return atMin ? 'reached' : 'missed';
}

export interface Round<Baseline = number, Subject = number> {
  readonly baseline: Baseline;
  readonly subject: Subject;
}

/**
 * Alternates between the baseline and Starling, swapping their order every round, so that drift (heat, other tenants, a growing log)
 * affects both equally. This is for jobs that run once, such as a replay. Loads need the warm-up of `measureSides`.
 */
export async function interleave<Baseline, Subject>(
  count: number,
  baseline: () => Promise<Baseline>,
  subject: () => Promise<Subject>,
): Promise<readonly Round<Baseline, Subject>[]> {
  const rounds: Round<Baseline, Subject>[] = [];
  for (let round = 0; round < count; round++) {
    if (round % 2 === 0) {
      const first = await baseline();
      rounds.push({ baseline: first, subject: await subject() });
    } else {
      const first = await subject();
      rounds.push({ subject: first, baseline: await baseline() });
    }
  }
  return rounds;
}

export interface RatioDescription extends Pick<Result, 'scenario' | 'title' | 'target'> {
  /** The unit of both sides. */
  readonly unit: string;
  readonly baselineDescription: string;
  readonly notes?: readonly string[];
}

export function ratioResult(about: RatioDescription, rounds: readonly Round[]): Result {
  return {
    scenario: about.scenario,
    title: about.title,
    measured: spreadOf(rounds.map((round) => round.subject / round.baseline)),
    unit: 'x',
    ...(about.target === undefined ? {} : { target: about.target }),
    subject: { median: median(rounds.map((round) => round.subject)), unit: about.unit },
    floor: { median: median(rounds.map((round) => round.baseline)), unit: about.unit, what: about.baselineDescription },
    notes: about.notes ?? [],
  };
}

/** The measurement environment. Absolute figures from different machines are not comparable. */
export interface Machine {
  readonly date: string;
  readonly node: string;
  readonly os: string;
  readonly cpu: string;
  readonly cores: number;
  readonly memoryGb: number;
  /** The one-minute load average before the benchmark started. */
  readonly loadBefore: number;
  readonly commit: string;
}

export interface Run {
  readonly machine: Machine;
  /** Describes the data set. */
  readonly data: string;
  readonly results: readonly Result[];
}

export function machine(): Machine {
  return {
    date: new Date().toISOString(),
    node: process.version,
    os: `${platform()} ${release()}`,
    cpu: cpus()[0]?.model.trim() ?? 'unknown',
    cores: cpus().length,
    memoryGb: Math.round(totalmem() / 2 ** 30),
    loadBefore: Math.round(loadavg()[0]! * 100) / 100,
    commit: commitOf(),
  };
}

function commitOf(): string {
  try {
    return execFileSync('git', ['describe', '--always', '--dirty'], { encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] }).trim();
  } catch {
    return 'unknown';
  }
}

import type { Latency } from '../../src/operations/load/distribution.ts';
import { spreadOf, type Result } from '../harness.ts';
import { figure } from '../table.ts';
import type { sumOf } from './load-generator.ts';

/** The client measurements during one phase of the run. */
export interface Phase extends ReturnType<typeof sumOf> {
  readonly name: string;
  /** The start time, in seconds since the load started. */
  readonly from: number;
  readonly seconds: number;
  /** Less than `seconds` if the load ended first. */
  readonly secondsUnderLoad: number;
  /** The node's peak memory up to the end of this phase. */
  readonly nodeMb: number;
  readonly remark?: string | undefined;
  readonly failure?: string;
}

export function lineOf(phase: Phase, quiet: Phase): string {
  const times = ({ p50, p99, max }: Latency, usual: Latency) =>
    `p50 ${figure(p50)}, p99 ${figure(p99)}, max ${figure(max)} ms${phase === quiet ? '' : ` (quiet ${figure(usual.p50)}, ${figure(usual.p99)})`}`;
  return [
    `${phase.name}: ${Math.round(phase.seconds)} s from second ${phase.from}`,
    phase.secondsUnderLoad < phase.seconds - 3 && `ONLY ${phase.secondsUnderLoad} s UNDER LOAD`,
    `${phase.errors} errors`,
    `pages ${times(phase.pages, quiet.pages)}`,
    `writes ${times(phase.writes, quiet.writes)}`,
    `node ${figure(phase.nodeMb)} MB`,
    phase.remark,
    phase.failure && `FAILED: ${phase.failure}`,
  ]
    .filter(Boolean)
    .join('; ');
}

export function resultsOf(whole: Phase, quiet: Phase, jobs: readonly Phase[]): Result[] {
  const increaseMs = ({ pages, writes }: Phase) => Math.max(0, pages.p99 - quiet.pages.p99, writes.p99 - quiet.writes.p99);
  const done = jobs.filter(({ failure, seconds, secondsUnderLoad }) => failure === undefined && secondsUnderLoad > seconds / 2);
  return [
    result('p99 of pages', whole.pages.p99, 'ms', 100, [lineOf(whole, quiet), lineOf(quiet, quiet)]),
    result('errors', whole.errors + Number(whole.failure !== undefined), 'errors', 0, []),
    result(
      'jobs that failed or outlasted the load',
      jobs.length - done.length,
      'jobs',
      0,
      jobs.filter((job) => !done.includes(job)).map((job) => lineOf(job, quiet)),
    ),
    ...done.map((job) => result(`p99 increase during ${job.name}`, increaseMs(job), 'ms', 50, [lineOf(job, quiet)])),
  ];
}

function result(title: string, value: number, unit: string, max: number, notes: readonly string[]): Result {
  return {
    scenario: 'busy-day',
    title: `busy day: ${title}`,
    measured: spreadOf([value]),
    unit,
    target: { kind: 'at most', value: max },
    notes,
  };
}

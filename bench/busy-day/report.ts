import type { Latency } from '../../src/operations/load/distribution.ts';
import { spreadOf } from '../harness.ts';
import type { Result } from '../harness.ts';
import { figure } from '../table.ts';
import type { sumOf } from './crowd.ts';

/** What people saw during a part of the day. */
export interface Phase extends ReturnType<typeof sumOf> {
  readonly name: string;
  /** The second of the load in which it began. */
  readonly from: number;
  readonly seconds: number;
  /** Fewer, where the load ended first. */
  readonly secondsUnderLoad: number;
  /** The most until its end. */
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
  const moreMs = ({ pages, writes }: Phase) => Math.max(0, pages.p99 - quiet.pages.p99, writes.p99 - quiet.writes.p99);
  const done = jobs.filter(({ failure, seconds, secondsUnderLoad }) => failure === undefined && secondsUnderLoad > seconds / 2);
  return [
    result('p99 of pages', whole.pages.p99, 'ms', 100, [lineOf(whole, quiet), lineOf(quiet, quiet)]),
    result('errors', whole.errors + Number(whole.failure !== undefined), 'errors', 0, []),
    result(
      'jobs that failed, or missed the load',
      jobs.length - done.length,
      'jobs',
      0,
      jobs.filter((job) => !done.includes(job)).map((job) => lineOf(job, quiet)),
    ),
    ...done.map((job) => result(`more at p99 during ${job.name}`, moreMs(job), 'ms', 50, [lineOf(job, quiet)])),
  ];
}

function result(title: string, value: number, unit: string, most: number, notes: readonly string[]): Result {
  return {
    scenario: 'busy-day',
    title: `busy day: ${title}`,
    measured: spreadOf([value]),
    unit,
    target: { kind: 'at most', value: most },
    notes,
  };
}

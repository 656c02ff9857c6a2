import { cpus } from 'node:os';
import type { Latency } from '../../src/operations/load/distribution.ts';
import { drawCharts } from '../chart.ts';
import { meanCpu } from '../cpu-meter.ts';
import { mergeFigures, mergeLatencies } from '../merge-results.ts';
import { answersChart, cpuChart, latencyCharts } from '../run-charts.ts';
import type { LabResult } from '../run.ts';
import { cores, countErrors, ms, thousands } from './figures.ts';
import type { LabPage } from './page.ts';

const steps = 10;
/** Who waits longer calls it slow. */
const patienceMs = 1_000;

/** A tenth of the run, in which the rate hardly changes. */
interface Step {
  /** Turns a second. */
  readonly offered: number;
  readonly answers: number;
  readonly latency: Latency;
  readonly errors: number;
  readonly cpu: Readonly<Record<string, number>>;
}

export const thousand: LabPage = {
  title: 'A thousand people on one machine',
  command: 'mix --clients 1000 --hosts 100 --rate 500 --ramp 50 --duration 50',
  setting: 'A thousand people on a hundred hosts read, like, repost and write ever faster, up to 500 turns a second.',
  found([{ result }]) {
    const all = stepsOf(result);
    const firstBad = all.findIndex(({ errors, latency }) => errors > 0 || latency.p99 > patienceMs);
    const [good, next] = [all[firstBad === -1 ? all.length - 1 : firstBad - 1], all[Math.max(0, firstBad)]!];
    const carried = good
      ? `Up to ${thousands(good.offered)} turns a second there was no error, and 99 % of the answers came within a second.`
      : `Already at ${thousands(next.offered)} turns a second some waited longer than a second, or saw an error.`;
    if (firstBad === -1) return `${carried} More was not tried.`;
    const busy = Object.entries(next.cpu).toSorted(([, one], [, other]) => other - one);
    const total = busy.reduce((sum, [, value]) => sum + value, 0);
    return `${carried} Then ${cores(total)} of ${cpus().length} were busy, most of all with ${busy
      .slice(0, 2)
      .map(([part, value]) => `${part} (${value.toFixed(1)})`)
      .join(' and ')}.`;
  },
  shown: 'Answers, latency and CPU while the load grows',
  picture: ([{ result }]) => drawCharts([answersChart(result), ...latencyCharts(result), cpuChart(result)]),
  table([{ result }]) {
    const parts = ['clients', 'gateways', 'actor nodes', 'PostgreSQL', 'NATS'];
    return {
      head: ['turns a second', 'answers', 'half within', '99 % within', 'errors', ...parts.map((part) => `cores: ${part}`)],
      rows: stepsOf(result).map(({ offered, answers, latency, errors, cpu }) => [
        thousands(offered),
        thousands(answers),
        ms(latency.p50),
        ms(latency.p99),
        errors,
        ...parts.map((part) => (cpu[part] ?? 0).toFixed(2)),
      ]),
    };
  },
  lessons: [
    'Once a system is full, a queue grows, and latency bends sharply upwards.',
    'Give more machines to the part that takes most CPU.',
  ],
};

function stepsOf({ about, load, cpu }: LabResult): Step[] {
  const long = about.seconds / steps;
  return Array.from({ length: steps }, (_, index) => {
    const [from, to] = [Math.round(index * long), Math.round((index + 1) * long)];
    const figures = mergeFigures(load.perSecond.slice(from, to).map((second) => second.figures));
    const latency = mergeLatencies(Object.values(figures.operations));
    const offered = about.rate * Math.min(1, ((index + 0.5) * long) / (about.ramp ?? about.seconds / 5));
    return { offered, answers: latency.count / (to - from), latency, errors: countErrors(figures), cpu: meanCpu(cpu.slice(from, to)) };
  });
}

import { cpus } from 'node:os';
import type { Latency } from '../../src/operations/load/distribution.ts';
import { drawCharts } from '../chart.ts';
import { meanCpu } from '../cpu-meter.ts';
import { mergeFigures, mergeLatencies } from '../merge-results.ts';
import { throughputChart, cpuChart, latencyCharts } from '../run-charts.ts';
import type { LabResult } from '../run.ts';
import { cores, countErrors, ms, thousands } from './figures.ts';
import type { LabPage } from './page.ts';

const steps = 10;
const p99MsMax = 1_000;

/** A tenth of the run, in which the rate hardly changes. */
interface Step {
  /** Actions per second. */
  readonly offered: number;
  readonly responses: number;
  readonly latency: Latency;
  readonly errors: number;
  readonly cpu: Readonly<Record<string, number>>;
}

export const thousand: LabPage = {
  title: '1,000 users on one machine',
  commands: ['mix --clients 1000 --hosts 10 --rate 500 --ramp 50 --duration 50'],
  setting: 'A thousand users on ten hosts read, like, repost and post at a rate that ramps up to 500 actions per second.',
  summary([{ result }]) {
    const all = stepsOf(result);
    const firstBad = all.findIndex(({ errors, latency }) => errors > 0 || latency.p99 > p99MsMax);
    const [good, next] = [all[firstBad === -1 ? all.length - 1 : firstBad - 1], all[Math.max(0, firstBad)]!];
    const capacity = good
      ? `Up to ${thousands(good.offered)} actions per second, there were no errors and p99 latency was under one second.`
      : `Even at ${thousands(next.offered)} actions per second, there were errors or p99 latency exceeded one second.`;
    if (firstBad === -1) return `${capacity} Higher rates were not tested.`;
    const busy = Object.entries(next.cpu).toSorted(([, one], [, other]) => other - one);
    const total = busy.reduce((sum, [, value]) => sum + value, 0);
    return `${capacity} At the next step, ${cores(total)} of ${cpus().length} were busy, mainly with ${busy
      .slice(0, 2)
      .map(([part, value]) => `${part} (${value.toFixed(1)})`)
      .join(' and ')}.`;
  },
  altText: 'Throughput, latency and CPU use as the load increases',
  chart: ([{ result }]) => drawCharts([throughputChart(result), ...latencyCharts(result), cpuChart(result)]),
  table([{ result }]) {
    const parts = ['clients', 'gateways', 'actor nodes', 'PostgreSQL', 'NATS'];
    return {
      head: ['actions per second', 'responses', 'p50', 'p99', 'errors', ...parts.map((part) => `cores: ${part}`)],
      rows: stepsOf(result).map(({ offered, responses, latency, errors, cpu }) => [
        thousands(offered),
        thousands(responses),
        ms(latency.p50),
        ms(latency.p99),
        errors,
        ...parts.map((part) => (cpu[part] ?? 0).toFixed(2)),
      ]),
    };
  },
  lessons: [
    'Once the system is saturated, requests queue up and latency rises sharply.',
    'A peak in throughput beyond saturation is an artifact: a load generator that gets too little CPU counts the responses of several seconds in one.',
    'To raise the limit, add machines for the component that uses the most CPU.',
  ],
};

function stepsOf({ about, load, cpu }: LabResult): Step[] {
  const stepSeconds = about.seconds / steps;
  return Array.from({ length: steps }, (_, index) => {
    const [from, to] = [Math.round(index * stepSeconds), Math.round((index + 1) * stepSeconds)];
    const figures = mergeFigures(load.perSecond.slice(from, to).map((second) => second.figures));
    const latency = mergeLatencies(Object.values(figures.operations));
    const offered = about.rate * Math.min(1, ((index + 0.5) * stepSeconds) / (about.ramp ?? about.seconds / 5));
    return { offered, responses: latency.count / (to - from), latency, errors: countErrors(figures), cpu: meanCpu(cpu.slice(from, to)) };
  });
}

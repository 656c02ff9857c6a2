import { counted } from '../../src/text/counted.ts';
import { drawBars } from '../bars.ts';
import { meanCpu, parts } from '../cpu-meter.ts';
import { mergeLatencies } from '../merge-results.ts';
import { operationsOf } from '../run-charts.ts';
import { judgeSaturation, saturatedPercent } from '../saturation.ts';
import { countErrors, ms, thousands } from './figures.ts';
import type { LabPage, PageResults } from './page.ts';

export const scaleOut: LabPage = {
  title: 'Scaling out',
  command:
    'mix --gateways 1,4 --actors 1,4 --cpu 10 --network none --clients 120 --hosts 4 --rate 1500 --in-flight 16 --warm-up 8000 --ramp 0 --duration 20',
  setting:
    'One or four gateways and one or four actor nodes serve 120 users over loopback. The users are spread evenly over the gateways. After a warm-up of 8,000 actions per gateway at full speed, each of these servers is limited to a tenth of a core, and the users keep 16 actions in flight per gateway. The projection node, NATS and PostgreSQL have no limit. A run is saturated if the gateways or the actor nodes use at least 90% of their limit, while the machine and every other part use at most 80% of their cores.',
  summary(results) {
    const all = figuresOf(results);
    const [smallest, largest] = [all[0]!, all.at(-1)!];
    const unsaturated = all.filter(({ saturation }) => !saturation.isSaturated).length;
    const saturation =
      unsaturated === 0
        ? 'Every run was saturated.'
        : `${unsaturated} of ${all.length} runs ${unsaturated === 1 ? 'was' : 'were'} not saturated, so these figures do not show the servers' capacity.`;
    const ratio = `${largest.name} served ${(largest.rate / smallest.rate).toFixed(1)} times as many responses as ${smallest.name}.`;
    return [ratio, ...fasterRunOf(all), ...gainOf(all, 'gateways', 'gateway'), ...gainOf(all, 'actors', 'actor node'), saturation].join(
      ' ',
    );
  },
  altText: 'Throughput with one and four servers of each role',
  chart: (results) =>
    drawBars({
      title: 'Responses',
      unit: 'per second',
      names: ['responses'],
      groups: figuresOf(results).map(({ name, rate }) => ({ name, values: [rate] })),
    }),
  overview: (results) => ({
    head: ['Servers', 'Responses per second', 'CPU of the gateways', 'CPU of the actor nodes', 'Saturated'],
    rows: figuresOf(results).map(({ name, rate, saturation: { gatewayPercent, actorPercent, isSaturated, reason } }) => [
      name,
      thousands(rate),
      `${gatewayPercent}%`,
      `${actorPercent}%`,
      isSaturated ? 'Yes' : `No: ${reason}`,
    ]),
  }),
  table: (results) => ({
    head: [
      'gateways',
      'actor nodes',
      'responses per second',
      'p50',
      'p99',
      'errors',
      'saturated',
      ...Object.values(parts).map((part) => `cores: ${part}`),
    ],
    rows: figuresOf(results).map(({ gateways, actors, rate, latency, errors, saturation, cpu }) => [
      gateways,
      actors,
      thousands(rate),
      ms(latency.p50),
      ms(latency.p99),
      errors,
      `${saturation.isSaturated ? 'yes' : 'no'} (${saturation.reason})`,
      ...Object.values(parts).map((part) => (cpu[part] ?? 0).toFixed(2)),
    ]),
  }),
  lessons: [
    'An extra gateway takes its share of the requests. Every gateway also follows the whole log and fills its own caches, and that part of the work is not shared.',
    'An extra actor node takes its share of the writes, which adds throughput only if the actor nodes are saturated. Otherwise it adds availability: when a node fails, fewer users wait.',
    'The runs take place one after another, so any change in the speed of the machine affects their ratios. On a shared machine, that can be a third or more.',
  ],
};

type RunFigures = ReturnType<typeof figuresOf>[number];

function figuresOf(results: PageResults) {
  return results.map(({ result }) => {
    const { about, load, cpu } = result;
    const { gateways, actors } = about;
    const latency = mergeLatencies(Object.values(load.whole.operations));
    // The last actions finish after the load, when the servers are no longer saturated.
    const seconds = operationsOf(result).slice(0, about.seconds);
    return {
      name: `${counted(gateways, 'gateway')} and ${counted(actors, 'actor node')}`,
      gateways,
      actors,
      rate: seconds.reduce((sum, { count }) => sum + count, 0) / seconds.length,
      latency,
      errors: countErrors(load.whole),
      saturation: judgeSaturation(result),
      cpu: meanCpu(cpu.slice(0, about.seconds)),
    };
  });
}

/** The ratio alone would suggest that the most servers were the fastest. */
function fasterRunOf(all: readonly RunFigures[]): string[] {
  const largest = all.at(-1)!;
  const fastest = all.reduce((best, run) => (run.rate > best.rate ? run : best), largest);
  if (fastest === largest) return [];
  return [
    `However, ${fastest.name} were faster, with ${thousands(fastest.rate)} responses per second against ${thousands(largest.rate)}.`,
    "These runs cannot show whether the extra servers or a change in the machine's speed caused that, so the gains are rough.",
  ];
}

/** Averages over every size of the other role, because a single pair of runs also shows changes in the machine's speed. */
function gainOf(all: readonly RunFigures[], role: 'gateways' | 'actors', server: string): string[] {
  const [fewest, most] = [all[0]![role], all.at(-1)![role]];
  if (fewest === most) return [];
  const runsWith = (servers: number) => all.filter((run) => run[role] === servers);
  const busiest = Math.max(
    ...runsWith(fewest).map(({ saturation }) => saturation[role === 'gateways' ? 'gatewayPercent' : 'actorPercent']),
  );
  if (busiest < saturatedPercent)
    return [`Extra ${server}s were not needed: ${counted(fewest, server)} used at most ${busiest}% of the CPU limit.`];
  const meanRate = (servers: number) => runsWith(servers).reduce((sum, { rate }) => sum + rate, 0) / runsWith(servers).length;
  const gain = Math.round((meanRate(most) - meanRate(fewest)) / (most - fewest));
  return [`Each extra ${server} ${gain < 0 ? 'cost' : 'added'} ${thousands(Math.abs(gain))} responses per second.`];
}

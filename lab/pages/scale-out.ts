import { counted } from '../../src/text/counted.ts';
import { drawBars } from '../bars.ts';
import { cpuLimitOf, limitedRoles, type LimitedRole } from '../cpu-limit.ts';
import { meanCpu, parts } from '../cpu-meter.ts';
import { mergeLatencies } from '../merge-results.ts';
import { groupRepeats, type RepeatedRuns } from '../repeats.ts';
import { operationsOf } from '../run-charts.ts';
import type { LabResult } from '../run.ts';
import { judgeSaturation } from '../saturation.ts';
import { formatSpread, medianOf, spreadOf } from '../spread.ts';
import { countErrors, ms, thousands } from './figures.ts';
import type { LabPage, PageResults } from './page.ts';

const shared = '--repeat 3 --network none --clients 120 --ramp 0 --duration 15';
const limitedGateways = `--cpu 10 --hosts 4 --rate 1000 --in-flight 16 --warm-up 2000 ${shared}`;

export const scaleOut: LabPage = {
  title: 'Scaling out',
  commands: [
    `mix --gateways 1,4 --actors 1 ${limitedGateways}`,
    `mix --gateways 4 --actors 4 ${limitedGateways}`,
    `posts --gateways 1 --actors 1,2,4 --actor-cpu 5 --hosts 1 --rate 1000 --in-flight 16 --warm-up 3000 ${shared}`,
  ],
  setting: [
    'In two experiments, 120 users connect over loopback, and CPU limits simulate small machines after a warm-up at full speed. The projection node, NATS and PostgreSQL have no limit.',
    'In the first (`mix`), the gateways are the bottleneck: the users mostly read, and each gateway and actor node gets a tenth of a core. In the second (`posts`), the actor nodes are the bottleneck: the users only post, each actor node gets a twentieth of a core, and the gateway has no limit. The warm-up and the actions in flight count per gateway in the first experiment, and per actor node in the second.',
    'Each configuration [runs three times](README.md#repeat-runs). The figures are medians, with the range in parentheses. CPU use is a share of the limit, or of one core for the gateway that has none. A run is saturated if the gateways or the actor nodes use at least 90% of their limit, while the machine and every other part use at most 80% of their cores.',
  ].join('\n\n'),
  summary(results) {
    const all = configurationsOf(results);
    const unsaturated = results.filter(({ result }) => !judgeSaturation(result).isSaturated).length;
    const saturation =
      unsaturated === 0
        ? 'Every run was saturated.'
        : `${unsaturated} of ${results.length} runs ${unsaturated === 1 ? 'was' : 'were'} not saturated, and may understate the servers' capacity.`;
    return [...limitedRoles.flatMap((role) => findingsOf(all.filter(({ bottleneck }) => bottleneck === role))), saturation].join(' ');
  },
  altText: 'Median and range of the throughput of each configuration',
  chart: (results) =>
    drawBars({
      title: 'Responses',
      unit: 'per second, median and range',
      names: limitedRoles.map((role) => `limited by ${parts[role]}`),
      groups: configurationsOf(results).map(({ name, bottleneck, rate }) => ({
        name,
        values: limitedRoles.map((role) => (role === bottleneck ? rate : undefined)),
      })),
    }),
  overview: (results) => ({
    head: ['Bottleneck', 'Servers', 'Responses per second', 'CPU of the gateways', 'CPU of the actor nodes', 'Saturated'],
    rows: configurationsOf(results).map(({ bottleneck, name, rate, runs }) => {
      const judged = runs.map(judgeSaturation);
      const reasons = judged.filter(({ isSaturated }) => !isSaturated).map(({ reason }) => reason);
      return [
        bottleneck === 'gateway' ? 'Gateways' : 'Actor nodes',
        name,
        formatSpread(rate, thousands),
        `${Math.round(medianOf(judged.map(({ gatewayPercent }) => gatewayPercent)))}%`,
        `${Math.round(medianOf(judged.map(({ actorPercent }) => actorPercent)))}%`,
        reasons.length === 0 ? 'Yes' : `Not in ${counted(reasons.length, 'run')}: ${[...new Set(reasons)].join(', ')}`,
      ];
    }),
  }),
  table: (results) => ({
    head: [
      ...['gateways', 'actor nodes', 'responses per second', 'p50', 'p99', 'errors', 'saturated'],
      ...Object.values(parts).map((part) => `cores: ${part}`),
      ...['bottleneck', 'round', 'median of all rounds', 'min', 'max'],
    ],
    rows: configurationsOf(results).flatMap(({ bottleneck, rate, runs }) =>
      runs.map((run, round) => [...cellsOf(run), parts[bottleneck], round + 1, ...[rate.median, rate.min, rate.max].map(thousands)]),
    ),
  }),
  lessons: [
    'An extra gateway takes its share of the requests. Every gateway also follows the whole log and fills its own caches, and that part of the work is not shared.',
    'An extra actor node takes its share of the writes, which adds throughput only if the actor nodes are saturated. Otherwise it adds availability: when a node fails, fewer users wait.',
    'Compare the rows of one experiment, and do not extrapolate them to a whole core. Heartbeats, garbage collection and the JIT compiler, which is still at work after the warm-up, all count against these small limits. They also make single runs vary, as does the speed of a shared machine.',
  ],
};

type Configuration = ReturnType<typeof configurationOf>;

const configurationsOf = (results: PageResults) => groupRepeats(results).map(configurationOf);

function configurationOf({ runs }: RepeatedRuns) {
  const { about } = runs[0]!;
  const bottleneck: LimitedRole = cpuLimitOf(about, 'gateway') === undefined ? 'actors' : 'gateway';
  const servers = { gateway: counted(about.gateways, 'gateway'), actors: counted(about.actors, 'actor node') };
  return { name: `${servers.gateway} and ${servers.actors}`, bottleneck, servers, rate: spreadOf(runs.map(rateOf)), runs };
}

function rateOf(result: LabResult): number {
  // The last actions finish after the load, when the servers are no longer saturated.
  const seconds = operationsOf(result).slice(0, result.about.seconds);
  return seconds.reduce((sum, { count }) => sum + count, 0) / seconds.length;
}

function cellsOf(result: LabResult): (string | number)[] {
  const { about, load, cpu } = result;
  const { p50, p99 } = mergeLatencies(Object.values(load.whole.operations));
  const { isSaturated, reason } = judgeSaturation(result);
  const used = meanCpu(cpu.slice(0, about.seconds));
  return [
    ...[about.gateways, about.actors, thousands(rateOf(result)), ms(p50), ms(p99), countErrors(load.whole)],
    `${isSaturated ? 'yes' : 'no'} (${reason})`,
    ...Object.values(parts).map((part) => (used[part] ?? 0).toFixed(2)),
  ];
}

/** Says what more servers of the limiting role achieved in one experiment, and then what more servers of the other role added. */
function findingsOf(experiment: readonly Configuration[]): string[] {
  const [smallest, largest] = [experiment[0], experiment.at(-1)];
  if (smallest === undefined || largest === undefined) return [];
  const role = smallest.bottleneck;
  const otherRole = role === 'gateway' ? 'actors' : 'gateway';
  const scaled = experiment.findLast(({ servers }) => servers[otherRole] === smallest.servers[otherRole])!;
  return [
    ...(scaled === smallest ? [] : [`When the ${parts[role]} were the bottleneck, ${comparisonOf(scaled, smallest, role)}.`]),
    ...(scaled === largest ? [] : [`Behind ${scaled.servers[role]}, ${comparisonOf(largest, scaled, otherRole)}.`]),
  ];
}

function comparisonOf(more: Configuration, fewer: Configuration, role: LimitedRole): string {
  const ratio = (more.rate.median / fewer.rate.median).toFixed(1);
  const comparison = `${more.servers[role]} served ${ratio} times as many responses as ${fewer.servers[role]}`;
  if (more.runs.length === 1) return `${comparison}, in a single run`;
  const rangesOverlap = more.rate.min <= fewer.rate.max && fewer.rate.min <= more.rate.max;
  return rangesOverlap ? `${comparison}, which is within the variation between runs` : comparison;
}

import { drawCharts } from '../chart.ts';
import { mergeFigures, mergeLatencies } from '../merge-results.ts';
import { throughputChart, latencyCharts, deliveryChart } from '../run-charts.ts';
import type { LabResult } from '../run.ts';
import { judge, type Verdict } from '../verdict.ts';
import { errorsOf, ms } from './figures.ts';
import type { LabPage } from './page.ts';

/** The seconds before a fault serve as its baseline. */
const baselineSeconds = 5;

const names: Readonly<Record<string, string>> = {
  actors: 'an actor node',
  gateway: 'a gateway',
  'the cluster of client': 'five clients',
  nats: 'a NATS server, which is also killed',
};

const outcomes: Readonly<Record<Verdict, string>> = {
  held: 'no acknowledged write was lost or duplicated',
  broken: 'DATA WAS LOST OR DUPLICATED',
  'not proven': 'it is NOT PROVEN that nothing was lost',
  'stopped early': 'the run was stopped',
};

export const partitions: LabPage = {
  title: 'Network partitions',
  commands: ['partitions --clients 60 --rate 40 --ramp 0 --duration 100'],
  setting:
    'While 60 users are active, an actor node, a gateway, a group of clients and a NATS server are disconnected in turn, for ten seconds each.',
  summary([{ result }]) {
    const longest = Math.max(...impactOf(result).map(({ response }) => response));
    return `The slowest request took ${ms(longest)}, and ${outcomes[judge(result)]}.`;
  },
  altText: 'Throughput, latency and delivery latency, with the four partitions marked',
  chart: ([{ result }]) => drawCharts([throughputChart(result), ...latencyCharts(result), deliveryChart(result)]),
  table: ([{ result }]) => ({
    head: ['cut off for 10 s', 'throughput, relative to before', 'max response time', 'max delivery latency', 'errors seen by clients'],
    rows: impactOf(result).map(({ what, share, response, push, errors }) => [
      what,
      `${Math.round(100 * share)} %`,
      ms(response),
      ms(push),
      errors,
    ]),
  }),
  lessons: [
    '**Actor node**: writes by its users wait until its shards fail over to another node. Reads are unaffected.',
    '**Gateway**: its clients wait. A load balancer would send them to another gateway.',
    '**Clients**: they retry mutations with the same `commandId` and resume their subscriptions.',
    '**NATS server**: writes wait until the other two servers have a leader.',
    'A ten-second partition can cause a longer wait, because TCP doubles its timeout after each retransmission.',
  ],
};

/** Measures the impact of each fault, up to the start of the next. */
function impactOf({ faults, load: { perSecond } }: LabResult) {
  const figures = (from: number, to?: number) =>
    mergeFigures(perSecond.slice(Math.max(0, Math.floor(from)), to && Math.ceil(to)).map((each) => each.figures));
  const rate = (from: number, to: number) => mergeLatencies(Object.values(figures(from, to).operations)).count / (to - from);
  return faults.map(({ at, from, to }, index) => {
    const until = figures(from, faults[index + 1]?.from);
    const [, role = ''] = /^(.*?)\d+$/.exec(at) ?? [];
    return {
      what: names[role] ?? at,
      share: rate(from, to) / rate(from - baselineSeconds, from),
      response: mergeLatencies(Object.values(until.operations)).max,
      push: until.pushes.max,
      errors: errorsOf(until),
    };
  });
}

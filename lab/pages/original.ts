import { drawCharts } from '../chart.ts';
import { mergeLatencies } from '../merge-results.ts';
import { throughputChart, latencyCharts } from '../run-charts.ts';
import { errorsOf, ms, thousands } from './figures.ts';
import type { LabPage } from './page.ts';

const names: Readonly<Record<string, string>> = { home: 'read the home timeline', post: 'write a post', follow: 'follow a user' };

export const original: LabPage = {
  title: '100 users on 7 Mbit/s links',
  commands: ['signup-follow-feed --gateways 4 --clients 100 --client-mbit 7 --rate 25 --duration 25'],
  setting:
    'Twenty groups of five clients share four gateways. Each user signs up, posts, follows the others in their group, and reads their timeline.',
  summary([{ result }]) {
    const { whole, seconds } = result.load;
    const all = mergeLatencies(Object.values(whole.operations));
    return `Starling served ${thousands(all.count)} responses in ${Math.round(seconds)} seconds, with a median latency of ${ms(all.p50)}, a p99 of ${ms(all.p99)}, and ${errorsOf(whole)}.`;
  },
  altText: 'Throughput and latency over time',
  chart: ([{ result }]) => drawCharts([throughputChart(result), ...latencyCharts(result)]),
  table: ([{ result }]) => ({
    head: ['operation', 'responses', 'p50', 'p99', 'max'],
    rows: Object.entries(result.load.whole.operations).map(([name, { count, p50, p99, max }]) => [
      names[name] ?? name,
      thousands(count),
      ...[p50, p99, max].map(ms),
    ]),
  }),
  lessons: [
    'Posting takes longer than reading a timeline, because a post goes through an actor and must be synced to the event log.',
    'Try lower values of `--client-mbit`. Once the client links are the bottleneck, more servers do not help.',
  ],
};

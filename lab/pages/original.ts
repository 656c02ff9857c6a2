import { drawCharts } from '../chart.ts';
import { mergeLatencies } from '../merge-results.ts';
import { answersChart, latencyCharts } from '../run-charts.ts';
import { errorsOf, ms, thousands } from './figures.ts';
import type { LabPage } from './page.ts';

const names: Readonly<Record<string, string>> = { home: 'read one’s feed', post: 'write a post', follow: 'follow somebody' };

export const original: LabPage = {
  title: 'A hundred people at 7 Mbit/s',
  command: 'signup-follow-feed --gateways 4 --clients 100 --client-mbit 7 --duration 25',
  setting: 'Twenty clusters of five clients share four gateways. Everybody signs up, posts, follows its cluster, and reads its feed.',
  found([{ result }]) {
    const { whole, seconds } = result.load;
    const all = mergeLatencies(Object.values(whole.operations));
    return `${thousands(all.count)} answers in ${Math.round(seconds)} seconds, half of them within ${ms(all.p50)} and 99 % within ${ms(all.p99)}, with ${errorsOf(whole)}.`;
  },
  shown: 'Answers and latency, second by second',
  picture: ([{ result }]) => drawCharts([answersChart(result), ...latencyCharts(result)]),
  table: ([{ result }]) => ({
    head: ['What people do', 'answers', 'half within', '99 % within', 'longest'],
    rows: Object.entries(result.load.whole.operations).map(([name, { count, p50, p99, max }]) => [
      names[name] ?? name,
      thousands(count),
      ...[p50, p99, max].map(ms),
    ]),
  }),
  lessons: [
    'A post takes longer than a feed: it also needs an actor, and the log must have it on disk.',
    'Try `--client-mbit 0.2`: now people wait for the line, and no server can help.',
  ],
};

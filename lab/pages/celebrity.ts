import { drawCharts } from '../chart.ts';
import { cpuChart, deliveryChart } from '../run-charts.ts';
import { ms, thousands } from './figures.ts';
import type { LabPage } from './page.ts';

export const celebrity: LabPage = {
  title: 'Fan-out to 1,000 subscribers',
  commands: ['celebrity --clients 1001 --hosts 10 --rate 1000 --duration 30'],
  setting: 'One user posts about once per second. A thousand followers on ten hosts receive the posts through subscriptions.',
  summary([
    {
      result: { toLast, load },
    },
  ]) {
    return `${thousands(toLast.count)} posts produced ${thousands(load.whole.pushes.count)} subscription events. A post reached its last subscriber after a median of ${ms(toLast.p50)}, and after ${ms(toLast.max)} at most.`;
  },
  altText: 'Delivery latency and CPU use over time',
  chart: ([{ result }]) => drawCharts([deliveryChart(result), cpuChart(result)]),
  table: ([
    {
      result: { toLast, load },
    },
  ]) => ({
    head: ['latency from the post to', 'p50', 'p90', 'p99', 'max'],
    rows: [
      ['each subscriber', ...[load.whole.pushes.p50, load.whole.pushes.p90, load.whole.pushes.p99, load.whole.pushes.max].map(ms)],
      ['the last subscriber', ...[toLast.p50, toLast.p90, toLast.p99, toLast.max].map(ms)],
    ],
  }),
  lessons: [
    'A post is stored once, however many followers its author has. Each gateway builds the subscription event once and sends it to all its subscribers.',
    'Judge fan-out by the last subscriber, because the median hides the slowest deliveries.',
  ],
};

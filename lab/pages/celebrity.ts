import { drawCharts } from '../chart.ts';
import { cpuChart, pushChart } from '../run-charts.ts';
import { ms, thousands } from './figures.ts';
import type { LabPage } from './page.ts';

export const celebrity: LabPage = {
  title: 'One writes, a thousand read at once',
  command: 'celebrity --clients 1001 --hosts 100 --rate 1000 --duration 30',
  setting: 'A thousand people on a hundred hosts are subscribed to one, who posts about once a second.',
  found([
    {
      result: { toLast, load },
    },
  ]) {
    return `${thousands(toLast.count)} posts became ${thousands(load.whole.pushes.count)} pushes. The last follower had a post after ${ms(toLast.p50)} (median), and after ${ms(toLast.max)} at worst.`;
  },
  shown: 'Push delay and CPU, second by second',
  picture: ([{ result }]) => drawCharts([pushChart(result), cpuChart(result)]),
  table: ([
    {
      result: { toLast, load },
    },
  ]) => ({
    head: ['From the post until', 'half within', '90 % within', '99 % within', 'longest'],
    rows: [
      ['one subscriber has it', ...[load.whole.pushes.p50, load.whole.pushes.p90, load.whole.pushes.p99, load.whole.pushes.max].map(ms)],
      ['all subscribers have it', ...[toLast.p50, toLast.p90, toLast.p99, toLast.max].map(ms)],
    ],
  }),
  lessons: [
    'A post is stored once, however famous its author. The gateway makes its push once, and sends it a thousand times.',
    'The last subscriber says more about a system than the median does.',
  ],
};

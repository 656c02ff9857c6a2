import { drawBars } from '../bars.ts';
import { meanCpu } from '../cpu-meter.ts';
import { mergeLatencies } from '../merge-results.ts';
import { countErrors, ms, thousands } from './figures.ts';
import type { LabPage, PageResults } from './page.ts';

export const scaleOut: LabPage = {
  title: 'More servers',
  command: 'mix --nodes 1,2,4 --cpu 10 --clients 40 --hosts 8 --rate 80 --duration 12',
  setting: 'Forty people use one, two, then four gateways and actor nodes, with a tenth of a core each.',
  found(results) {
    const all = figuresOf(results);
    const each = (of: (one: (typeof all)[number]) => string) => all.map(of).join(', ');
    return `With ${each(({ nodes }) => String(nodes))} of each, ${each(({ rate }) => thousands(rate))} answers came a second, half of them within ${each(({ latency }) => ms(latency.p50))}.`;
  },
  shown: 'Answers a second with one, two and four servers of each kind',
  picture: (results) =>
    drawBars({
      title: 'Answers',
      unit: 'a second',
      names: ['answers'],
      groups: figuresOf(results).map(({ nodes, rate }) => ({ name: `${nodes} of each`, values: [rate] })),
    }),
  table: (results) => ({
    head: ['gateways and actor nodes', 'answers a second', 'half within', '99 % within', 'errors', 'cores: gateways', 'cores: actor nodes'],
    rows: figuresOf(results).map(({ nodes, rate, latency, errors, cpu }) => [
      `${nodes} and ${nodes}`,
      thousands(rate),
      ms(latency.p50),
      ms(latency.p99),
      errors,
      ...['gateways', 'actor nodes'].map((part) => (cpu[part] ?? 0).toFixed(2)),
    ]),
  }),
  lessons: [
    'Gateways share nothing, and each user belongs to one actor node. So more servers carry more, while database, log and cores keep up.',
    'Where servers are too slow, a queue grows: compare answers a second before latencies.',
  ],
};

function figuresOf(results: PageResults) {
  return results.map(({ result: { about, load, cpu } }) => {
    const latency = mergeLatencies(Object.values(load.whole.operations));
    return {
      nodes: about.gateways,
      rate: latency.count / load.seconds,
      latency,
      errors: countErrors(load.whole),
      cpu: meanCpu(cpu.slice(0, about.seconds)),
    };
  });
}

import { drawBars } from '../bars.ts';
import { findBusiest } from '../busiest.ts';
import { meanCpu, parts } from '../cpu-meter.ts';
import { mergeLatencies } from '../merge-results.ts';
import { countErrors, ms, thousands } from './figures.ts';
import type { LabPage, PageResults } from './page.ts';

const servers = [parts.gateway, parts.actors, parts.projector, parts.nats, parts.db];

export const scaleOut: LabPage = {
  title: 'Scaling out',
  command: 'mix --nodes 1,2,4 --cpu 10 --clients 40 --hosts 8 --rate 200 --duration 12',
  setting:
    'Forty users are served by one, two and then four pairs of a gateway and an actor node. Each of these is limited to a tenth of a core. The projection node, NATS and PostgreSQL have no limit, and their CPU use is compared with one core.',
  summary(results) {
    const all = figuresOf(results);
    const each = (of: (one: (typeof all)[number]) => string) => new Intl.ListFormat('en-GB').format(all.map(of));
    const isSamePart = all.every(({ busiest }) => busiest.part === all[0]!.busiest.part);
    const part = isSamePart ? all[0]!.busiest.part : each(({ busiest }) => busiest.part);
    return `With ${each(({ nodes }) => String(nodes))} servers of each role, throughput was ${each(({ rate }) => thousands(rate))} responses per second, and median latency was ${each(({ latency }) => ms(latency.p50))}. The busiest part (${part}) used ${each(({ busiest }) => `${busiest.percent}%`)} of its CPU.`;
  },
  altText: 'Throughput with one, two and four servers of each role',
  chart: (results) =>
    drawBars({
      title: 'Responses',
      unit: 'per second',
      names: ['responses'],
      groups: figuresOf(results).map(({ nodes, rate }) => ({ name: `${nodes} of each`, values: [rate] })),
    }),
  table: (results) => ({
    head: [
      'gateways and actor nodes',
      'responses per second',
      'p50',
      'p99',
      'errors',
      'busiest part',
      ...servers.map((part) => `cores: ${part}`),
    ],
    rows: figuresOf(results).map(({ nodes, rate, latency, errors, busiest, cpu }) => [
      `${nodes} and ${nodes}`,
      thousands(rate),
      ms(latency.p50),
      ms(latency.p99),
      errors,
      `${busiest.part} (${busiest.percent}%)`,
      ...servers.map((part) => (cpu[part] ?? 0).toFixed(2)),
    ]),
  }),
  lessons: [
    'Gateways share no state, and each user belongs to one actor node. More servers therefore add throughput until the database, the log or the machine is saturated.',
    'On overloaded servers, latency mostly measures the growing queue, so compare throughput first.',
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
      busiest: findBusiest({ about, cpu }),
      cpu: meanCpu(cpu.slice(0, about.seconds)),
    };
  });
}

import { drawCharts } from '../chart.ts';
import { mergeFigures, mergeLatencies } from '../merge-results.ts';
import { answersChart, latencyCharts, pushChart } from '../run-charts.ts';
import type { LabResult } from '../run.ts';
import { judge } from '../verdict.ts';
import type { Verdict } from '../verdict.ts';
import { errorsOf, ms } from './figures.ts';
import type { LabPage } from './page.ts';

/** Seconds before a fault, to compare with. */
const before = 5;

const names: Readonly<Record<string, string>> = {
  actors: 'an actor node',
  gateway: 'a gateway',
  'the cluster of client': 'five clients',
  nats: 'a NATS machine, which also loses its programs',
};

const outcomes: Readonly<Record<Verdict, string>> = {
  held: 'nothing that was acknowledged is lost or doubled',
  broken: 'SOMETHING WAS LOST OR DOUBLED',
  'not proven': 'it is NOT PROVEN that nothing was lost',
  'stopped early': 'the run was stopped',
};

export const partitions: LabPage = {
  title: 'Cut off',
  command: 'partitions --clients 60 --rate 40 --ramp 0 --duration 100',
  setting: 'While sixty people use the network, four parts are cut off for ten seconds each.',
  found([{ result }]) {
    const longest = Math.max(...awayOf(result).map(({ answer }) => answer));
    return `Somebody waited ${ms(longest)} at most, and ${outcomes[judge(result)]}.`;
  },
  shown: 'Answers, latency and push delay, with the four cuts marked',
  picture: ([{ result }]) => drawCharts([answersChart(result), ...latencyCharts(result), pushChart(result)]),
  table: ([{ result }]) => ({
    head: [
      'cut off for 10 s',
      'answers meanwhile, of those before',
      'longest wait for an answer',
      'longest wait for a push',
      'errors that clients met',
    ],
    rows: awayOf(result).map(({ what, share, answer, push, errors }) => [
      what,
      `${Math.round(100 * share)} %`,
      ms(answer),
      ms(push),
      errors,
    ]),
  }),
  lessons: [
    '**Actor node**: writers wait until others take its users. Readers notice nothing.',
    '**Gateway**: its clients wait. A proxy would send them to another.',
    '**Clients** repeat commands under the same id, and resume subscriptions.',
    '**NATS machine**: writes wait until the other two have a leader.',
    'Ten seconds can become more: TCP doubles its pause before each attempt.',
  ],
};

/** What people noticed of each fault, until the next one came. */
function awayOf({ faults, load: { perSecond } }: LabResult) {
  const figures = (from: number, to?: number) =>
    mergeFigures(perSecond.slice(Math.max(0, Math.floor(from)), to && Math.ceil(to)).map((each) => each.figures));
  const rate = (from: number, to: number) => mergeLatencies(Object.values(figures(from, to).operations)).count / (to - from);
  return faults.map(({ at, from, to }, index) => {
    const until = figures(from, faults[index + 1]?.from);
    const [, role = ''] = /^(.*?)\d+$/.exec(at) ?? [];
    return {
      what: names[role] ?? at,
      share: rate(from, to) / rate(from - before, from),
      answer: mergeLatencies(Object.values(until.operations)).max,
      push: until.pushes.max,
      errors: errorsOf(until),
    };
  });
}

import { drawBars } from '../bars.ts';
import type { LinkResult } from '../drive.ts';
import type { LabResult } from '../run.ts';
import { ms } from './figures.ts';
import type { LabPage } from './page.ts';

export const lines: LabPage = {
  title: 'Network delay and packet loss',
  commands: ['lines --clients 45 --rate 90 --duration 60'],
  setting:
    'One of 45 users posts twice per second, and the others follow that user. Their links have a one-way delay of 0, 10 or 100 ms, and lose 0, 1 or 5% of packets.',
  summary([{ result }]) {
    const all = linksOf(result);
    const [best, worst] = [all[0]!, all.at(-1)!];
    return `On the best links, reading a timeline takes ${ms(homeOf(best).p50)}, and a post reaches the last subscriber in ${ms(best.toLast.p50)}. On the worst, they take ${ms(homeOf(worst).p50)} and ${ms(worst.toLast.p50)} (medians).`;
  },
  altText: 'Median latency by link delay and packet loss',
  chart: ([{ result }]) =>
    drawBars({
      title: 'Median latency',
      unit: 'ms',
      names: ['reading a timeline', 'post to the last subscriber'],
      groups: linksOf(result).map((link) => ({ name: nameOf(link), values: [homeOf(link).p50, link.toLast.p50] })),
    }),
  table: ([{ result }]) => ({
    head: ['link', 'timeline: p50', 'p99', 'post to the last subscriber: p50', 'p99'],
    rows: linksOf(result).map((link) => [nameOf(link), ...[homeOf(link).p50, homeOf(link).p99, link.toLast.p50, link.toLast.p99].map(ms)]),
  }),
  lessons: [
    'A query makes a round trip, so the delay counts twice. A subscription event travels only one way.',
    'The median hides packet loss. A lost packet blocks everything behind it until TCP retransmits it, which often takes 200 ms.',
  ],
};

const homeOf = ({ whole }: LinkResult) => whole.operations['home']!;

function linksOf({ lines: all }: LabResult): LinkResult[] {
  return all.toSorted((one, other) => one.shape!.delay_ms - other.shape!.delay_ms || one.shape!.loss - other.shape!.loss);
}

function nameOf({ shape }: LinkResult): string {
  return `${shape!.delay_ms} ms, ${shape!.loss}% loss`;
}

import { drawBars } from '../bars.ts';
import type { LineResult } from '../drive.ts';
import type { LabResult } from '../run.ts';
import { ms } from './figures.ts';
import type { LabPage } from './page.ts';

export const lines: LabPage = {
  title: 'Good and bad lines',
  command: 'lines --clients 90 --rate 360 --duration 30',
  setting:
    'Ninety people follow one who posts four times a second. Their lines have 0, 10 or 100 ms each way, and lose 0, 1 or 5 % of the packets.',
  found([{ result }]) {
    const all = linesOf(result);
    const [best, worst] = [all[0]!, all.at(-1)!];
    return `On the best lines a timeline takes ${ms(homeOf(best).p50)}, and the last subscriber has a post after ${ms(best.toLast.p50)}. On the worst it takes ${ms(homeOf(worst).p50)} and ${ms(worst.toLast.p50)} (medians).`;
  },
  shown: 'What people wait for, by the kind of their line',
  picture: ([{ result }]) =>
    drawBars({
      title: 'Half of them within',
      unit: 'ms',
      names: ['reading a timeline', 'a post until the last subscriber has it'],
      groups: linesOf(result).map((line) => ({ name: nameOf(line), values: [homeOf(line).p50, line.toLast.p50] })),
    }),
  table: ([{ result }]) => ({
    head: ['line', 'timeline: half within', '99 % within', 'post to the last subscriber: half within', '99 % within'],
    rows: linesOf(result).map((line) => [nameOf(line), ...[homeOf(line).p50, homeOf(line).p99, line.toLast.p50, line.toLast.p99].map(ms)]),
  }),
  lessons: [
    'A delay counts twice for who reads, and once for a push.',
    'The median hides loss. A lost packet holds up all behind it until TCP sends it again, often for 200 ms.',
  ],
};

const homeOf = ({ whole }: LineResult) => whole.operations['home']!;

function linesOf({ lines: all }: LabResult): LineResult[] {
  return all.toSorted((one, other) => one.shape!.delay_ms - other.shape!.delay_ms || one.shape!.loss - other.shape!.loss);
}

function nameOf({ shape }: LineResult): string {
  return `${shape!.delay_ms} ms, ${shape!.loss} % lost`;
}

import type { Batch } from '../../network/reporting/trackers/message.ts';

const blocks = ['▁', '▂', '▃', '▄', '▅', '▆', '▇', '█'];
const secondsShown = 40;

/** How many messages came in each of the last seconds, as a line with a small chart. */
export class RateLine {
  private readonly seconds: number[] = [];
  private current = 0;
  private seen = 0;
  private kept = 0;
  private lost = 0;

  count({ seen, dropped }: Batch, kept: number): void {
    this.current += seen;
    this.seen += seen;
    this.kept += kept;
    this.lost += dropped;
  }

  total(): string {
    return `${this.kept} kept of ${this.seen}${this.lost === 0 ? '' : `, at least ${this.lost} lost`}`;
  }

  /** `columns`: a longer line would stay on the terminal. */
  nextSecond(columns: number): string {
    this.seconds.push(this.current);
    this.current = 0;
    if (this.seconds.length > secondsShown) this.seconds.shift();
    const most = Math.max(1, ...this.seconds);
    const chart = this.seconds.map((count) => blocks[Math.round((count / most) * (blocks.length - 1))]).join('');
    const text = ` ${this.seconds.at(-1)} a second, ${this.total()}`;
    return `${chart.slice(-Math.max(1, columns - 1 - text.length))}${text}`;
  }
}

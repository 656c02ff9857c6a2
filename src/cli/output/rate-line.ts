import type { Batch } from '../../network/monitoring/trackers/message.ts';

const blocks = ['▁', '▂', '▃', '▄', '▅', '▆', '▇', '█'];
const secondsShown = 40;

/** A status line with a sparkline of the messages received per second. */
export class RateLine {
  private readonly seconds: number[] = [];
  private current = 0;
  private seen = 0;
  private matched = 0;
  private lost = 0;

  count({ seen, dropped }: Batch, matched: number): void {
    this.current += seen;
    this.seen += seen;
    this.matched += matched;
    this.lost += dropped;
  }

  total(): string {
    return `${this.matched} of ${this.seen} matched${this.lost === 0 ? '' : `, at least ${this.lost} lost`}`;
  }

  /** The line is shortened to fit `columns`, because a wrapped line could not be erased. */
  nextSecond(columns: number): string {
    this.seconds.push(this.current);
    this.current = 0;
    if (this.seconds.length > secondsShown) this.seconds.shift();
    const peak = Math.max(1, ...this.seconds);
    const chart = this.seconds.map((count) => blocks[Math.round((count / peak) * (blocks.length - 1))]).join('');
    const text = ` ${this.seconds.at(-1)} per second, ${this.total()}`;
    return `${chart.slice(-Math.max(1, columns - 1 - text.length))}${text}`;
  }
}

import type { Clock } from '../../../platform/clock.ts';
import type { PeriodicJob } from './job.ts';

interface Expiry<Row> extends Pick<PeriodicJob, 'name' | 'intervalMs' | 'firstMs' | 'failure' | 'sends'> {
  /** The rows that expire next, in that order. Leave out those whose command would be rejected, or they would hold up the others. */
  selectNext(): Promise<readonly Row[]>;
  /** Sends a command. Every gateway does, so the actor must ignore all but the first. */
  expire(row: Row): Promise<unknown>;
}

/** Gives the read model time to drop the rows that have just expired. */
const delayMsMin = 1_000;

/** A job that ends things at their due time, in milliseconds since the epoch. Only what is due within `intervalMs` of its creation can be late. */
export function expiryJob<Row extends { readonly due: number }>(clock: Clock, { selectNext, expire, ...job }: Expiry<Row>): PeriodicJob {
  return {
    ...job,
    async run(signal) {
      const rows = await selectNext();
      for (const row of rows) {
        if (row.due > clock.now() || signal.aborted) return Math.max(row.due - clock.now(), delayMsMin);
        await expire(row);
      }
      return rows.length > 0 ? delayMsMin : Infinity;
    },
  };
}

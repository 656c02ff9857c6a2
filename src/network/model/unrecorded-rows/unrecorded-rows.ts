import type { GatewayServices } from '../../../gateway/context.ts';

// An unrecorded row holds a setting that is in a state table, but not yet in the log. A crash can leave one in an outbox (see
// `outbox-relay.ts`), and the data of 0.2.0 has many. Each is recorded as events, and removed when the read model has them. Code that
// changes such a setting without an outbox first calls `recordKeyNow`, so a row is never newer than an event.
//
// The remaining rows are the only record of progress, so the work resumes after a crash, and starts again after an old backup is
// restored. A query must read the read model and the unrecorded rows in one statement, or else read the rows first.

export type UnrecordedRowServices = Pick<GatewayServices, 'database' | 'commands' | 'caughtUp' | 'logId' | 'logTail' | 'clock'>;

/** Moves one kind of unrecorded rows into the log. List it under `unrecordedRows` in `feature.ts`. */
export interface UnrecordedRows<Services = UnrecordedRowServices> {
  /** A noun phrase for `starling status`. */
  readonly description: string;
  /** SQL that selects an indexed column `key` from the remaining rows. Rows with the same key, such as a user id, are recorded together. */
  readonly selectKeys: string;
  /**
   * Reads the rows of a key and appends their events. It may run repeatedly and on several nodes at once, and the rows may be gone.
   *
   * It must append nothing if the stream has ever had an event for the same setting, even a redacted one. The actor's state or an expected
   * version has to ensure that, because actors forget old command ids and erasure removes them.
   */
  readonly record: (services: Services, key: string) => Promise<void>;
  /** SQL that removes the unrecorded values of the keys in the array `$1`, so that `selectKeys` no longer finds them. */
  readonly clear: string;
}

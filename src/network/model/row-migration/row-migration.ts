import type { GatewayServices } from '../../../gateway/context.ts';

// Earlier versions kept some settings only in state tables. These legacy rows move into the log in three phases:
//
// 1. While a node of an earlier version is running, every node reads and writes the rows.
// 2. Once every node can read the events, the rows are frozen. Each row is recorded as events, and removed when the read model has them.
//    A change first migrates the rows that it affects, so a row is never newer than an event.
// 3. No rows are left.
//
// The remaining rows are the only record of progress, so the migration resumes after a crash, and starts again after an old backup is
// restored. A query must read the read model and the legacy rows in one statement, or else read the rows first.

/** The generation of the events that replace legacy rows. */
export const migrationGeneration = 5;

export type MigrationServices = Pick<GatewayServices, 'database' | 'commands' | 'caughtUp' | 'logId' | 'logTail' | 'clock'> & {
  readonly cluster: Pick<GatewayServices['cluster'], 'nodes' | 'understands'>;
};

/** Moves one kind of legacy rows into the log. List it under `rowMigrations` in `feature.ts`. */
export interface RowMigration<Services = MigrationServices> {
  /** A noun phrase for `starling status`. */
  readonly description: string;
  /** SQL that selects an indexed column `key` from the remaining rows. Rows with the same key, such as a user id, migrate together. */
  readonly selectKeys: string;
  /**
   * Reads the rows of a key and appends their events. It may run repeatedly and on several nodes at once, and the rows may be gone.
   *
   * It must append nothing if the stream has ever had an event for the same setting, even a redacted one. The actor's state or an expected
   * version has to ensure that, because actors forget old command ids and erasure removes them.
   */
  readonly record: (services: Services, key: string) => Promise<void>;
  /** SQL that removes the legacy values of the keys in the array `$1`, so that `selectKeys` no longer finds them. */
  readonly clear: string;
}

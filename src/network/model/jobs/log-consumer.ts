import type { RecordedCommit } from '../../../events/event-log.ts';
import type { MaybePromise } from '../../../platform/maybe-promise.ts';
import type { StateTableSql } from '../../../projections/migrate-schema.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import type { ProjectionName } from '../../../projections/projection.ts';
import type { StateTable } from '../declarations/state-table.ts';
import type { JobServices } from './job.ts';
import type { Position } from '../../../events/position.ts';

/**
 * Turns each commit into rows of a state table, such as a queue, exactly once. Unlike a read model, it has a checkpoint that no replay
 * touches and no backup contains, because what it has caused cannot be taken back.
 */
export interface LogConsumer {
  /** A noun phrase, for logs and the manual. */
  readonly name: string;
  /** The table for its checkpoint, which is created for it. */
  readonly checkpoints: `starling.${string}`;
  /**
   * Where to start without a checkpoint: the first time, and after a restore, a recovery or the loss of the database. With a function, it starts
   * at the beginning. The function runs in the transaction that creates the checkpoint, to note where the repeated commits end.
   */
  readonly afterLostCheckpoint: 'start-at-end' | 'start-at-beginning' | ((db: Queryable, end: Position) => Promise<unknown>);
  /**
   * If the log has lost commits that were consumed, the checkpoint moves back to its end, and new commits reuse their positions. A function
   * runs in that transaction, to repair the rows whose packed position is `firstLost` or later.
   */
  readonly afterLostCommits: 'keep-rows' | ((db: Queryable, firstLost: number) => Promise<unknown>);
  /** Only gateways load them. */
  readonly steps: () => Promise<{ readonly steps: CreateSteps<unknown> }>;
}

export type CreateSteps<Rows, Services = JobServices> = (services: Services) => MaybePromise<ConsumerSteps<Rows>>;

export interface ConsumerSteps<Rows> {
  /** How often to look for new commits. The default is one second. */
  readonly intervalMs?: number;
  /** Bounds the rows of one transaction. The default is one batch of the log. */
  readonly commitsMax?: number;
  /** The read models that must have applied the commits before `collect` sees them. */
  readonly after: readonly ProjectionName[];
  /**
   * Runs before each round, which then covers only the commits that already existed. While it returns `paused`, the checkpoint stays. A
   * packed position skips the commits up to there.
   */
  resume?(): Promise<'paused' | 'at-checkpoint' | number>;
  /** Works out what to save. It may see a commit again after a failure, or on another gateway. */
  collect(commits: readonly RecordedCommit[]): MaybePromise<Rows>;
  /** Runs in the transaction that moves the checkpoint, so it takes effect once. It must use only `db`. */
  save(db: Queryable, rows: Rows): Promise<unknown>;
  /** Runs after that transaction, for example to wake a sender. */
  onSaved?(rows: Rows): void;
}

export function checkpointTableOf({ name, checkpoints }: LogConsumer): StateTable {
  return {
    name: checkpoints,
    description: `the progress of ${name}`,
    notInLogBecause: 'a rebuild must not do anything twice',
    backup: 'none',
    onAccountDeletion: 'keep',
    expiry: 'never',
    onErasure: { skipBecause: 'it stores nothing about users' },
    dependsOnPositions: true,
  };
}

/** Runs after the features' own migrations, which may have created the table with more columns. */
export function checkpointTableSqlOf({ checkpoints }: LogConsumer): StateTableSql {
  const sql = `create table if not exists ${checkpoints} (log_id text primary key, place bigint not null);`;
  return { name: checkpoints, schema: 'starling', sql };
}

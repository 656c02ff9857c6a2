import { limits } from '../../../config/limits.ts';
import type { Database } from '../../../projections/postgres/database.ts';
import type { RecoveryRule } from './recovery.ts';

/** Declares how backups, recovery, account deletion, retention and erasure treat a table that cannot be rebuilt from the log. */
export type StateTable = Policies & (BackedUp | { readonly backup: 'none' });

/** A timer for a lease that its holder renews, or that covers one request. */
export const leaseWait = { waitMsMax: 10 * 60_000 };

/** A timer for the next attempt of a queued job, which the other side can postpone with `Retry-After`. */
export const retryWait = { waitMsMax: limits.deliveryRetryAfterMsMax };

interface BackedUp {
  /**
   * The rows that a backup includes; `where` is an SQL condition. Leave out what must not take effect twice, such as queued email and single-use
   * links. `log copy` carries all rows regardless, because a copy continues where its source stopped.
   */
  readonly backup: 'all' | { readonly where: string; readonly description: string };
  readonly onRecovery: RecoveryRule;
}

interface Policies {
  /** Qualified with the schema. */
  readonly name: string;
  /** A noun phrase that tells an operator what is lost with the table. */
  readonly description: string;
  /** Why the data is not an event, for docs/reference/data.md. A setting belongs in the log, so that it survives the loss of the database. */
  readonly notInLogBecause: string;
  /** The column that holds the owner's user id, if the cleanup job should delete the rows of deleted accounts. */
  readonly onAccountDeletion: { readonly deleteBy: string } | 'by-feature' | 'keep';
  /** With `by-feature`: the column that holds the owner's user id. `log copy --forget` uses it to omit the rows of deleted accounts. */
  readonly owner?: string;
  /**
   * For rows without an owner column: `log copy --forget` omits a row if it omits its parent. The column `by` references the column `key`
   * of `table`.
   */
  readonly parent?: { readonly table: string; readonly key: string; readonly by: string };
  /** The column by which the cleanup job finds expired rows: a `timestamptz`, or a `bigint` of milliseconds since the epoch. */
  readonly expiry: { readonly timestamp: string } | { readonly epochMs: string } | 'by-feature' | 'never';
  /**
   * The `timestamptz` columns that hold up work, each with the furthest that it is ever set ahead. A later time was written by a wrong
   * clock. The cleanup job then ends a wait, such as a lease or a backoff, and restarts a lifetime.
   */
  readonly timers?: Readonly<Record<string, { readonly waitMsMax: number } | { readonly lifetimeMsMax: number }>>;
  /**
   * Deleted rows remain in PostgreSQL's files, so erasure must rewrite every table that can contain personal text. It first applies
   * `onAccountDeletion` and `expiry`. Use `rewriteAfter` to remove anything else, such as rows whose policy is `by-feature`.
   */
  readonly onErasure: 'rewrite' | { readonly rewriteAfter: (database: Database) => Promise<unknown> } | { readonly skipBecause: string };
  /**
   * Set if the rows, or rows that they reference, contain log positions. Such rows become invalid if copying the log changes its positions.
   */
  readonly dependsOnPositions?: true;
}

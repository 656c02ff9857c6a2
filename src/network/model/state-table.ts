/** What backups, account deletion and retention do with a table that cannot be rebuilt from the log. */
export interface StateTable {
  /** Qualified with the schema. */
  readonly name: string;
  /** A noun phrase that tells an operator what is lost with the table. */
  readonly description: string;
  /**
   * The rows that a backup includes; `where` is an SQL condition. Leave out what must not take effect twice, such as queued email and single-use
   * links. `log copy` carries all rows regardless, because a copy continues where its source stopped.
   */
  readonly backup: 'all' | 'none' | { readonly where: string; readonly description: string };
  /** The column that holds the owner's user id, if the cleanup job should delete the rows of deleted accounts. */
  readonly onAccountDeletion: { readonly deleteBy: string } | 'by-feature' | 'keep';
  /** With `by-feature`: the column that holds the owner's user id. `log copy --forget` leaves out the rows of deleted accounts by it. */
  readonly owner?: string;
  /** For rows that have no owner column: they are left out with the row of `table` whose column `key` equals their column `by`. */
  readonly parent?: { readonly table: string; readonly key: string; readonly by: string };
  /** The column by which the cleanup job finds expired rows: a `timestamptz`, or a `bigint` of milliseconds since the epoch. */
  readonly expiry: { readonly timestamp: string } | { readonly epochMs: string } | 'by-feature' | 'never';
  /** Set if the rows, or rows that they reference, contain log positions. They are invalid beside a copy of the log that has other positions. */
  readonly dependsOnPositions?: true;
}

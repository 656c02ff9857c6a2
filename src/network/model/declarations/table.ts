import { table, type ColumnTypes, type Table, type TableDeclaration } from '../../../projections/tables/table.ts';
import { type RemovalPolicy, withRemovalPolicy } from './post-removal.ts';

/** What happens to the rows of a read-model table when an account is deleted. */
export type DeletionPolicy<Column extends string = string> =
  /** Rows that have the user's id in any of these columns are deleted at once. The key or an index must begin with each column. */
  | { readonly deleteBy: readonly Column[] }
  /** The table handles events such as `PostDeleted` and `UserUnfollowed`, which `account-cleanup.ts` applies in small batches. */
  | 'in-batches'
  /** The table handles `AccountDeleted` itself. */
  | 'by-feature'
  | { readonly keepBecause: string };

export interface ReadModelTable extends Table {
  readonly onAccountDeletion: DeletionPolicy;
}

/** Declares a table that is built from the log. It needs no backup, because a replay restores it. */
export function readModelTable<const Columns extends ColumnTypes>(
  declared: TableDeclaration<Columns> & {
    readonly onAccountDeletion: DeletionPolicy<NoInfer<keyof Columns & string>>;
    readonly onPostRemoval?: RemovalPolicy<NoInfer<keyof Columns & string>>;
  },
): ReadModelTable {
  const { onAccountDeletion: policy } = declared;
  const plain = { ...withRemovalPolicy(table<Columns>(declared), declared.onPostRemoval), onAccountDeletion: policy };
  if (typeof policy === 'string' || !('deleteBy' in policy)) return plain;
  return {
    ...plain,
    removedBy: { ...plain.removedBy, AccountDeleted: (_, { user }) => policy.deleteBy.map((column) => ({ [column]: user })) },
  };
}

import type { DomainEvent, EventType } from '../../events/event-types.ts';
import type { UserId } from '../../events/ids.ts';
import type { TableSql } from '../projection.ts';

// A read model table is declared in one place: its columns, and the events that insert, delete and update its rows.
// All SQL that creates and writes the table is generated from that declaration.

export interface TableShape<Columns extends ColumnTypes = ColumnTypes> {
  readonly name: string;
  /**
   * Maps column names to SQL types. The special type `count` is a counter, maintained by another table's `countedIn`.
   * Supply a value for a `text[]` column as a space-separated string.
   */
  readonly columns: Columns;
  readonly key: readonly (keyof Columns & string)[];
  /** Maps index names to the SQL that follows `on schema.table`. */
  readonly indexes?: Readonly<Record<string, string>>;
  readonly uniqueIndexes?: Readonly<Record<string, string>>;
  /** The PostgreSQL fillfactor, in percent. Lower it for rows that are updated often. */
  readonly fillfactor?: number;
}

/** A table that is built from user events. Every row has a `place` column with the log position of the event that inserted it. */
export interface Table<Columns extends ColumnTypes = ColumnTypes, Whole = Row, Part = Row> extends TableShape<Columns> {
  /** Also applies the events of streams that belong to no user. Their handlers must not use `EventContext.user`. */
  readonly readsSystemStreams?: boolean;
  /** Returns the rows that an event inserts. A row whose key already exists is skipped. */
  readonly addedBy: ByEvent<Whole | readonly Whole[]>;
  /**
   * An SQL condition under which a row is not inserted. Refer to the row as `new`, and prefix table names with `schema.`.
   * Write alternatives as a list. A replay can turn each into a join, whereas `or` would make it scan a whole table for every row.
   */
  readonly unless?: string | readonly string[];
  /** A query that selects from `batch` and returns the rows to insert. Use it for columns that depend on existing rows. */
  readonly completedBy?: string;
  /** With `appendedByReplay`, a replay runs `completedBy` at the end, on the rows that match this condition. */
  readonly completedAfterLoad?: string;
  /** Removes the rows with these values, if they are older than the event. */
  readonly removedBy?: ByEvent<Part | readonly Part[]>;
  /** Enables soft deletion: instead of deleting a row, sets this nullable column to the place of the first event that removes it. */
  readonly keepsRemovedIn?: keyof Columns & string;
  /** Returns a row's key and its new values. A reapplied event does not affect a row that was inserted after it. */
  readonly changedBy?: ByEvent<Part | readonly Part[]>;
  /**
   * The columns that `addedBy` overwrites in an existing row. If an event both adds a row and changes these columns to the same values, one
   * statement then does both. Do not combine this with `countedIn`, which would count the existing row again.
   */
  readonly upserts?: readonly (keyof Columns & string)[];
  /**
   * Maintains counters in other tables. With `{ 'users.game_count': 'player_id' }`, each row increments `game_count` of the user whose id
   * is in `player_id`. That column must be the first column of an index. With `{ by: 'player_id', where: 'won' }`, only the rows that
   * match the SQL condition count. The columns in that condition must never change.
   * A table cannot count its own rows this way, because a statement does not see the rows that it inserts.
   */
  readonly countedIn?: Readonly<Record<`${string}.${string}`, CountedBy<keyof Columns & string>>>;
  /**
   * Maintains a table with the number of rows for each combination of the columns `by`, which `changedBy` may change. That table has `by` as
   * its key, the column `total`, and no events. It has no row with a total of 0, and rows with a null in `by` are not counted.
   * This table needs a key of several columns, and cannot have `upserts` or `hiding`.
   */
  readonly totaledIn?: Totals<keyof Columns & string>;
  /**
   * Set this for a large table whose events never insert a duplicate key. A replay then inserts without conflict checks, and builds the
   * keys and indexes at the end, which halves its time.
   */
  readonly appendedByReplay?: boolean;
  /** Takes rows out of the table for as long as their subject is hidden. See hidden-rows.ts. */
  readonly hiding?: RowHiding<keyof Columns & string>;
}

export interface RowHiding<Column extends string = string> {
  /** The column with the subject's id. The key or an index must begin with it. */
  readonly by: Column;
  /** An SQL condition that limits which rows are hidden. */
  readonly where?: string;
  /** The events that can insert, change or delete rows of a hidden subject. */
  readonly alsoWrittenBy?: readonly EventType[];
  /** Other columns by which hidden rows are looked up. */
  readonly indexed?: readonly Column[];
}

export interface Totals<Column extends string = string> {
  readonly table: string;
  readonly by: readonly Column[];
}

type CountedBy<Column> = Column | { readonly by: Column; readonly where: string };

export type ColumnTypes = Readonly<Record<string, string>>;
type Value = string | number | boolean | null;
export type Row = Readonly<Record<string, Value>>;

/** The columns that an event handler supplies: all except `place` and the counters. */
type Filled<Columns> = {
  readonly [Name in keyof Columns as Name extends 'place' ? never : Columns[Name] extends 'count' ? never : Name]: Value;
};
export type ByEvent<Result> = {
  readonly [Type in EventType]?: (event: Extract<DomainEvent, { readonly type: Type }>, context: EventContext) => Result;
};

export interface EventContext {
  /** The owner of the event's stream. */
  readonly user: UserId;
  /** Milliseconds since the epoch. */
  readonly time: number;
  /** The event's packed position in the log. See `packPosition`. */
  readonly place: number;
}

export type TableDeclaration<Columns extends ColumnTypes> = Table<Columns, Filled<Columns>, Partial<Filled<Columns>>>;

/** Declares a table, and type-checks its event handlers against its columns. */
export function table<const Columns extends ColumnTypes>(declared: TableDeclaration<Columns>): Table {
  return declared as unknown as Table;
}

export function toTableSql({ name, columns, key, indexes = {}, uniqueIndexes = {}, fillfactor }: TableShape): TableSql {
  const lines = Object.entries(columns).map(([column, type]) => `${column} ${type === 'count' ? 'bigint not null' : type}`);
  const all = { [`${name}_pkey`]: `(${key.join(', ')})`, ...uniqueIndexes };
  return {
    name,
    create: `create table schema.${name} (${lines.join(', ')})${fillfactor === undefined ? '' : ` with (fillfactor = ${fillfactor})`}`,
    indexes: [
      ...Object.entries(all).map(([index, on]) => `create unique index ${index} on schema.${name} ${on}`),
      ...Object.entries(indexes).map(([index, on]) => `create index ${index} on schema.${name} ${on}`),
    ],
    key: `alter table schema.${name} add primary key using index ${name}_pkey`,
  };
}

/** The net effect of a batch on one table. The changes are applied in the order of these fields. */
export interface RowChanges {
  readonly removed: readonly Row[];
  readonly added: readonly Row[];
  readonly changed: readonly Row[];
}

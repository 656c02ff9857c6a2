import type { DomainEvent, EventType } from '../../events/event-types.ts';
import type { UserId } from '../../events/ids.ts';
import type { TableSql } from '../projection.ts';

// A table of a projection is declared in one file: its columns, and which events add, remove and change its rows.
// All SQL that makes and writes it comes from that declaration.

export interface TableShape<Columns extends ColumnTypes = ColumnTypes> {
  readonly name: string;
  /**
   * Names and SQL types. The type `count` is a number of rows of another table, which names this column in its `countedIn`. A value of the type `text[]`
   * is a text with a space between the elements.
   */
  readonly columns: Columns;
  readonly key: readonly (keyof Columns & string)[];
  /** What follows `on schema.table` in SQL. */
  readonly indexes?: Readonly<Record<string, string>>;
  readonly uniqueIndexes?: Readonly<Record<string, string>>;
  /** Part of each page that is filled at first, in percent: for rows that change often. */
  readonly fillfactor?: number;
}

/** A table whose rows come from events of users. Each has a column `place`: the place in the log of the event that added the row. */
export interface Table<Columns extends ColumnTypes = ColumnTypes, Whole = Row, Part = Row> extends TableShape<Columns> {
  /** A row whose key is there already is left out. */
  readonly addedBy: ByEvent<Whole | readonly Whole[]>;
  /**
   * SQL of a condition under which a row is left out; `new` is the row, and `schema.` stands before names of tables.
   * Alternatives are a list: a replay makes a join of each, while with `or` it would read a whole table for each row.
   */
  readonly unless?: string | readonly string[];
  /** For columns that follow from older rows: a query that gives the new rows, from those in `batch`. */
  readonly completedBy?: string;
  /** With `appendedByReplay`, a replay completes rows at its end: those that meet this condition. */
  readonly completedAfterLoad?: string;
  /** Removes the rows with these values, if they are older than the event. */
  readonly removedBy?: ByEvent<Part | readonly Part[]>;
  /** Then no row is removed: this column, null at first, gets the place of the first event that would have removed it. */
  readonly keepsRemovedIn?: keyof Columns & string;
  /** The key of a row and its new values. What an event says again for a row that is newer changes nothing. */
  readonly changedBy?: ByEvent<Part | readonly Part[]>;
  /**
   * `{ 'users.game_count': 'player_id' }`: each row counts there, for the user whose id is in this column. An index must begin with the column.
   * A table cannot count its own rows this way, since a statement does not see the rows that it adds.
   */
  readonly countedIn?: Readonly<Record<`${string}.${string}`, keyof Columns & string>>;
  /**
   * For a table with many rows, whose events never add a row that is there already. A replay then adds rows without looking for
   * earlier ones, and makes keys and indexes last: that takes half the time.
   */
  readonly appendedByReplay?: boolean;
}

export type ColumnTypes = Readonly<Record<string, string>>;
type Value = string | number | boolean | null;
export type Row = Readonly<Record<string, Value>>;

/** What an event says of a row: not its place, which is known, nor its counts. */
type Filled<Columns> = {
  readonly [Name in keyof Columns as Name extends 'place' ? never : Columns[Name] extends 'count' ? never : Name]: Value;
};
export type ByEvent<Result> = {
  readonly [Type in EventType]?: (event: Extract<DomainEvent, { readonly type: Type }>, about: EventAbout) => Result;
};

export interface EventAbout {
  /** Whose event it is. */
  readonly user: UserId;
  /** Milliseconds since the epoch. */
  readonly time: number;
  /** In the log. */
  readonly place: number;
}

export type TableDeclaration<Columns extends ColumnTypes> = Table<Columns, Filled<Columns>, Partial<Filled<Columns>>>;

/** Gives the columns of a declaration their types. */
export function table<const Columns extends ColumnTypes>(declared: TableDeclaration<Columns>): Table {
  return declared as unknown as Table;
}

export function sqlOf({ name, columns, key, indexes = {}, uniqueIndexes = {}, fillfactor }: TableShape): TableSql {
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

/** What the events of a batch come to for one table. Carried out in this order. */
export interface RowChanges {
  readonly removed: readonly Row[];
  readonly added: readonly Row[];
  readonly changed: readonly Row[];
}

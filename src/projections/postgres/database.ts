// The interface through which Starling uses PostgreSQL. `pg-database.ts` implements it with the `pg` package.

export interface Statement {
  /** A named statement is prepared once per connection. Omit the name for statements that run rarely. */
  readonly name?: string;
  readonly text: string;
  readonly values?: readonly unknown[];
  /** Makes PostgreSQL reject a text with several statements, which it otherwise accepts if there are no values. */
  readonly queryMode?: 'extended';
}

/** A single statement whose result is ignored. */
export interface Write extends Statement {
  readonly values?: readonly (string | null)[];
}

/** Runs queries, either on a connection pool or inside a transaction. */
export interface Queryable {
  query<Row extends object>(statement: Statement): Promise<Row[]>;
  /** Available with the `deferring` option. Buffers statements until the next query or the commit, which fails if any of them fails. */
  readonly defer?: ((statements: readonly Write[]) => void) | undefined;
  /** Available in transactions without the `deferring` option. */
  readonly copy?: (() => Copy) | undefined;
}

/** Runs `COPY … FROM STDIN` and `COPY … TO STDOUT` in constant memory, without a timeout. */
export interface Copy {
  from(text: string, chunks: AsyncIterable<Buffer>): Promise<void>;
  to(text: string, write: (chunk: Buffer) => Promise<void>): Promise<void>;
}

/** Runs statements in order, stopping at the first failure. Defers them if `db` supports it. */
export async function runAll(db: Queryable, statements: readonly Write[]): Promise<void> {
  if (db.defer) db.defer(statements);
  else for (const statement of statements) await db.query(statement);
}

export interface TransactionOptions {
  readonly isolation?: 'read committed' | 'repeatable read';
  readonly readOnly?: boolean;
  /** Defaults to true. Projections turn it off, because they can reapply any events that a crash rolls back. */
  readonly synchronousCommit?: boolean;
  /** Disables timeouts, for long jobs such as indexing a large table. */
  readonly noTimeout?: boolean;
  /**
   * Enables `Queryable.defer`. On a busy node each round trip costs an event loop iteration, and a fully deferred transaction needs only one.
   */
  readonly deferring?: boolean;
  /** Uses cached generic plans. For statements with few rows, planning each time would cost more than executing. */
  readonly isSmall?: boolean;
}

export interface Database extends Queryable {
  /** The maximum number of concurrent queries and transactions. */
  readonly poolSize: number;
  /** Commits when `work` resolves, rolls back when it throws. */
  transaction<T>(options: TransactionOptions, work: (db: Queryable) => Promise<T>): Promise<T>;
  /** Runs a statement that cannot be part of a transaction, such as `VACUUM`, with its own timeouts. */
  maintain(text: string, timeouts: { readonly lockMs: number; readonly statementMs: number }): Promise<void>;
  /**
   * Listens on a channel, and returns a function that stops listening. After `onLost`, notifications may have been missed, and you must
   * listen again.
   */
  listen(channel: string, onMessage: (payload: string) => void, onLost: (cause: unknown) => void): Promise<() => Promise<void>>;
  /** Returns true while so many callers are waiting for a connection that new work should be delayed. */
  isBusy(): boolean;
  close(): Promise<void>;
}

/** Wraps a database so that none of its statements has a timeout. */
export function withoutTimeouts(database: Database): Database {
  const transaction: Database['transaction'] = (options, work) => database.transaction({ ...options, noTimeout: true }, work);
  return { ...database, transaction, query: (statement) => transaction({}, (db) => db.query(statement)) };
}

/** PostgreSQL is unreachable or closed the connection. The operation may or may not have completed, and can be retried. */
export class DatabaseUnavailable extends Error {
  readonly code = 'DATABASE_UNAVAILABLE';
  override readonly name = 'DatabaseUnavailable';
}

// Builders for PostgreSQL array literals. The driver would escape every element, which is wasted on the thousands of ids and numbers in a
// batch.

/** Does not escape, so use it only for ids, numbers and constants. */
export function plainArray(values: readonly (string | number | bigint | boolean | null)[]): string {
  return `{${values.map((value) => value ?? 'null').join(',')}}`;
}

export function textArray(values: readonly (string | null)[]): string {
  return `{${values.map((value) => (value === null ? 'null' : `"${value.replace(/["\\]/g, String.raw`\$&`)}"`)).join(',')}}`;
}

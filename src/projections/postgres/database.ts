// What the rest of Starling needs of a PostgreSQL. `pg-database.ts` offers it with npm `pg`.

export interface Statement {
  /** A statement with a name is prepared once for each connection. Leave it out for what runs rarely. */
  readonly name?: string;
  readonly text: string;
  readonly values?: readonly unknown[];
}

/** A single statement whose rows nobody reads. */
export interface Write extends Statement {
  readonly values?: readonly (string | null)[];
}

/** One connection inside a transaction. */
export interface Session {
  query<Row extends object>(statement: Statement): Promise<Row[]>;
  /** With the option `deferring`: they are sent before the next query, or with the commit. That one fails if one of them does. */
  readonly defer?: ((statements: readonly Write[]) => void) | undefined;
}

/** In their order, until one fails. They are deferred where the session can. */
export async function runAll(session: Session, statements: readonly Write[]): Promise<void> {
  if (session.defer) session.defer(statements);
  else for (const statement of statements) await session.query(statement);
}

export interface TransactionOptions {
  readonly isolation?: 'read committed' | 'repeatable read';
  readonly readOnly?: boolean;
  /** Defaults to true. Projections turn it off, since they can repeat what a crash takes back. */
  readonly synchronousCommit?: boolean;
  /** For jobs that take long, such as making an index over a large table: no time limit ends them. */
  readonly unlimited?: boolean;
  /** On a busy node each wait for an answer takes a turn of the event loop. A transaction that defers all its statements waits once. */
  readonly deferring?: boolean;
  /** Its statements have few rows, so plans that are made once serve them. To plan them each time costs more than to carry them out. */
  readonly isSmall?: boolean;
}

export interface Database extends Session {
  /** Commits when `work` resolves, rolls back when it throws. */
  transaction<T>(options: TransactionOptions, work: (session: Session) => Promise<T>): Promise<T>;
  /** Returns what ends it. `onLost`: the connection broke, and messages may have been missed. To go on, listen again. */
  listen(channel: string, onMessage: (payload: string) => void, onLost: (cause: unknown) => void): Promise<() => Promise<void>>;
  /** True while so many wait for a connection that more work had better not begin. */
  isBusy(): boolean;
  close(): Promise<void>;
}

/** For a job whose statements may all take long. */
export function withoutTimeLimits(database: Database): Database {
  const transaction: Database['transaction'] = (options, work) => database.transaction({ ...options, unlimited: true }, work);
  return { ...database, transaction, query: (statement) => transaction({}, (session) => session.query(statement)) };
}

/** PostgreSQL cannot be reached, or ended the connection. The work may or may not have been done. Callers may try again. */
export class DatabaseUnavailable extends Error {
  readonly code = 'DATABASE_UNAVAILABLE';
  override readonly name = 'DatabaseUnavailable';
}

// Arrays as PostgreSQL reads them from text. The driver would escape each element. Ids and numbers need no escaping, and a batch has thousands of them.

/** For elements without special characters: ids, numbers, our own names. */
export function plainArray(values: readonly (string | number | bigint | boolean | null)[]): string {
  return `{${values.map((value) => value ?? 'null').join(',')}}`;
}

export function textArray(values: readonly (string | null)[]): string {
  return `{${values.map((value) => (value === null ? 'null' : `"${value.replace(/["\\]/g, String.raw`\$&`)}"`)).join(',')}}`;
}

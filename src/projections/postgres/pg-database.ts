import type pg from 'pg';
import { systemClock, type Clock } from '../../platform/clock.ts';
import type { Logger } from '../../platform/logger.ts';
import type { DatabaseTarget } from '../../config/addresses/database.ts';
import { DatabaseUnavailable, type Database, type Queryable, type Statement, type TransactionOptions, type Write } from './database.ts';
import { explainDatabaseUrlError, isReadTimeout, toDatabaseError } from './failures.ts';
import { openConnections, type Connections } from './pg-connections.ts';
import { createCopy } from './pg-copy.ts';
import { createListener } from './pg-listener.ts';
import { chooseServer, readTarget } from './pg-server.ts';
import { defaultPreparedBytesMax, markUsed } from './prepared-statements.ts';
import { scaledToMemory } from '../../platform/machine-memory.ts';

/** The server terminates a transaction that is idle for this long. */
const databaseIdleInTransactionMs = 10_000;

/** The server cancels a statement after this long, when the caller has long since timed out. */
const databaseStatementTimeoutMs = 120_000;

/**
 * The client-side timeout, after which the connection is discarded. If the server's machine fails, TCP alone would take minutes to notice.
 */
const databaseResponseTimeoutMs = 10_000;

/** The lock timeout. An operation that exceeds it is retried. */
export const databaseLockMs = 10_000;

/** Jobs wait longer for a connection, because other parts of the same job may be holding all of them. */
const databaseJobConnectMs = 60_000;

/** The default pool size. LISTEN uses one additional connection. */
export const databasePoolSize = 10;

export interface DatabaseOptions {
  readonly logger: Logger;
  readonly clock?: Clock;
  readonly poolSize?: number;
  /** Defaults to the name in the URL, or `starling`. */
  readonly applicationName?: string;
  readonly idleInTransactionMs?: number;
  readonly responseTimeoutMs?: number;
  /** The memory that each connection may keep for its prepared statements. */
  readonly preparedBytesMax?: number;
  /** Accepts a read-only server. */
  readonly readOnly?: boolean;
  /** Sees every error that ends a query or a transaction. */
  readonly onError?: ((error: unknown) => void) | undefined;
}

/**
 * Connects and checks that the server is suitable. Errors include a suggested fix.
 * @throws {DatabaseUnavailable} if the server is unreachable.
 * @throws {Error} if it is unsuitable.
 */
export async function openDatabase(target: DatabaseTarget, options: DatabaseOptions): Promise<Database> {
  const {
    logger,
    clock = systemClock,
    responseTimeoutMs = databaseResponseTimeoutMs,
    readOnly = false,
    poolSize = databasePoolSize,
    preparedBytesMax = scaledToMemory(defaultPreparedBytesMax),
  } = options;
  const throwExplained = (cause: unknown): never => {
    throw 'url' in target ? explainDatabaseUrlError(cause) : cause;
  };
  const found = await readTarget(target).catch(throwExplained);
  const applicationName = options.applicationName ?? found.applicationName ?? 'starling';
  const choose = () => chooseServer(found, { applicationName, readOnly });
  const open = () => openConnections(server, { size: poolSize, preparedBytesMax, setup: connectionSetupSql(options), clock, logger });
  let server = await choose().catch(throwExplained);
  let connections = open();
  let choosing: Promise<void> | undefined;
  let closed = false;

  /** Replaces the pool. In-flight work finishes on the old connections. */
  function reconnect(): void {
    const old = connections;
    connections = open();
    old.close().catch(() => undefined);
  }

  async function failOver(): Promise<void> {
    try {
      const chosen = await choose();
      if (chosen.host === server.host && chosen.port === server.port) return;
      server = chosen;
      logger.warn({}, 'the PostgreSQL primary has changed; connecting to the new one');
      reconnect();
      listener.disconnect();
    } catch (cause) {
      logger.debug({ error: String(cause) }, 'no PostgreSQL server in the URL is usable');
    }
  }

  async function withConnections<T>(work: (current: Connections) => Promise<T>): Promise<T> {
    const current = connections;
    try {
      return await work(current);
    } catch (cause) {
      options.onError?.(cause);
      if (!(cause instanceof DatabaseUnavailable) || connections !== current || closed) throw cause;
      if (isReadTimeout(cause)) {
        // If one connection is dead, the idle ones probably are too. Replace them all rather than letting each time out in turn.
        logger.warn({ answerMs: responseTimeoutMs }, 'PostgreSQL is not responding; reconnecting');
        reconnect();
      }
      // Another host may have taken over.
      if (found.hosts.length > 1) choosing ??= failOver().finally(() => (choosing = undefined));
      throw cause;
    }
  }

  const listener = createListener({ config: () => server, responseTimeoutMs, clock });
  return {
    poolSize,
    query: (statement) => withConnections((current) => withClient(current, (client) => run(client, statement, responseTimeoutMs))),
    transaction: (settings, work) => withConnections((current) => inTransaction(current, settings, responseTimeoutMs, work)),
    maintain: (text, { lockMs, statementMs }) =>
      withConnections((current) =>
        withClient(
          current,
          async (client, discard) => {
            try {
              await run(client, { text: `set lock_timeout = ${lockMs}; set statement_timeout = ${statementMs}` }, responseTimeoutMs);
              await run(client, { text }, statementMs + responseTimeoutMs);
            } finally {
              await run(client, { text: connectionSetupSql(options) }, responseTimeoutMs).catch(discard);
            }
          },
          databaseJobConnectMs,
        ),
      ),
    listen: listener.listen,
    isBusy: () => connections.isBusy(),
    async close() {
      closed = true;
      await choosing;
      await connections.close();
    },
  };
}

function connectionSetupSql({ idleInTransactionMs = databaseIdleInTransactionMs }: DatabaseOptions): string {
  const settings = {
    // Every query has an index. Discourage sequential scans, so that a plan cached while a table was small stays fast as the table grows.
    enable_seqscan: 'off',
    // Otherwise the server replans some queries every time, which takes longer than executing them.
    plan_cache_mode: 'force_generic_plan',
    jit: 'off',
    statement_timeout: databaseStatementTimeoutMs,
    lock_timeout: databaseLockMs,
    // A process that is suspended inside a transaction must not block its successor with row locks.
    idle_in_transaction_session_timeout: idleInTransactionMs,
  };
  return Object.entries(settings)
    .map(([name, value]) => `set ${name} = ${value}`)
    .join('; ');
}

/** Borrows a connection. It is not reused if it fails or if `work` discards it. */
async function withClient<T>(
  connections: Connections,
  work: (client: pg.PoolClient, discard: (cause: Error) => void) => Promise<T>,
  waitMs?: number,
): Promise<T> {
  const client = await connections.connect(waitMs);
  let broken: Error | undefined;
  // An error between statements has no promise to reject, so record it. The next statement will fail.
  const discard = (cause: Error) => (broken ??= cause);
  client.on('error', discard);
  try {
    return await work(client, discard);
  } catch (cause) {
    if (!(cause instanceof DatabaseUnavailable)) throw cause;
    discard(cause);
    // Prefer the first error, which says why the server closed the connection.
    const first = toDatabaseError(broken);
    throw first instanceof DatabaseUnavailable ? first : cause;
  } finally {
    client.off('error', discard);
    client.release(broken);
  }
}

/** Pass a timeout of 0 to disable it. */
async function run<Row extends object>(client: pg.PoolClient, statement: Statement, responseTimeoutMs: number): Promise<Row[]> {
  markUsed(client, statement);
  try {
    const result = await client.query<Row>({ query_timeout: responseTimeoutMs, ...statement } as pg.QueryConfig);
    return result.rows;
  } catch (cause) {
    throw toDatabaseError(cause);
  }
}

async function send(client: pg.PoolClient, statements: readonly Write[], responseTimeoutMs: number): Promise<void> {
  for (const statement of statements) markUsed(client, statement);
  for (const message of splitIntoMessages(statements))
    await new Promise<void>((resolve, reject) => {
      client.query(new Message(message, responseTimeoutMs, (failure) => (failure ? reject(toDatabaseError(failure)) : resolve())));
    });
}

/**
 * Roughly what a socket accepts in one write. A server that is waiting for the rest of a message keeps its locks, and no timeout applies.
 */
const messageLengthMax = 64 * 1024;

/** Splits statements into messages, preserving their order. An oversized statement gets its own message. */
function splitIntoMessages(statements: readonly Write[]): Write[][] {
  const messages: Write[][] = [];
  let remaining = -1;
  for (const statement of statements) {
    const length = (statement.values ?? []).reduce((sum, value) => sum + (value?.length ?? 0), 0);
    if (length > remaining) {
      messages.push([]);
      remaining = messageLengthMax;
    }
    messages.at(-1)!.push(statement);
    remaining -= length;
  }
  return messages;
}

/**
 * A batch of statements followed by a single Sync. It takes one round trip, and the server skips the rest after a failure.
 * The pipeline mode of `pg` sends a Sync after each statement, so the statements after a failed `begin` would each autocommit.
 * The members of this class implement the query interface of `pg`.
 */
class Message implements pg.Submittable {
  readonly query_timeout: number;
  /** `pg` wraps this callback to implement the timeout. */
  callback: (failure?: Error) => void;
  readonly #statements: readonly Write[];
  #completed = 0;

  constructor(statements: readonly Write[], responseTimeoutMs: number, callback: Message['callback']) {
    this.#statements = statements;
    this.query_timeout = responseTimeoutMs;
    this.callback = callback;
  }

  // `pg` reads `name` and `text` to record which statement the server has just prepared.

  get name(): string | undefined {
    return this.#statements[this.#completed]?.name;
  }

  get text(): string | undefined {
    return this.#statements[this.#completed]?.text;
  }

  submit(connection: pg.Connection): void {
    const { parsedStatements } = connection as pg.Connection & { readonly parsedStatements: Readonly<Record<string, string>> };
    const parsed = new Map<string, string>();
    connection.stream.cork();
    for (const { name = '', text, values = [] } of this.#statements) {
      if (name === '' || (parsed.get(name) ?? parsedStatements[name]) !== text) connection.parse({ name, text, types: [] }, true);
      parsed.set(name, text);
      connection.bind({ statement: name, values: [...values] }, true);
      connection.execute(null, true);
    }
    connection.sync();
    connection.stream.uncork();
  }

  handleDataRow(): void {
    // Result rows are ignored.
  }

  handleCommandComplete(): void {
    this.#completed += 1;
  }

  handleError(failure: Error): void {
    this.callback(failure);
  }

  handleReadyForQuery(): void {
    this.callback();
  }
}

function beginStatements({ isolation = 'read committed', readOnly, isSmall, synchronousCommit, noTimeout }: TransactionOptions): Write[] {
  const texts = [
    `begin isolation level ${isolation}${readOnly ? ' read only' : ''}`,
    // Batches vary in size, and the best plan depends on the size.
    !isSmall && 'set local plan_cache_mode = auto',
    synchronousCommit === false && 'set local synchronous_commit = off',
    // Older servers do not have all of these settings.
    noTimeout && `select set_config(name, '0', true) from pg_settings where name in ('statement_timeout', 'transaction_timeout')`,
  ];
  return texts.flatMap((text) => (text ? { text } : []));
}

function inTransaction<T>(
  connections: Connections,
  settings: TransactionOptions,
  responseTimeoutMs: number,
  work: (db: Queryable) => Promise<T>,
): Promise<T> {
  const limitMs = settings.noTimeout ? 0 : responseTimeoutMs;
  const execute = async (client: pg.PoolClient, discard: (cause: Error) => void) => {
    const deferred = beginStatements(settings);
    let sent = Promise.resolve();
    const sendDeferred = (ms = limitMs) => {
      const statements = deferred.splice(0);
      return statements.length === 0 ? sent : (sent = sent.then(() => send(client, statements, ms)));
    };
    try {
      // Send `begin` with a timeout first, so that work without a timeout never starts on a dead connection.
      if (!settings.deferring || settings.noTimeout) await sendDeferred(responseTimeoutMs);
      const result = await work({
        query: (statement) => sendDeferred().then(() => run(client, statement, limitMs)),
        defer: settings.deferring ? (statements) => void deferred.push(...statements) : undefined,
        copy: settings.deferring ? undefined : () => createCopy(client),
      });
      deferred.push({ text: 'commit' });
      await sendDeferred();
      return result;
    } catch (cause) {
      if (!(cause instanceof DatabaseUnavailable)) await run(client, { text: 'rollback' }, responseTimeoutMs).catch(discard);
      throw cause;
    }
  };
  return withClient(connections, execute, settings.noTimeout ? databaseJobConnectMs : undefined);
}

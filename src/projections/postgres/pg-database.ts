import type pg from 'pg';
import { systemClock } from '../../platform/clock.ts';
import type { Clock } from '../../platform/clock.ts';
import type { Logger } from '../../platform/logger.ts';
import type { DatabaseTarget } from '../../config/addresses/database.ts';
import { DatabaseUnavailable } from './database.ts';
import type { Database, Session, Statement, TransactionOptions, Write } from './database.ts';
import { explainAddress, isSilence, translate } from './failures.ts';
import { openConnections } from './pg-connections.ts';
import type { Connections } from './pg-connections.ts';
import { createListener } from './pg-listener.ts';
import { chooseServer, readTarget } from './pg-server.ts';

/** A transaction whose holder stands still this long is ended by the server. */
const databaseIdleInTransactionMs = 10_000;

/** The server ends a statement after this time: nobody waits for it any more. */
const databaseStatementTimeoutMs = 120_000;

/** A statement without an answer for this long is given up, with its connection: a server whose machine is gone says nothing, and TCP waits for minutes. */
const databaseAnswerMs = 10_000;

/** The longest wait for a lock: after it the work is given up and tried again. */
export const databaseLockMs = 10_000;

/** A job waits this long for a connection, since other parts of it may hold them all. */
const databaseJobConnectMs = 60_000;

/** Connections for statements, where the caller names no number. One more listens, while somebody does. */
export const databasePoolSize = 10;

export interface DatabaseOptions {
  readonly logger: Logger;
  readonly clock?: Clock;
  readonly poolSize?: number;
  /** Default: the one of the address, or `starling`. */
  readonly applicationName?: string;
  readonly idleInTransactionMs?: number;
  readonly answerMs?: number;
  /** A server that takes no writes will do. */
  readonly readOnly?: boolean;
}

/**
 * Connects and checks that the server will do.
 * @throws {DatabaseUnavailable} when it cannot be reached.
 * @throws {Error} when it cannot be used. Both name the cure.
 */
export async function openDatabase(target: DatabaseTarget, options: DatabaseOptions): Promise<Database> {
  const { logger, clock = systemClock, answerMs = databaseAnswerMs, readOnly = false } = options;
  const explained = (cause: unknown): never => {
    throw 'url' in target ? explainAddress(cause) : cause;
  };
  const found = await readTarget(target).catch(explained);
  const applicationName = options.applicationName ?? found.applicationName ?? 'starling';
  const choose = () => chooseServer(found, { applicationName, readOnly });
  const open = () => openConnections(server, { size: options.poolSize ?? databasePoolSize, setup: setupOf(options), clock, logger });
  let server = await choose().catch(explained);
  let connections = open();
  let choosing: Promise<void> | undefined;
  let closed = false;

  /** What is in use finishes on the old ones. */
  function connectAgain(): void {
    const old = connections;
    connections = open();
    old.close().catch(() => undefined);
  }

  async function chooseAgain(): Promise<void> {
    try {
      const chosen = await choose();
      if (chosen.host === server.host && chosen.port === server.port) return;
      server = chosen;
      logger.warn({}, 'another PostgreSQL of the address takes writes: connecting to it');
      connectAgain();
      listener.leave();
    } catch (cause) {
      logger.debug({ error: String(cause) }, 'no PostgreSQL of the address will do');
    }
  }

  async function withConnections<T>(work: (current: Connections) => Promise<T>): Promise<T> {
    const current = connections;
    try {
      return await work(current);
    } catch (cause) {
      if (!(cause instanceof DatabaseUnavailable) || connections !== current || closed) throw cause;
      if (isSilence(cause)) {
        // Where one connection is silent the idle ones are too: new ones must not wait for each of them in turn.
        logger.warn({ answerMs }, 'PostgreSQL does not answer: connecting again');
        connectAgain();
      }
      // Another host may have taken over.
      if (found.hosts.length > 1) choosing ??= chooseAgain().finally(() => (choosing = undefined));
      throw cause;
    }
  }

  const listener = createListener({ config: () => server, answerMs, clock });
  return {
    query: (statement) => withConnections((current) => withClient(current, (client) => run(client, statement, answerMs))),
    transaction: (settings, work) => withConnections((current) => inTransaction(current, settings, answerMs, work)),
    listen: listener.listen,
    isBusy: () => connections.isBusy(),
    async close() {
      closed = true;
      await choosing;
      await connections.close();
    },
  };
}

function setupOf({ idleInTransactionMs = databaseIdleInTransactionMs }: DatabaseOptions): string {
  const settings = {
    // Every query is served by an index. The server's guess, made while a table was small, must not outlive that: a sequential scan stays the last choice.
    enable_seqscan: 'off',
    // Otherwise the server plans some queries anew each time, which takes longer than to carry them out.
    plan_cache_mode: 'force_generic_plan',
    jit: 'off',
    statement_timeout: databaseStatementTimeoutMs,
    lock_timeout: databaseLockMs,
    // A holder that was stopped inside its transaction must not keep its row locks from its successor.
    idle_in_transaction_session_timeout: idleInTransactionMs,
  };
  return Object.entries(settings)
    .map(([name, value]) => `set ${name} = ${value}`)
    .join('; ');
}

/** A connection that fails, or that `work` discards, is not used again. */
async function withClient<T>(
  connections: Connections,
  work: (client: pg.PoolClient, discard: (cause: Error) => void) => Promise<T>,
  waitMs?: number,
): Promise<T> {
  const client = await connections.connect(waitMs);
  let broken: Error | undefined;
  // Between statements an error has nobody to reject: the next statement will.
  const discard = (cause: Error) => (broken ??= cause);
  client.on('error', discard);
  try {
    return await work(client, discard);
  } catch (cause) {
    if (!(cause instanceof DatabaseUnavailable)) throw cause;
    discard(cause);
    // The first error says why the server ended the connection, the next statement only that it is gone.
    const first = translate(broken);
    throw first instanceof DatabaseUnavailable ? first : cause;
  } finally {
    client.off('error', discard);
    client.release(broken);
  }
}

/** `answerMs`: 0 for no limit. */
async function run<Row extends object>(client: pg.PoolClient, statement: Statement, answerMs: number): Promise<Row[]> {
  try {
    const result = await client.query<Row>({ query_timeout: answerMs, ...statement } as pg.QueryConfig);
    return result.rows;
  } catch (cause) {
    throw translate(cause);
  }
}

async function send(client: pg.PoolClient, statements: readonly Write[], answerMs: number): Promise<void> {
  for (const message of inMessages(statements))
    await new Promise<void>((resolve, reject) => {
      client.query(new Message(message, answerMs, (failure) => (failure ? reject(translate(failure)) : resolve())));
    });
}

/** About what a socket takes at once. While a server waits for the rest of a message it keeps its locks, and no time-out ends that. */
const messageLengthMax = 64 * 1024;

/** In their order. A long statement stands alone. */
function inMessages(statements: readonly Write[]): Write[][] {
  const messages: Write[][] = [];
  let room = -1;
  for (const statement of statements) {
    const length = (statement.values ?? []).reduce((sum, value) => sum + (value?.length ?? 0), 0);
    if (length > room) {
      messages.push([]);
      room = messageLengthMax;
    }
    messages.at(-1)!.push(statement);
    room -= length;
  }
  return messages;
}

/**
 * Statements with a single Sync after them: one write and one answer, and after a failure the server skips the rest.
 * The pipeline of `pg` has a Sync after each, so statements behind a `begin` that failed would each commit by themselves.
 * Its members are those that `pg` asks of a query.
 */
class Message implements pg.Submittable {
  readonly query_timeout: number;
  /** `pg` wraps it for the time-out. */
  callback: (failure?: Error) => void;
  readonly #statements: readonly Write[];
  #completed = 0;

  constructor(statements: readonly Write[], answerMs: number, callback: Message['callback']) {
    this.#statements = statements;
    this.query_timeout = answerMs;
    this.callback = callback;
  }

  // By these two `pg` notes which statement the server has just prepared.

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
    // Nobody reads them.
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

function beginningOf({ isolation = 'read committed', readOnly, isSmall, synchronousCommit, unlimited }: TransactionOptions): Write[] {
  const texts = [
    `begin isolation level ${isolation}${readOnly ? ' read only' : ''}`,
    // Batches of rows are of any size, and the best plan depends on it.
    !isSmall && 'set local plan_cache_mode = auto',
    synchronousCommit === false && 'set local synchronous_commit = off',
    // Older servers do not have all of these settings.
    unlimited && `select set_config(name, '0', true) from pg_settings where name in ('statement_timeout', 'transaction_timeout')`,
  ];
  return texts.flatMap((text) => (text ? { text } : []));
}

function inTransaction<T>(
  connections: Connections,
  settings: TransactionOptions,
  answerMs: number,
  work: (session: Session) => Promise<T>,
): Promise<T> {
  const limitMs = settings.unlimited ? 0 : answerMs;
  const carryOut = async (client: pg.PoolClient, discard: (cause: Error) => void) => {
    const deferred = beginningOf(settings);
    let sent = Promise.resolve();
    const sendDeferred = (ms = limitMs) => {
      const statements = deferred.splice(0);
      return statements.length === 0 ? sent : (sent = sent.then(() => send(client, statements, ms)));
    };
    try {
      // Work without a time limit must not begin on a connection that is silent.
      if (!settings.deferring || settings.unlimited) await sendDeferred(answerMs);
      const result = await work({
        query: (statement) => sendDeferred().then(() => run(client, statement, limitMs)),
        defer: settings.deferring ? (statements) => void deferred.push(...statements) : undefined,
      });
      deferred.push({ text: 'commit' });
      await sendDeferred();
      return result;
    } catch (cause) {
      if (!(cause instanceof DatabaseUnavailable)) await run(client, { text: 'rollback' }, answerMs).catch(discard);
      throw cause;
    }
  };
  return withClient(connections, carryOut, settings.unlimited ? databaseJobConnectMs : undefined);
}

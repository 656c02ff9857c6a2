import { DatabaseUnavailable, type Database, type Queryable } from '../postgres/database.ts';
import { limitConnections } from '../postgres/limit-connections.ts';
import type { SchemaWriter } from '../runner/apply.ts';
import { FenceLost } from '../runner/checkpoints.ts';

/** Longer than for a runner's batches, because a timeout loses the whole load. */
const idleInTransactionMs = 30_000;

/** All loads on a pool together leave one connection free, for renewing leases. */
const sharedPools = new WeakMap<Database, Database>();

/**
 * Returns a database for long work on the writer's schema. Its transactions have no timeout, fail once the writer has lost the schema, and
 * end as soon as `signal` aborts.
 */
export function fenceDatabase(database: Database, writer: SchemaWriter, signal: AbortSignal): Database {
  const pool = sharedPools.get(database) ?? limitConnections(database, Math.max(1, database.poolSize - 1));
  sharedPools.set(database, pool);
  // Each transaction locks the checkpoint, so a second one could only wait.
  const serial = limitConnections(pool, 1);
  const transaction: Database['transaction'] = (options, work) =>
    serial.transaction({ ...options, noTimeout: true, deferring: false }, async (db) => {
      await db.query({ text: `set local idle_in_transaction_session_timeout = ${idleInTransactionMs}` });
      await assertClaim(db, writer);
      return interruptibly(database, db, signal, work);
    });
  return { ...database, transaction, query: (statement) => transaction({}, (db) => db.query(statement)) };
}

/**
 * Keeps the schema from being dropped or claimed until the transaction ends.
 * @throws {FenceLost}
 */
export async function assertClaim(db: Queryable, { schema, epoch }: Omit<SchemaWriter, 'place'>): Promise<void> {
  const text = 'select from starling.checkpoints where projection = $1 and epoch = $2 for update';
  if ((await db.query({ text, values: [schema, epoch] })).length === 0) throw new FenceLost(`${schema}: another writer has taken it over`);
}

/** Building an index can take minutes, and the server would continue even after the connection has been closed. */
async function interruptibly<T>(database: Database, db: Queryable, signal: AbortSignal, work: (db: Queryable) => Promise<T>): Promise<T> {
  const [backend] = await db.query<{ pid: number }>({ text: 'select pg_backend_pid() as pid' });
  signal.throwIfAborted();
  const finished = new AbortController();
  try {
    return await new Promise<T>((resolve, reject) => {
      signal.addEventListener('abort', () => reject(signal.reason), { signal: finished.signal });
      work(db).then(resolve, reject);
    });
  } catch (cause) {
    if (!signal.aborted) throw cause;
    // After a failover, the pid may belong to another application.
    const text = `select pg_terminate_backend(pid) from pg_stat_activity where pid = $1 and application_name = current_setting('application_name')`;
    await database.query({ text, values: [backend!.pid] }).catch(() => undefined);
    // This type of error makes the pool discard the connection.
    throw new DatabaseUnavailable('loading the read model was interrupted', { cause });
  } finally {
    finished.abort();
  }
}

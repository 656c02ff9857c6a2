import type { Database, Queryable } from '../../src/projections/postgres/database.ts';

/** The bytes that the prepared statements of one connection hold in PostgreSQL. */
export async function planMemoryOf(connection: Queryable): Promise<number> {
  const text = `select coalesce(sum(total_bytes), 0)::int as bytes from pg_backend_memory_contexts where name like 'CachedPlan%'`;
  return (await connection.query<{ bytes: number }>({ text }))[0]!.bytes;
}

/** Occupies all other connections of the pool during `work`. */
export function withOneConnection<T>(database: Database, work: () => Promise<T>, others = database.poolSize - 1): Promise<T> {
  if (others === 0) return work();
  return database.transaction({}, async (held) => {
    await held.query({ text: 'set local idle_in_transaction_session_timeout = 0' });
    return withOneConnection(database, work, others - 1);
  });
}

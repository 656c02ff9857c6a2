import { Semaphore } from '../../platform/semaphore.ts';
import type { Database } from './database.ts';

/** Wraps a database so that at most `poolSize` of its queries and transactions run at once. They must not wait for each other. */
export function limitConnections(database: Database, poolSize: number): Database {
  const connections = new Semaphore(poolSize);
  return {
    ...database,
    poolSize,
    query: (statement) => connections.run(() => database.query(statement)),
    transaction: (options, work) => connections.run(() => database.transaction(options, work)),
  };
}

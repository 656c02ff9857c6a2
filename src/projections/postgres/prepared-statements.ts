import type pg from 'pg';
import type { Statement } from './database.ts';

// PostgreSQL keeps the parse tree and the plan of each prepared statement in the private memory of its connection, and never evicts them.
// This module closes the least recently used ones. The driver prepares a closed statement again when it is next used.

export const defaultPreparedBytesMax = 32 * 1024 ** 2;

/** Measured with `pg_backend_memory_contexts` on PostgreSQL 15, as the average of the statements behind the Mastodon API. */
const bytesPerCharacter = 120;

interface Prepared {
  /** Estimates by name, least recently used first. */
  readonly sizes: Map<string, number>;
  bytes: number;
}

/** The members of the driver's connection that its types omit. */
interface Connection {
  readonly parsedStatements: Record<string, string>;
  close(target: { readonly type: 'S'; readonly name: string }): void;
}

const byClient = new WeakMap<pg.PoolClient, Prepared>();

export function markUsed(client: pg.PoolClient, { name, text }: Statement): void {
  if (!name) return;
  let prepared = byClient.get(client);
  if (prepared === undefined) byClient.set(client, (prepared = { sizes: new Map(), bytes: 0 }));
  const size = text.length * bytesPerCharacter;
  prepared.bytes += size - (prepared.sizes.get(name) ?? 0);
  prepared.sizes.delete(name);
  prepared.sizes.set(name, size);
}

/** Call this while the connection is idle. It needs no round trip, because the server's confirmation can be ignored. */
export function closeLeastUsed(client: pg.PoolClient, bytesMax: number): void {
  const prepared = byClient.get(client);
  if (prepared === undefined || prepared.bytes <= bytesMax) return;
  const connection = (client as unknown as { readonly connection: Connection }).connection;
  for (const [name, size] of prepared.sizes) {
    if (prepared.bytes <= bytesMax) break;
    connection.close({ type: 'S', name });
    delete connection.parsedStatements[name];
    prepared.sizes.delete(name);
    prepared.bytes -= size;
  }
}

import type pg from 'pg';
import type { Copy } from './database.ts';
import { toDatabaseError } from './failures.ts';

/** A failed COPY closes its connection, which could otherwise be left in the middle of the data. */
export function createCopy(client: pg.PoolClient): Copy {
  const abandon = (cause: unknown): never => {
    client.connection.stream.destroy();
    throw cause;
  };
  return {
    from: (text, chunks) => copyFrom(client, text, chunks).catch(abandon),
    to: (text, write) => copyTo(client, text, write).catch(abandon),
  };
}

/** Writes one chunk at a time, because the stream throws an uncaught error if it still has buffered chunks when the server fails. */
async function copyFrom(client: pg.PoolClient, text: string, chunks: AsyncIterable<Buffer>): Promise<void> {
  const { default: streams } = await import('pg-copy-streams');
  const stream = client.query(streams.from(text));
  let failure: unknown;
  let wake = (): void => {};
  stream.on('error', (cause) => {
    failure ??= toDatabaseError(cause);
    wake();
  });
  const send = async (start: (done: () => void) => void): Promise<void> => {
    if (failure === undefined) await new Promise<void>((resolve) => start((wake = resolve)));
    if (failure !== undefined) throw failure;
  };
  for await (const chunk of chunks) await send((done) => stream.write(chunk, done));
  await send((done) => stream.end(done));
}

async function copyTo(client: pg.PoolClient, text: string, write: (chunk: Buffer) => Promise<void>): Promise<void> {
  const { default: streams } = await import('pg-copy-streams');
  const stream = client.query(streams.to(text));
  // The stream only emits its errors, and would otherwise keep reading after one.
  stream.on('error', (cause) => stream.destroy(cause));
  for await (const chunk of stream) await write(chunk as Buffer);
}

import pg from 'pg';
import type { Clock } from '../../platform/clock.ts';
import type { Logger } from '../../platform/logger.ts';
import { isTooManyConnections, toConnectError } from './failures.ts';
import { databaseConnectMs } from './pg-server.ts';
import { closeLeastUsed } from './prepared-statements.ts';

/** After the pool has shrunk to the server's connection limit, it tries to grow again after this long. */
const regrowAfterMs = 10_000;

/** The retry delay when the server has no connections available at all. */
const fullPauseMs = 100;

/** The pool is busy above this many waiters per connection, which usually means a wait of a few milliseconds. */
const waitersPerConnectionMax = 2;

/** A pool of up to `size` connections. */
export interface Connections {
  /**
   * Waits for a free connection.
   * @throws {DatabaseUnavailable} after `waitMs`, or `databaseConnectMs` if that is longer.
   */
  connect(waitMs?: number): Promise<pg.PoolClient>;
  isBusy(): boolean;
  /** Waits until all connections have been released. */
  close(): Promise<void>;
}

interface PoolOptions {
  readonly size: number;
  readonly preparedBytesMax: number;
  /** SQL that runs on each new connection. It is not sent as startup parameters, because poolers would reject them. */
  readonly setup: string;
  readonly clock: Clock;
  readonly logger: Logger;
}

export function openConnections(config: pg.ClientConfig, { size, preparedBytesMax, setup, clock, logger }: PoolOptions): Connections {
  const settings: pg.PoolConfig = { ...config, max: size, min: 1, idleTimeoutMillis: 30_000 };
  // The pool awaits the returned promise, although its types do not say so.
  settings.onConnect = (client): unknown => client.query({ text: setup, query_timeout: databaseConnectMs } as pg.QueryConfig);
  const pool = new pg.Pool(settings);
  // A broken idle connection is replaced on demand. Without this listener, its error would crash the process.
  pool.on('error', (cause) => logger.debug({ error: cause.message }, 'an idle database connection ended'));
  pool.on('release', (failure, client) => failure || closeLeastUsed(client, preparedBytesMax));
  let shrunkAt: number | undefined;

  /** Shrinks the pool to its current connections, because the server allows no more. */
  function shrink(): void {
    if (shrunkAt === undefined && pool.totalCount < size)
      logger.warn(
        { connections: pool.totalCount, wanted: size },
        'PostgreSQL allows fewer connections than configured; requests will queue',
      );
    shrunkAt = clock.monotonicMs();
    pool.options.max = Math.max(1, pool.totalCount);
  }

  return {
    async connect(waitMs = databaseConnectMs) {
      const deadline = clock.monotonicMs() + waitMs;
      if (shrunkAt !== undefined && clock.monotonicMs() - shrunkAt > regrowAfterMs) pool.options.max = size;
      for (;;) {
        try {
          const client = await pool.connect();
          if (pool.totalCount === size) shrunkAt = undefined;
          return client;
        } catch (cause) {
          const isBusy = cause instanceof Error && cause.message === 'timeout exceeded when trying to connect';
          if (!(isTooManyConnections(cause) || isBusy) || clock.monotonicMs() > deadline - fullPauseMs) throw toConnectError(cause);
          if (!isBusy) shrink();
          if (pool.totalCount === 0) await clock.sleep(fullPauseMs);
        }
      }
    },
    isBusy: () => pool.waitingCount > waitersPerConnectionMax * pool.options.max,
    close: () => pool.end(),
  };
}

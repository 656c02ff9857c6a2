import pg from 'pg';
import type { Clock } from '../../platform/clock.ts';
import type { Logger } from '../../platform/logger.ts';
import { isFull, translateRefusal } from './failures.ts';
import { databaseConnectMs } from './pg-server.ts';

/** When the server gave fewer connections than asked, the pool asks for more after this time. */
const fewerMs = 10_000;

/** Pause before asking again a server that has no connection at all for us. */
const fullPauseMs = 100;

/** So many may wait for each connection before more work had better not begin: some milliseconds, mostly. */
const waitingForEachMax = 2;

/** Up to `size` connections, shared by those who need one. */
export interface Connections {
  /** Waits for a free one. @throws {DatabaseUnavailable} after `waitMs`, `databaseConnectMs` at the least. */
  connect(waitMs?: number): Promise<pg.PoolClient>;
  isBusy(): boolean;
  /** Lets those that are in use finish. */
  close(): Promise<void>;
}

/** `setup`: SQL for each connection before its first use. As parameters of its start, poolers would refuse it. */
export function openConnections(
  config: pg.ClientConfig,
  { size, setup, clock, logger }: { readonly size: number; readonly setup: string; readonly clock: Clock; readonly logger: Logger },
): Connections {
  const settings: pg.PoolConfig = { ...config, max: size, min: 1, idleTimeoutMillis: 30_000 };
  // The pool waits for the promise that comes back, against its type.
  settings.onConnect = (client): unknown => client.query({ text: setup, query_timeout: databaseConnectMs } as pg.QueryConfig);
  const pool = new pg.Pool(settings);
  // A connection that breaks while it idles is replaced when it is needed. Without a listener it would end the process.
  pool.on('error', (cause) => logger.debug({ error: cause.message }, 'an idle database connection ended'));
  let fewerSince: number | undefined;

  /** The server has no more for us: then those that are there are shared. */
  function makeDo(): void {
    if (fewerSince === undefined && pool.totalCount < size)
      logger.warn(
        { connections: pool.totalCount, wanted: size },
        'PostgreSQL gives fewer connections than are wanted: requests wait for each other',
      );
    fewerSince = clock.monotonicMs();
    pool.options.max = Math.max(1, pool.totalCount);
  }

  return {
    async connect(waitMs = databaseConnectMs) {
      const deadline = clock.monotonicMs() + waitMs;
      if (fewerSince !== undefined && clock.monotonicMs() - fewerSince > fewerMs) pool.options.max = size;
      for (;;) {
        try {
          const client = await pool.connect();
          if (pool.totalCount === size) fewerSince = undefined;
          return client;
        } catch (cause) {
          const isBusy = cause instanceof Error && cause.message === 'timeout exceeded when trying to connect';
          if (!(isFull(cause) || isBusy) || clock.monotonicMs() > deadline - fullPauseMs) throw translateRefusal(cause);
          if (!isBusy) makeDo();
          if (pool.totalCount === 0) await clock.sleep(fullPauseMs);
        }
      }
    },
    isBusy: () => pool.waitingCount > waitingForEachMax * pool.options.max,
    close: () => pool.end(),
  };
}

import type { Clock } from '../../platform/clock.ts';
import type { Logger } from '../../platform/logger.ts';
import type { CaughtUp } from './caught-up.ts';
import { createLogLimiter } from '../../platform/log-limiter.ts';
import { DatabaseUnavailable, type Database } from '../postgres/database.ts';
import { retryMsAfter } from './pauses.ts';
import { checkpointChannel } from './checkpoints.ts';
import type { RunningProjection } from './runner.ts';

/** How often to check that the tables exist, since they can be dropped without breaking the connection. */
const tableCheckMs = 5_000;

export interface DatabaseWatch {
  stop(): Promise<void>;
}

/**
 * Keeps a connection open to receive checkpoint notifications and to detect database restarts.
 * Projections commit asynchronously, so a crash can lose their latest rows. Cached positions are therefore reloaded after every reconnect.
 * If the database comes back empty, its tables are recreated.
 * @throws {DatabaseUnavailable} if the initial connection fails.
 */
export async function watchDatabase(options: {
  database: Database;
  clock: Clock;
  logger: Logger;
  caughtUp: Pick<CaughtUp, 'listen' | 'databaseLost' | 'databaseRestored'>;
  /** The projections that run in this process. */
  projections: readonly Pick<RunningProjection, 'resync'>[];
  /** Recreates missing tables, and returns whether there were any. */
  restore: () => Promise<boolean>;
}): Promise<DatabaseWatch> {
  const { database, clock, logger, caughtUp, projections, restore } = options;
  const stopping = new AbortController();
  const { signal } = stopping;
  const stopped = new Promise<void>((resolve) => void signal.addEventListener('abort', () => resolve(), { once: true }));

  const onNotification = caughtUp.listen();
  const connect = async () => {
    let onBroken = () => {};
    const broken = new Promise<void>((resolve) => (onBroken = resolve));
    const close = await database.listen(checkpointChannel, onNotification, onBroken);
    return { broken, close };
  };

  const reconnect = async () => {
    for (let failures = 0; !signal.aborted; failures += 1) {
      try {
        return await connect();
      } catch (cause) {
        logger.debug({ error: String(cause) }, 'the database cannot be watched');
        await clock.sleep(retryMsAfter(failures), signal);
      }
    }
    return undefined;
  };

  const resyncAll = () => {
    caughtUp.databaseRestored();
    for (const projection of projections) projection.resync();
  };

  const limitLog = createLogLimiter(clock);
  const restoreTables = async () => {
    try {
      return await restore();
    } catch (cause) {
      if (!(cause instanceof DatabaseUnavailable))
        limitLog(() => logger.error({ error: String(cause) }, 'tables are missing and cannot be recreated'));
      return false;
    }
  };

  /** Returns when the connection is lost, or the watch ends. */
  const monitor = async ({ broken }: Awaited<ReturnType<typeof connect>>) => {
    const done = new AbortController();
    const ended = Promise.race([broken, stopped]).then(() => done.abort());
    while (!done.signal.aborted) {
      await clock.sleep(tableCheckMs, done.signal);
      if (done.signal.aborted || !(await restoreTables())) continue;
      caughtUp.databaseLost();
      resyncAll();
    }
    await ended;
  };

  const watch = async (first: Awaited<ReturnType<typeof connect>>) => {
    for (let connection: typeof first | undefined = first; connection !== undefined; connection = await reconnect()) {
      if (connection !== first) {
        await restoreTables();
        resyncAll();
      }
      await monitor(connection);
      await connection.close();
      if (!signal.aborted) caughtUp.databaseLost();
    }
  };
  const watching = watch(await connect());

  return {
    stop: async () => {
      stopping.abort();
      await watching;
    },
  };
}

import type { Clock } from '../../platform/clock.ts';
import type { Logger } from '../../platform/logger.ts';
import type { CaughtUp } from './caught-up.ts';
import { createLogLimiter } from '../../platform/log-limiter.ts';
import { DatabaseUnavailable } from '../postgres/database.ts';
import type { Database } from '../postgres/database.ts';
import { retryMsAfter } from './pauses.ts';
import { newsChannel } from './checkpoints.ts';
import type { RunningProjection } from './runner.ts';

/** How often the tables are looked for: somebody may drop them while the connection stays. */
const tablesLookMs = 5_000;

export interface DatabaseWatch {
  stop(): Promise<void>;
}

/**
 * Holds a connection open to hear where projections stand, and to notice when the database goes away and comes back. Projections do not wait for its disk,
 * so a server that crashes loses their last rows. Then the positions that are known here are wrong, and are read again.
 * A database may also come back empty: then the tables are made again.
 * @throws {DatabaseUnavailable} when it cannot even begin.
 */
export async function watchDatabase(options: {
  database: Database;
  clock: Clock;
  logger: Logger;
  caughtUp: Pick<CaughtUp, 'listen' | 'databaseLost' | 'databaseBack'>;
  /** Those that run in this process. */
  projections: readonly Pick<RunningProjection, 'resync'>[];
  /** Makes missing tables again. Returns whether there were any. */
  restore: () => Promise<boolean>;
}): Promise<DatabaseWatch> {
  const { database, clock, logger, caughtUp, projections, restore } = options;
  const stopping = new AbortController();
  const { signal } = stopping;
  const stopped = new Promise<void>((resolve) => void signal.addEventListener('abort', () => resolve(), { once: true }));

  const hear = caughtUp.listen();
  const connect = async () => {
    let onBroken = () => {};
    const broken = new Promise<void>((resolve) => (onBroken = resolve));
    const close = await database.listen(newsChannel, hear, onBroken);
    return { broken, close };
  };

  const connectAgain = async () => {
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

  const back = () => {
    caughtUp.databaseBack();
    for (const projection of projections) projection.resync();
  };

  const rarely = createLogLimiter(clock);
  const restoreTables = async () => {
    try {
      return await restore();
    } catch (cause) {
      if (!(cause instanceof DatabaseUnavailable))
        rarely(() => logger.error({ error: String(cause) }, 'tables are missing, and cannot be made again'));
      return false;
    }
  };

  /** Returns when the connection is lost, or the watch ends. */
  const stay = async ({ broken }: Awaited<ReturnType<typeof connect>>) => {
    const over = new AbortController();
    const ended = Promise.race([broken, stopped]).then(() => over.abort());
    while (!over.signal.aborted) {
      await clock.sleep(tablesLookMs, over.signal);
      if (over.signal.aborted || !(await restoreTables())) continue;
      caughtUp.databaseLost();
      back();
    }
    await ended;
  };

  const watch = async (first: Awaited<ReturnType<typeof connect>>) => {
    for (let connection: typeof first | undefined = first; connection !== undefined; connection = await connectAgain()) {
      if (connection !== first) {
        await restoreTables();
        back();
      }
      await stay(connection);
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

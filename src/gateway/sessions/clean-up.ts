import type { Clock } from '../../platform/clock.ts';
import type { Logger } from '../../platform/logger.ts';
import type { Database } from '../../projections/postgres/database.ts';
import { deleteOldAttempts } from '../attempts/attempt-limits-postgres.ts';
import { createSessionTable } from './session-table.ts';

/** How often expired sessions and old attempts to log in are deleted. */
const cleanUpEveryMs = 10 * 60_000;

/**
 * How long an expired session is kept. A clock that is wrong is put right sooner or later: until then it must not delete what is still good. So a gateway
 * that starts with a clock a month ahead ends nothing for good.
 */
const expiredSessionsKeptMs = 35 * 24 * 3_600_000;

/** By then the read models know all that the log said of a session when it was opened. */
const placedAfterMs = 60_000;

export function startCleanUp({ database, clock, logger }: { database: Database; clock: Clock; logger: Logger }): { stop(): Promise<void> } {
  const stopping = new AbortController();
  const sessions = createSessionTable(database);

  async function run(): Promise<void> {
    while (!stopping.signal.aborted) {
      try {
        await sessions.placeOld(clock.now() - placedAfterMs);
        await sessions.deleteExpired(clock.now() - expiredSessionsKeptMs);
        await deleteOldAttempts(database, clock.now());
      } catch (cause) {
        logger.warn(
          { error: cause instanceof Error ? cause.message : String(cause) },
          'expired sessions and old attempts to log in could not be deleted',
        );
      }
      await clock.sleep(cleanUpEveryMs, stopping.signal);
    }
  }

  const running = run();
  return {
    async stop() {
      stopping.abort();
      await running;
    },
  };
}

import type { Clock } from '../../platform/clock.ts';
import type { Logger } from '../../platform/logger.ts';
import type { Database } from '../../projections/postgres/database.ts';
import { deleteOldAttempts } from '../attempts/attempt-limits-postgres.ts';
import { createSessionTable } from './session-table.ts';
import { limits } from '../../config/limits.ts';

/** How often expired sessions and old login attempts are deleted. */
const cleanUpIntervalMs = 10 * 60_000;

/**
 * Expired sessions are retained so that a gateway whose clock is up to a month fast does not delete valid ones. They work again once the
 * clock is corrected.
 */
const expiredSessionRetentionMs = 35 * 24 * 3_600_000;

/** After this delay, the read models contain every event that preceded a session's creation. */
const backfillDelayMs = 60_000;

export function startCleanUp({ database, clock, logger }: { database: Database; clock: Clock; logger: Logger }): { stop(): Promise<void> } {
  const stopping = new AbortController();
  const sessions = createSessionTable(database);

  async function run(): Promise<void> {
    while (!stopping.signal.aborted) {
      try {
        await sessions.backfillPositions(clock.now() - backfillDelayMs);
        await sessions.deleteExpired(clock.now() - expiredSessionRetentionMs);
        // Delegated sessions are not retained. There are many of them, and clients replace them automatically.
        await sessions.deleteShortLived(clock.now(), limits.userTokenMsMax);
        await deleteOldAttempts(database, clock.now());
      } catch (cause) {
        logger.warn(
          { error: cause instanceof Error ? cause.message : String(cause) },
          'could not delete expired sessions and old login attempts',
        );
      }
      await clock.sleep(cleanUpIntervalMs, stopping.signal);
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

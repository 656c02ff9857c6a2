import { exponentialBackoffMs } from '../../../platform/backoff.ts';
import type { Clock } from '../../../platform/clock.ts';
import { createLogLimiter } from '../../../platform/log-limiter.ts';
import type { Logger } from '../../../platform/logger.ts';
import { DatabaseUnavailable, type Database } from '../../../projections/postgres/database.ts';
import { deleteOrphanedTrackers } from './deleted-owners.ts';
import { BatchWriter, releaseSources, leaseSources } from './batch-writer.ts';
import type { Batch, Source, SourceRef } from './message.ts';
import { reconcileTrackers } from './reconcile.ts';

/** How often the worker acquires unleased sources and renews its leases. */
const pollMs = 1_000;
/** The exponential backoff for reconnecting to a source. */
const [retryMs, retryMsMax] = [1_000, 60_000];
const deleteExpiredIntervalMs = 3_600_000;
const reconcileIntervalMs = 5_000;

export interface TrackerWorker {
  stop(): Promise<void>;
}

/** Reads the sources that trackers follow, each on one node at a time. */
export function startTrackerWorker(ports: {
  readonly node: string;
  readonly database: Database;
  readonly clock: Clock;
  readonly logger: Logger;
  /** Returns undefined for a source that is not configured on this node. */
  readonly findSource: (ref: SourceRef) => Source | undefined;
  /** The retention period for messages from external sources. */
  readonly retentionDays: number;
}): TrackerWorker {
  const { node, database, clock, logger } = ports;
  const limitLog = createLogLimiter(clock);
  const stopping = new AbortController();
  const running = new Map<string, Promise<void>>();

  async function consumeSource(ref: SourceRef, source: Source): Promise<void> {
    let failures = 0;
    const nextPauseMs = () => exponentialBackoffMs(failures + 1, retryMs, retryMsMax);
    while (!stopping.signal.aborted) {
      const reading = new AbortController();
      const signal = AbortSignal.any([stopping.signal, reading.signal]);
      try {
        const writer = new BatchWriter(database, ref, node);
        await writer.open();
        for await (const batch of source.read(writer.cursor, signal)) {
          if (!(await storeWithRetry(writer, batch))) return;
          failures = 0;
        }
      } catch (error) {
        // The source is leased again once the database is available.
        if (stopping.signal.aborted || error instanceof DatabaseUnavailable) return;
        logger.warn({ source: ref.name ?? ref.type, error: String(error), pause: nextPauseMs() }, 'tracker source failed; reconnecting');
      } finally {
        reading.abort();
      }
      await clock.sleep(nextPauseMs(), stopping.signal);
      failures++;
    }
  }

  /**
   * Holds the batch until the database is available, because some sources cannot resend it. Returns false if this node should stop reading
   * the source, because it has lost the lease or no active tracker remains.
   */
  async function storeWithRetry(writer: BatchWriter, batch: Batch): Promise<boolean> {
    for (;;) {
      try {
        return await writer.store(batch);
      } catch (error) {
        if (!(error instanceof DatabaseUnavailable) || stopping.signal.aborted) throw error;
        logger.debug({ error: String(error) }, 'waiting for the database to store tracked messages');
        await clock.sleep(retryMs, stopping.signal);
      }
    }
  }

  async function startLeasedSources(): Promise<void> {
    for (const ref of await leaseSources(database, node)) {
      const key = `${ref.type} ${ref.name}`;
      const source = ports.findSource(ref);
      if (running.has(key) || source === undefined) continue;
      running.set(
        key,
        consumeSource(ref, source).finally(() => running.delete(key)),
      );
    }
  }

  async function work(): Promise<void> {
    const tasks = [
      { intervalMs: deleteExpiredIntervalMs, nextRunAt: 0, work: () => deleteExpiredMessages(database, ports.retentionDays) },
      { intervalMs: reconcileIntervalMs, nextRunAt: 0, work: () => reconcileTrackers(database, ports.findSource) },
      { intervalMs: reconcileIntervalMs, nextRunAt: 0, work: () => deleteOrphanedTrackers(database) },
    ];
    while (!stopping.signal.aborted) {
      try {
        await startLeasedSources();
        for (const task of tasks) {
          if (clock.monotonicMs() < task.nextRunAt) continue;
          await task.work();
          task.nextRunAt = clock.monotonicMs() + task.intervalMs;
        }
      } catch (error) {
        if (error instanceof DatabaseUnavailable) logger.debug({ error: String(error) }, 'tracker worker is waiting for the database');
        else limitLog((skipped) => logger.warn({ error: String(error), skipped }, 'tracker worker failed; retrying'));
      }
      await clock.sleep(pollMs, stopping.signal);
    }
    await Promise.all(running.values());
    await releaseSources(database, node).catch(() => undefined);
  }

  const working = work();
  return {
    async stop() {
      stopping.abort();
      await working;
    },
  };
}

/** Local posts do not expire. They are removed when their authors delete them. */
async function deleteExpiredMessages(database: Database, days: number): Promise<void> {
  await database.query({
    text: 'delete from trackers.messages where post_id is null and kept_at < now() - make_interval(days => $1::int)',
    values: [days],
  });
}

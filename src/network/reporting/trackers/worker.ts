import type { Clock } from '../../../platform/clock.ts';
import type { Logger } from '../../../platform/logger.ts';
import { DatabaseUnavailable } from '../../../projections/postgres/database.ts';
import type { Database } from '../../../projections/postgres/database.ts';
import { forgetDeletedOwners } from './deleted-owners.ts';
import { Keeper, leaveSources, takeSources } from './keep.ts';
import type { Batch, Source, SourceName } from './message.ts';

/** How often the worker looks for sources that nobody reads. It also tells the others that it is there. */
const lookEveryMs = 1_000;
/** Pauses before a source that broke off is read again, doubled each time. */
const [retryMs, retryMsMax] = [1_000, 60_000];
/** How often messages are looked for that are too old. */
const forgetOldEveryMs = 3_600_000;
/** How often trackers are looked for whose owners are gone. */
const forgetOwnersEveryMs = 5_000;

export interface TrackerWorker {
  stop(): Promise<void>;
}

/** Reads the sources that trackers follow, each on one node at a time. */
export function startTrackerWorker(ports: {
  readonly node: string;
  readonly database: Database;
  readonly clock: Clock;
  readonly logger: Logger;
  /** Undefined for one that this node's configuration does not have. */
  readonly sourceOf: (name: SourceName) => Source | undefined;
  /** Days after which a message from elsewhere is deleted. */
  readonly keepDays: number;
}): TrackerWorker {
  const { node, database, clock, logger } = ports;
  const stopping = new AbortController();
  const running = new Map<string, Promise<void>>();

  async function follow(name: SourceName, source: Source): Promise<void> {
    for (let pause = retryMs; !stopping.signal.aborted; pause = Math.min(2 * pause, retryMsMax)) {
      const reading = new AbortController();
      const signal = AbortSignal.any([stopping.signal, reading.signal]);
      try {
        const keeper = new Keeper(database, name, node);
        await keeper.open();
        for await (const batch of source.read(keeper.cursor, signal)) {
          if (!(await keepPatiently(keeper, batch))) return;
          pause = retryMs;
        }
      } catch (error) {
        // As soon as the database is back, the stream is taken again.
        if (stopping.signal.aborted || error instanceof DatabaseUnavailable) return;
        logger.warn({ source: name.name ?? name.type, error: String(error), pause }, 'a stream that trackers follow broke off');
      } finally {
        reading.abort();
      }
      await clock.sleep(pause, stopping.signal);
    }
  }

  /** While the database is away the batch waits here: some streams never send it again. */
  async function keepPatiently(keeper: Keeper, batch: Batch): Promise<boolean> {
    for (;;) {
      try {
        return await keeper.keep(batch);
      } catch (error) {
        if (!(error instanceof DatabaseUnavailable) || stopping.signal.aborted) throw error;
        logger.debug({ error: String(error) }, 'what trackers keep waits for the database');
        await clock.sleep(retryMs, stopping.signal);
      }
    }
  }

  async function look(): Promise<void> {
    for (const name of await takeSources(database, node)) {
      const key = `${name.type} ${name.name}`;
      const source = ports.sourceOf(name);
      if (running.has(key) || source === undefined) continue;
      running.set(
        key,
        follow(name, source).finally(() => running.delete(key)),
      );
    }
  }

  async function work(): Promise<void> {
    const chores = [
      { everyMs: forgetOldEveryMs, at: 0, work: () => forgetOld(database, ports.keepDays) },
      { everyMs: forgetOwnersEveryMs, at: 0, work: () => forgetDeletedOwners(database) },
    ];
    while (!stopping.signal.aborted) {
      try {
        await look();
        for (const chore of chores) {
          if (clock.monotonicMs() < chore.at) continue;
          await chore.work();
          chore.at = clock.monotonicMs() + chore.everyMs;
        }
      } catch (error) {
        logger.debug({ error: String(error) }, 'trackers wait for the database');
      }
      await clock.sleep(lookEveryMs, stopping.signal);
    }
    await Promise.all(running.values());
    await leaveSources(database, node).catch(() => undefined);
  }

  const working = work();
  return {
    async stop() {
      stopping.abort();
      await working;
    },
  };
}

/** Posts of this system stay: they go when their authors delete them. */
async function forgetOld(database: Database, days: number): Promise<void> {
  await database.query({
    text: 'delete from trackers.messages where post_id is null and kept_at < now() - make_interval(days => $1::int)',
    values: [days],
  });
}

import { exponentialBackoffMs } from '../../platform/backoff.ts';
import type { Clock } from '../../platform/clock.ts';
import type { Logger } from '../../platform/logger.ts';
import { readLast } from './chunks.ts';
import type { EsdbClient } from './client.ts';
import { assembleBatches, createCommitAssembler } from './format.ts';
import type { LogEndFinder } from './tail.ts';
import { LogCorrupt, LogEndLost, LogUnavailable, type RecordedCommit } from '../event-log.ts';
import type { EventTypes } from '../event-types.ts';

/** The bounds of the exponential backoff before resubscribing. */
export const backoffMsMin = 50;
const backoffMsMax = 2_000;

export interface SubscriptionOptions {
  readonly eventTypes: EventTypes;
  readonly client: EsdbClient;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly prefix: string;
  /** The commit number to resume after, or undefined to read from the start. */
  readonly after: number | undefined;
  readonly signal: AbortSignal;
  readonly tail: LogEndFinder;
}

/**
 * Yields the existing and new commits after the given one, until the signal aborts.
 * The client's subscription ends when its connection is lost, so this resubscribes after the last complete commit. An idle subscription may
 * be dead, so its position is compared with the end of the log.
 * @throws {LogCorrupt}
 */
export async function* subscribeToCommits(options: SubscriptionOptions): AsyncGenerator<readonly RecordedCommit[]> {
  const { client, clock, logger, prefix, signal, tail } = options;
  let { after } = options;
  let failures = 0;
  const nextPauseMs = () => exponentialBackoffMs(failures + 1, backoffMsMin, backoffMsMax);
  const assertAlive = async () => {
    const end = await tail.find();
    if (end !== undefined && end.position.commit > (after ?? -1)) throw new LogUnavailable('the subscription has stalled');
  };
  let started = false;
  while (!signal.aborted) {
    const assembler = createCommitAssembler(prefix, options.eventTypes);
    try {
      if (!started) await assertReached(client, after);
      started = true;
      for await (const events of client.subscribeToAll(after, prefix, signal, assertAlive)) {
        failures = 0;
        for (const batch of assembleBatches(events, assembler)) {
          if (signal.aborted) return;
          after = batch.at(-1)?.commit ?? after;
          yield batch;
        }
      }
      if (signal.aborted) return;
      logger.warn({ after, pauseMs: nextPauseMs() }, 'EventStoreDB ended a subscription; resubscribing');
    } catch (error) {
      if (error instanceof LogCorrupt) throw error;
      if (signal.aborted) return;
      logger.warn({ after, pauseMs: nextPauseMs(), error: (error as Error).message }, 'lost a subscription to EventStoreDB; resubscribing');
    }
    await clock.sleep(nextPauseMs(), signal);
    failures++;
  }
}

/**
 * Checks that the position exists, because the server would wait forever at a position past its end.
 * @throws {LogEndLost}
 */
async function assertReached(client: EsdbClient, after: number | undefined): Promise<void> {
  if (after === undefined) return;
  const last = await readLast(client.readAll({ backwards: true, count: 1 }));
  const end = last?.position ?? 0;
  if (after > end) throw new LogEndLost(after, end);
}

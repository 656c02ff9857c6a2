import type { Clock } from '../../platform/clock.ts';
import type { Logger } from '../../platform/logger.ts';
import { lastOf } from './chunks.ts';
import type { EsdbClient } from './client.ts';
import { batchesOf, createCommitAssembler } from './format.ts';
import type { Tail } from './tail.ts';
import { LogCorrupt, LogEndLost, LogUnavailable } from '../event-log.ts';
import type { RecordedCommit } from '../event-log.ts';
import type { EventTypes } from '../event-types.ts';

/** The bounds of the exponential backoff before resubscribing. */
export const backOffMinMs = 50;
const backOffMaxMs = 2_000;

export interface FollowOptions {
  readonly eventTypes: EventTypes;
  readonly client: EsdbClient;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly prefix: string;
  /** The commit number to resume after, or undefined to read from the start. */
  readonly after: number | undefined;
  readonly signal: AbortSignal;
  readonly tail: Tail;
}

/**
 * Yields the existing and new commits after the given one, until the signal aborts.
 * The client's subscription ends when its connection is lost, so this resubscribes after the last complete commit. An idle subscription may
 * be dead, so its position is compared with the end of the log.
 * @throws {LogCorrupt}
 */
export async function* followCommits(options: FollowOptions): AsyncGenerator<readonly RecordedCommit[]> {
  const { client, clock, logger, prefix, signal, tail } = options;
  let { after } = options;
  let backOffMs: number = backOffMinMs;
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
      for await (const events of client.follow(after, prefix, signal, assertAlive)) {
        backOffMs = backOffMinMs;
        for (const batch of batchesOf(events, assembler)) {
          if (signal.aborted) return;
          after = batch.at(-1)?.commit ?? after;
          yield batch;
        }
      }
      if (signal.aborted) return;
      logger.warn({ after, pauseMs: backOffMs }, 'EventStoreDB ended a subscription; resubscribing');
    } catch (error) {
      if (error instanceof LogCorrupt) throw error;
      if (signal.aborted) return;
      logger.warn({ after, pauseMs: backOffMs, error: (error as Error).message }, 'lost a subscription to EventStoreDB; resubscribing');
    }
    await clock.sleep(backOffMs, signal);
    backOffMs = Math.min(2 * backOffMs, backOffMaxMs);
  }
}

/** Checks that the position exists, because the server would wait forever at a position past its end. @throws {LogEndLost} */
async function assertReached(client: EsdbClient, after: number | undefined): Promise<void> {
  if (after === undefined) return;
  const last = await lastOf(client.readAll({ backwards: true, count: 1 }));
  const end = last?.position ?? 0;
  if (after > end) throw new LogEndLost(after, end);
}

import type { WebhookSettings } from '../../../config/addresses/webhook.ts';
import { limits } from '../../../config/limits.ts';
import { exponentialBackoffMs } from '../../../platform/backoff.ts';
import { settlesWithin } from '../../../platform/clock.ts';
import type { Metrics } from '../../../platform/metrics.ts';
import type { DependencyHealth } from '../../instance/health/health.ts';
import { FeedError } from '../event-feed/feed-error.ts';
import type { EventFeed } from '../event-feed/feed.ts';
import { readBatch } from './batch.ts';
import { recordedCursor, type CheckpointPorts } from './checkpoint.ts';
import { updateCheckpoint } from './queries.ts';
import { postBatch, type Failure } from './request.ts';
import { deliveredUpTo, type Checkpoint, type PendingBatch } from './table.ts';

// The sender reads a batch, saves it as pending, posts it, and moves the checkpoint past it. A crash at any point repeats at most that
// batch. Both writes check the lease, so a sender that has been replaced stops before its next request.

export interface SenderPorts extends CheckpointPorts {
  readonly eventFeed: EventFeed;
  readonly health: Pick<DependencyHealth, 'of'>;
  readonly metrics: Metrics;
}

export interface Sender {
  readonly epoch: string;
  isRunning(): boolean;
  /** Gives an open request `graceMs` to finish. */
  stop(graceMs: number): Promise<void>;
}

/** Lets events accumulate, so that a busy site with a fast receiver does not pay for a request and two writes per event. */
const lingerMs = 25;

export function startSender(ports: SenderPorts, settings: WebhookSettings, holder: string, initial: Checkpoint): Sender {
  const { eventFeed, database, log, clock, logger, metrics } = ports;
  const health = ports.health.of('webhook');
  const [stopping, interrupting] = [new AbortController(), new AbortController()];
  const { signal } = stopping;
  let checkpoint = initial;
  let bytesMax: number = limits.webhookBytesMax;

  async function run(): Promise<void> {
    // Undefined at first: an earlier sender's failure must be cleared even if there is nothing left to send.
    let failures: number | undefined;
    for (;;) {
      const failure = await deliverNext()
        .catch(rewindIfLost)
        .catch((error: unknown): Failure => ({ reason: `the events or the checkpoint are unavailable: ${String(error)}` }));
      if (signal.aborted) return;
      if (failure === undefined) {
        if (failures !== 0) health.succeeded();
        if (failures) logger.info({ failures }, 'webhook delivery has recovered');
        failures = 0;
        continue;
      }
      failures = (failures ?? 0) + 1;
      const backoffMs = exponentialBackoffMs(failures, limits.deliveryBackoffMsMin, limits.webhookBackoffMsMax);
      const retryInMs = Math.max(backoffMs, failure.retryAfterMs ?? 0);
      health.failed(failure.reason);
      logger.warn({ reason: failure.reason, failures, retryInMs }, 'webhook delivery failed');
      await clock.sleep(retryInMs, signal);
    }
  }

  async function deliverNext(): Promise<Failure | undefined> {
    if (signal.aborted) return undefined;
    const batch = await readBatch(eventFeed, checkpoint, { types: settings.types, bytesMax, signal });
    // An interrupted read is incomplete, and must not replace the pending batch.
    if (signal.aborted) return undefined;
    if (!('body' in batch)) return batch.next === checkpoint.cursor && !checkpoint.pending ? undefined : skipTo(batch.next);
    const { body, ...pending } = batch;
    await save(checkpoint.cursor, pending);
    if (signal.aborted) return undefined;
    const { outcome, failure } = await postBatch(settings, batch, clock, interrupting.signal);
    if (!interrupting.signal.aborted) metrics.webhookRequests.inc({ outcome: String(outcome) });
    if (outcome === 413 && batch.count > 1) {
      bytesMax = body.length / 2;
      await save(checkpoint.cursor);
      return deliverNext();
    }
    // Splitting did not help, so the receiver has to be fixed. After that, it should get full batches again.
    if (outcome === 413) bytesMax = limits.webhookBytesMax;
    if (failure) return failure;
    await save(batch.next);
    health.succeeded();
    if (!batch.hasMore) await clock.sleep(lingerMs, signal);
    return undefined;
  }

  /** If the log has lost its latest commits, the row can be ahead of it. The checkpoint in the log itself never is. */
  async function rewindIfLost(error: unknown): Promise<Failure | undefined> {
    if (!(error instanceof FeedError && error.code === 'CURSOR_INVALID')) throw error;
    const { value: cursor = checkpoint.cursor } = await recordedCursor.read(log);
    if (cursor === checkpoint.cursor)
      return { reason: 'the checkpoint is not in this event log; choose where to continue with "starling webhook seek"' };
    logger.warn({ from: checkpoint.cursor, to: cursor }, "the webhook's checkpoint is not in the event log; resuming from an earlier one");
    return save(cursor);
  }

  const skipTo = (cursor: string) => save(cursor, null, { from: deliveredUpTo(checkpoint), to: cursor });

  async function save(cursor: string, pending: PendingBatch | null = null, skipped = checkpoint.skipped): Promise<undefined> {
    const next = { epoch: initial.epoch, cursor, pending, skipped };
    if (await updateCheckpoint(database, holder, checkpoint, next)) checkpoint = next;
    else stopping.abort();
  }

  const running = run();
  return {
    epoch: initial.epoch,
    isRunning: () => !signal.aborted,
    async stop(graceMs) {
      stopping.abort();
      await settlesWithin(graceMs, running, clock);
      interrupting.abort();
      await running;
    },
  };
}

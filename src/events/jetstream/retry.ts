import { exponentialBackoffMs } from '../../platform/backoff.ts';
import type { Clock } from '../../platform/clock.ts';
import { NatsRequestFailed } from '../../platform/nats/pending-requests.ts';
import { hasErrorCode } from './api.ts';
import { lastSequenceIn } from './fence.ts';

/** Long enough for several elections, which take four to nine seconds each. */
const retryTimeoutMs = 30_000;
const pauseMsMin = 10;
const pauseMsMax = 250;

/** From errors.json in nats-server: no leader, stream offline, too many requests. */
const transientCodes = [10_008, 10_118, 10_167];

export interface RetryPorts {
  readonly clock: Clock;
  readonly closing?: AbortSignal;
}

/** Repeats idempotent work if a server is unavailable or a conditional publish has lost a race. */
export async function withRetries<T>({ clock, closing }: RetryPorts, work: () => Promise<T>): Promise<T> {
  let deadline: number | undefined;
  for (let attempt = 1; ; attempt++) {
    try {
      return await work();
    } catch (error) {
      deadline ??= clock.monotonicMs() + retryTimeoutMs;
      if (!isTransient(error) || closing?.aborted || clock.monotonicMs() > deadline) throw error;
      await clock.sleep(exponentialBackoffMs(attempt, pauseMsMin, pauseMsMax), closing);
    }
  }
}

export function isTransient(error: unknown): boolean {
  if (error instanceof NatsRequestFailed) return error.why !== 'not-allowed' && error.why !== 'refused-here';
  return hasErrorCode(error, ...transientCodes) || lastSequenceIn(error) !== undefined;
}

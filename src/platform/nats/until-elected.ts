import { ErrorCode, NatsError } from 'nats';
import type { Clock } from '../clock.ts';

/** An election takes four to nine seconds. */
const electionTimeoutMs = 15_000;
const retryMs = 250;

/** From errors.json in nats-server. */
const noLeaderYet = 10_008;

/**
 * Retries a JetStream call of the NATS client until a leader has been elected.
 * @throws {NatsError}
 */
export async function untilElected<T>(request: () => Promise<T>, clock: Clock): Promise<T> {
  const deadline = clock.monotonicMs() + electionTimeoutMs;
  for (;;) {
    try {
      return await request();
    } catch (error) {
      if (!isTransient(error) || clock.monotonicMs() > deadline) throw error;
      await clock.sleep(retryMs);
    }
  }
}

function isTransient(error: unknown): boolean {
  if (!(error instanceof NatsError)) return false;
  return error.code === ErrorCode.Timeout || error.api_error?.err_code === noLeaderYet;
}

import { ErrorCode, NatsError } from 'nats';
import type { Clock } from '../clock.ts';

/** An election takes four to nine seconds. */
const patienceMs = 15_000;
const retryMs = 250;

/** As in the server's errors.json. */
const noLeaderYet = 10_008;

/** Repeats what asks JetStream by the client of NATS while nobody leads there. @throws {NatsError} */
export async function untilElected<T>(ask: () => Promise<T>, clock: Clock): Promise<T> {
  const giveUpAt = clock.monotonicMs() + patienceMs;
  for (;;) {
    try {
      return await ask();
    } catch (error) {
      if (!isPassing(error) || clock.monotonicMs() > giveUpAt) throw error;
      await clock.sleep(retryMs);
    }
  }
}

function isPassing(error: unknown): boolean {
  if (!(error instanceof NatsError)) return false;
  return error.code === ErrorCode.Timeout || error.api_error?.err_code === noLeaderYet;
}

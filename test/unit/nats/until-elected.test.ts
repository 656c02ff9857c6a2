import { ErrorCode, NatsError } from 'nats';
import { expect, test } from 'vitest';
import { untilElected } from '../../../src/platform/nats/until-elected.ts';
import { createSimulatedClock } from '../../simulation/simulated-clock.ts';

/** Returns the final result or error of a request that keeps failing for `forMs`. */
async function outcomeOf(failure: NatsError, forMs: number): Promise<unknown> {
  const clock = createSimulatedClock();
  const startedAt = clock.monotonicMs();
  let outcome: unknown;
  const request = async () => {
    if (clock.monotonicMs() - startedAt < forMs) throw failure;
    return 'made';
  };
  untilElected(request, clock).then(
    (result) => (outcome = result),
    (error: unknown) => (outcome = error),
  );
  await clock.runUntil(() => outcome !== undefined, 60_000);
  return outcome;
}

const timeout = new NatsError('late', ErrorCode.Timeout);
const leaderless = Object.assign(new NatsError('no leader', ErrorCode.JetStreamNotEnabled), { api_error: { err_code: 10_008 } });
const absent = new NatsError('no JetStream', ErrorCode.NoResponders);

test('retries a JetStream request during a leader election, but not indefinitely', async () => {
  expect(await outcomeOf(timeout, 9_000)).toBe('made');
  expect(await outcomeOf(leaderless as NatsError, 9_000)).toBe('made');
  expect(await outcomeOf(timeout, 60_000)).toBe(timeout);
});

test('fails immediately if JetStream is not running', async () => {
  expect(await outcomeOf(absent, 1)).toBe(absent);
});

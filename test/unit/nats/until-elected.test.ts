import { ErrorCode, NatsError } from 'nats';
import { expect, test } from 'vitest';
import { untilElected } from '../../../src/platform/nats/until-elected.ts';
import { createSimulatedClock } from '../../simulation/simulated-clock.ts';

/** What becomes of a request that fails like this for so long. */
async function asked(failure: NatsError, forMs: number): Promise<unknown> {
  const clock = createSimulatedClock();
  const begunAt = clock.monotonicMs();
  let end: unknown;
  const ask = async () => {
    if (clock.monotonicMs() - begunAt < forMs) throw failure;
    return 'made';
  };
  untilElected(ask, clock).then(
    (made) => (end = made),
    (error: unknown) => (end = error),
  );
  await clock.runUntil(() => end !== undefined, 60_000);
  return end;
}

const late = new NatsError('late', ErrorCode.Timeout);
const leaderless = Object.assign(new NatsError('no leader', ErrorCode.JetStreamNotEnabled), { api_error: { err_code: 10_008 } });
const absent = new NatsError('no JetStream', ErrorCode.NoResponders);

test('what JetStream cannot do during an election is done after it', async () => {
  expect(await asked(late, 9_000)).toBe('made');
  expect(await asked(leaderless as NatsError, 9_000)).toBe('made');
  expect(await asked(late, 60_000)).toBe(late);
});

test('nobody waits for a JetStream that is not there', async () => {
  expect(await asked(absent, 1)).toBe(absent);
});

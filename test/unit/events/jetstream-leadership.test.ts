import { expect, test } from 'vitest';
import { LogUnavailable } from '../../../src/events/event-log.ts';
import type { StreamInfo } from '../../../src/events/jetstream/api.ts';
import { createLeadership, unresponsiveReplicas } from '../../../src/events/jetstream/leadership.ts';
import { silentLogger, type Logger } from '../../../src/platform/logger.ts';
import { createManualClock } from '../../support/manual-clock.ts';

/** A fake leader whose replicas were last active at these times. Undefined means never. */
function createLeader(lastActive: (number | undefined)[]) {
  const clock = createManualClock();
  const requestTimes: number[] = [];
  const logged: string[] = [];
  const logger: Logger = {
    ...silentLogger,
    warn: (fields) => void logged.push(JSON.stringify(fields)),
    info: (_, text) => void logged.push(text),
  };
  const stream = { replicas: lastActive.length + 1 };
  const info = async (): Promise<StreamInfo> => {
    requestTimes.push(clock.monotonicMs());
    const replicas = lastActive.map((at, number) => ({
      name: `n${number}`,
      active: at === undefined ? 0 : (clock.monotonicMs() - at) * 1e6,
    }));
    return { config: { num_replicas: stream.replicas }, cluster: { leader: 'n9', replicas } } as unknown as StreamInfo;
  };
  return {
    clock,
    requestTimes,
    lastActive,
    stream,
    logged,
    leadership: createLeadership({ info, replicas: lastActive.length + 1, clock, logger }),
  };
}

/** Advances the clock until the promise settles. Returns the elapsed time or the error. */
async function timeUntil(clock: ReturnType<typeof createManualClock>, promise: Promise<unknown>): Promise<number | Error> {
  const began = clock.monotonicMs();
  let settled: number | Error | undefined;
  promise.then(
    () => (settled = clock.monotonicMs() - began),
    (error: Error) => (settled = error),
  );
  await clock.advance(0);
  while (settled === undefined) await clock.advance(10);
  return settled;
}

test('needs no quorum with one replica, but rechecks the replica count periodically', async () => {
  const { leadership, requestTimes, clock } = createLeader([]);
  for (let times = 0; times < 10; times++) expect(await leadership.confirm()).toBe(3_000);
  await clock.advance(3_000);
  expect(await leadership.confirm()).toBe(6_000);
  expect(requestTimes).toEqual([0, 3_000]);
});

test('adapts when the replica count changes at runtime', async () => {
  const { leadership, clock, lastActive, stream } = createLeader([]);
  await leadership.confirm();
  expect(leadership.replicas).toBe(1);
  stream.replicas = 3;
  lastActive.push(100, undefined);
  await clock.advance(60_000);
  expect(await timeUntil(clock, leadership.confirm()), 'no replica is active').toBeInstanceOf(LogUnavailable);
  expect(leadership.replicas).toBe(3);
  const confirmed = timeUntil(clock, leadership.confirm());
  lastActive[0] = clock.monotonicMs() + 200;
  await clock.advance(300);
  expect(await confirmed).toBeTypeOf('number');
  stream.replicas = 5;
  const lately = clock.monotonicMs() - 10;
  lastActive.splice(0, 2, lately, lately, lately, lately);
  expect(await leadership.confirm()).toBe(lately + 3_000);
});

test('caches the confirmation until an election could start, if all replicas were recently active', async () => {
  const { leadership, requestTimes, clock, lastActive } = createLeader([0, 0]);
  await clock.advance(1_000);
  lastActive[1] = 900;
  // The oldest contact was 1 s ago. The confirmation lasts 4 s from that contact, minus a 1 s margin.
  await Promise.all(Array.from({ length: 50 }, async () => expect(await leadership.confirm()).toBe(3_000)));
  await clock.advance(1_990);
  expect(await leadership.confirm()).toBe(3_000);
  expect(requestTimes).toEqual([1_000]);
  await clock.advance(20);
  [lastActive[0], lastActive[1]] = [2_950, 2_990];
  expect(await leadership.confirm()).toBe(5_950);
  expect(requestTimes).toHaveLength(2);
});

test('requires contact with a majority after the call starts, if a replica is unresponsive', async () => {
  const { leadership, clock, lastActive } = createLeader([0, 0]);
  await clock.advance(60_000);
  lastActive[1] = 59_900;
  const confirmed = timeUntil(clock, leadership.confirm());
  lastActive[1] = 59_990;
  await clock.advance(300);
  lastActive[1] = 60_300;
  expect(await confirmed).toBeGreaterThanOrEqual(300);
  // The next confirmation needs a new contact.
  expect(await timeUntil(clock, leadership.confirm())).toBeInstanceOf(LogUnavailable);
});

test.each([[[undefined, undefined]], [[0, undefined]], [[0, 0]]])('fails if no replica was recently active (%j)', async (lastActive) => {
  const { leadership, clock } = createLeader(lastActive);
  await clock.advance(60_000);
  expect(await timeUntil(clock, leadership.confirm())).toBeInstanceOf(LogUnavailable);
});

test('logs an unresponsive replica once, and again when it recovers', async () => {
  const { leadership, clock, lastActive, logged } = createLeader([0, 0]);
  for (let seconds = 0; seconds < 30; seconds++) {
    await clock.advance(1_000);
    const confirmed = leadership.confirm();
    await clock.advance(100);
    lastActive[0] = clock.monotonicMs() - 10;
    await clock.advance(100);
    await confirmed;
  }
  expect(logged).toEqual(['{"servers":["n1"]}']);
  lastActive[1] = clock.monotonicMs() - 10;
  await leadership.confirm();
  expect(logged).toHaveLength(2);
});

test('treats a replica as unresponsive if it has not been active recently, or ever', () => {
  const seconds = { 'heard now': 0.4, 'heard lately': 8, 'not heard lately': 12, 'never heard': 0 };
  const replicas = Object.entries(seconds).map(([name, ago]) => ({ name, active: ago * 1e9 }));
  expect(unresponsiveReplicas({ cluster: { leader: 'n0', replicas } })).toEqual(['not heard lately', 'never heard']);
  expect(unresponsiveReplicas({})).toEqual([]);
});

import { expect, test } from 'vitest';
import { createMemoryLog } from '../../src/events/memory-log.ts';
import { noSiblings } from '../../src/gateway/siblings.ts';
import { eventTypes } from '../../src/network/events.ts';
import { outboundStream } from '../../src/network/instance/outbound/events.ts';
import type { Job } from '../../src/network/model/jobs/job.ts';
import { createShutdownStack } from '../../src/node/shutdown-stack.ts';
import { startJobs } from '../../src/node/start-jobs.ts';
import { silentLogger } from '../../src/platform/logger.ts';
import { seededRandom } from '../../src/platform/random.ts';
import { createManualClock } from '../support/manual-clock.ts';

function setUp({ isFirst = true } = {}) {
  const [log, clock] = [createMemoryLog({ eventTypes, random: seededRandom(1) }), createManualClock()];
  const [stack, calls, warnings] = [createShutdownStack(silentLogger), [] as string[], [] as string[]];
  const logger = { ...silentLogger, warn: (_: object, message: string) => void warnings.push(message) };
  return {
    clock,
    stack,
    calls,
    warnings,
    worker: (name: string, sends = false): Job => ({
      name,
      sends,
      prepare: async () => calls.push(`prepare ${name}`),
      start: () => (calls.push(`start ${name}`), () => calls.push(`stop ${name}`)),
    }),
    async start(...jobs: Job[]) {
      await startJobs(jobs, { log, clock, logger, siblings: { ...noSiblings, isFirst } }, stack);
      await clock.advance(0);
    },
    setGate: async (type: 'OutboundBlocked' | 'OutboundAllowed') =>
      log.append(outboundStream, await log.head(outboundStream), { time: 1, events: [{ type }] }),
  };
}

test('jobs start in order and stop in reverse', async () => {
  const { start, worker, stack, calls } = setUp();
  await start(worker('a'), worker('b'));
  await stack.stop();
  expect(calls).toEqual(['prepare a', 'prepare b', 'start a', 'start b', 'stop b', 'stop a']);
});

test('the other processes of a node only prepare', async () => {
  const { start, worker, stack, calls } = setUp({ isFirst: false });
  await start(worker('a'));
  await stack.stop();
  expect(calls).toEqual(['prepare a']);
});

test('on a recovered copy, a job that sends starts once that is allowed', async () => {
  const { start, worker, setGate, clock, calls } = setUp();
  await setGate('OutboundBlocked');
  await start(worker('sender', true), worker('local'));
  await clock.advance(5_000);
  expect(calls.splice(0)).toEqual(['prepare sender', 'prepare local', 'start local']);
  await setGate('OutboundAllowed');
  await clock.advance(5_000);
  expect(calls).toEqual(['start sender']);
});

test('a job that fails to prepare, start, run or stop holds up no other, and is retried', async () => {
  const { start, worker, stack, clock, calls, warnings } = setUp();
  let isBroken = true;
  function attempt(call: string): void {
    if (isBroken) throw new Error('broken');
    calls.push(call);
  }
  await start(
    worker('healthy'),
    { name: 'a', sends: false, prepare: async () => attempt('prepare a') },
    { name: 'b', sends: false, start: () => (attempt('start b'), () => Promise.reject(new Error('stuck'))) },
    { name: 'c', sends: false, intervalMs: 1_000, failure: 'c failed', run: async () => attempt('run c') },
  );
  await clock.advance(3_000);
  expect(calls.splice(0)).toEqual(['prepare healthy', 'start healthy']);
  expect(warnings).toEqual([expect.stringContaining('"a"'), expect.stringContaining('"b"'), 'c failed']);
  isBroken = false;
  await clock.advance(1_000);
  await stack.stop();
  expect(calls.toSorted()).toEqual(['prepare a', 'run c', 'start b', 'stop healthy']);
});

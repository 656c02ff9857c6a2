import { expect, test, vi } from 'vitest';
import { systemClock } from '../../src/platform/clock.ts';
import { LogEndLost, type EventLog } from '../../src/events/event-log.ts';
import { createMemoryLog } from '../../src/events/memory-log.ts';
import { silentLogger } from '../../src/platform/logger.ts';
import { eventTypes } from '../../src/network/events.ts';
import { Pipe } from '../../src/node/cores/pipe.ts';
import { openRemoteLog, serveLog } from '../../src/node/cores/remote-log.ts';
import { openRemoteTransport, serveTransport } from '../../src/node/cores/remote-transport.ts';
import { systemRandom } from '../../src/platform/random.ts';
import { createLocalTransport } from '../../src/transport/local-transport.ts';
import { eventLogContract } from './event-log-contract.ts';
import { transportContract } from './transport-contract.ts';

/** Connects two pipes through JSON, as between processes. */
function connect() {
  const main: Pipe = new Pipe((frames) => worker.receive(JSON.parse(JSON.stringify(frames))));
  const worker: Pipe = new Pipe((frames) => main.receive(JSON.parse(JSON.stringify(frames))));
  return { main, worker };
}

function logOfWorker(changes: Partial<EventLog> = {}): Promise<EventLog> {
  const { main, worker } = connect();
  serveLog(main, { ...createMemoryLog({ eventTypes, random: systemRandom }), ...changes }, eventTypes);
  return openRemoteLog(worker, eventTypes);
}

eventLogContract(
  'The log of a worker',
  async () => {
    const log = await logOfWorker();
    return { log, reopen: () => Promise.reject(new Error('this log cannot be reopened')), remove: () => log.close() };
  },
  { raceAppends: 1_000, longStream: 3_000, manyStreams: 1_000, notPersistent: 'the main process owns the log' },
);

transportContract('The transport of a worker', async () => {
  const ports = { clock: systemClock, logger: silentLogger };
  const local = createLocalTransport(ports);
  const ofWorker = () => {
    const { main, worker } = connect();
    serveTransport(main, local);
    return openRemoteTransport(worker, ports);
  };
  return { transports: [ofWorker(), ofWorker()], close: () => local.close() };
});

test("reads only the batches that a worker requests, and closes the reader when the worker's iteration ends", async () => {
  const step = () => vi.fn<() => Promise<{ value: [] }>>(async () => ({ value: [] }));
  const reader = { next: step(), return: step() };
  const log = await logOfWorker({ subscribe: () => ({ [Symbol.asyncIterator]: () => reader }) });
  const batches = log.subscribe('start', new AbortController().signal)[Symbol.asyncIterator]();
  await batches.next();
  await log.tail();
  await batches.return?.();
  await log.tail();
  expect([reader.next.mock.calls.length, reader.return.mock.calls.length]).toEqual([1, 1]);
});

test('preserves the exact class of an error across the pipe', async () => {
  const log = await logOfWorker({ tail: () => Promise.reject(new LogEndLost(2, 1)) });
  await expect(log.tail()).rejects.toBeInstanceOf(LogEndLost);
});

import { describe, expect, test } from 'vitest';
import {
  probeEmptyMs,
  probeSilentMs,
  heartbeatMs,
  openConsumer,
  heartbeatTimeoutMs,
} from '../../../src/events/jetstream/delivery/consumer.ts';
import { createConsumerReport } from '../../../src/events/jetstream/delivery/consumer-report.ts';
import { placementAttemptsMax } from '../../../src/events/jetstream/delivery/create-consumer.ts';
import type { DeliveryPorts } from '../../../src/events/jetstream/delivery/options.ts';
import { pollIntervalMs } from '../../../src/events/jetstream/delivery/one-by-one.ts';
import { silentLogger } from '../../../src/platform/logger.ts';
import { seededRandom } from '../../../src/platform/random.ts';
import { createSimulatedClock } from '../../simulation/simulated-clock.ts';

const timeoutMs = 4_000;

interface FakeServers {
  /** The sequence numbers in the log, or `silent` if the servers do not respond. */
  readonly held?: ReadonlySet<number> | 'silent';
  /** The server that hosts each successive consumer. This node is connected to `near`. */
  readonly places?: string[];
  readonly subject?: string;
}

/** Opens a consumer from sequence 7 against fake servers. */
async function setUp({ held = new Set(), places = ['near'], subject }: FakeServers = {}) {
  const clock = createSimulatedClock();
  let deliver: (message: object) => void = () => {};
  const created: string[] = [];
  const deleted: string[] = [];
  const connection = {
    info: { server_name: 'near' },
    subscribe(_inbox: string, { callback }: { callback: (error: null, message: object) => void }) {
      deliver = (message) => callback(null, message);
      return { unsubscribe() {} };
    },
    publish() {},
    isClosed: () => false,
  };
  const api = {
    createConsumer: async (_stream: string, name: string) => {
      created.push(name);
      return { cluster: { leader: places[created.length - 1] ?? 'far' } };
    },
    deleteConsumer: async (_stream: string, name: string) => void deleted.push(name),
    messageAnywhere: (_stream: string, sequence: number) =>
      held === 'silent' ? new Promise(() => {}) : Promise.resolve(held.has(sequence) ? { sequence } : undefined),
  };
  const ports = {
    connection: connection as unknown as DeliveryPorts['connection'],
    api: api as unknown as DeliveryPorts['api'],
    requests: { losses: 0 } as DeliveryPorts['requests'],
    stream: 'LOG',
    clock,
    random: seededRandom(1),
    logger: silentLogger,
    report: createConsumerReport(silentLogger),
  };
  const signal = new AbortController().signal;
  const opened = await openConsumer(ports, { from: 7, signal, timeoutMs, ...(subject !== undefined && { subject }) });
  let taken: unknown = 'nothing yet';
  const take = () => void opened.take().then((batch) => (taken = batch));
  take();
  return {
    clock,
    created,
    deleted,
    take,
    taken: () => taken,
    beat: () => deliver({ headers: { code: 100, description: 'Idle Heartbeat' } }),
    send: (sequence: number, order: number) =>
      deliver({ subject: 's', data: new Uint8Array(1), reply: `$JS.ACK.LOG.${created.at(-1)}.1.${sequence}.${order}.0.0` }),
  };
}

describe('consumer placement', () => {
  test('retries until a whole-log consumer is on the server that this node is connected to', async () => {
    const { created, deleted } = await setUp({ places: ['far', 'further', 'near'] });
    expect(created).toHaveLength(3);
    expect(deleted).toEqual(created.slice(0, 2));
  });

  test('accepts another server after the maximum number of attempts', async () => {
    const { created, deleted } = await setUp({ places: [] });
    expect(created).toHaveLength(placementAttemptsMax);
    expect(deleted).toEqual(created.slice(0, -1));
  });

  test('accepts any server for a single-stream consumer', async () => {
    const { created, deleted } = await setUp({ places: ['far'], subject: 'a.stream' });
    expect([created.length, deleted.length]).toEqual([1, 0]);
  });
});

describe('a consumer', () => {
  test('is abandoned early if it is silent while the log has its next message', async () => {
    const { clock, taken } = await setUp({ held: new Set([7]) });
    await clock.advance(probeSilentMs - 1);
    expect(taken()).toBe('nothing yet');
    await clock.advance(heartbeatMs / 2 + pollIntervalMs + 1);
    expect(taken()).toBeUndefined();
  });

  test('is abandoned at the heartbeat timeout even if probes get no reply', async () => {
    const { clock, taken } = await setUp({ held: 'silent' });
    await clock.advance(heartbeatTimeoutMs + heartbeatMs / 2);
    expect(taken()).toBeUndefined();
  });

  test('gets the full heartbeat timeout if the log has no new message', async () => {
    const { clock, taken } = await setUp();
    await clock.advance(heartbeatTimeoutMs);
    expect(taken()).toBe('nothing yet');
    await clock.advance(heartbeatMs);
    expect(taken()).toBeUndefined();
  });

  test('is probed periodically despite heartbeats, because its server may be lagging', async () => {
    const held = new Set([7]);
    const { clock, taken, take, beat, send } = await setUp({ held });
    send(7, 1);
    await clock.advance(0);
    expect(taken()).toMatchObject([{ sequence: 7 }]);
    take();
    const sendHeartbeatsFor = async (ms: number) => {
      for (let elapsed = 0; elapsed < ms; elapsed += heartbeatMs) {
        beat();
        await clock.advance(heartbeatMs);
      }
    };
    await sendHeartbeatsFor(10 * probeEmptyMs);
    expect(taken(), 'the log has no new message').not.toBeUndefined();
    held.add(8);
    await sendHeartbeatsFor(probeEmptyMs / 2);
    expect(taken(), 'the next probe is not due yet').not.toBeUndefined();
    await sendHeartbeatsFor(probeEmptyMs);
    expect(taken()).toBeUndefined();
  });

  test('of a single stream is abandoned before the read times out if it delivers nothing', async () => {
    const { clock, taken, beat } = await setUp({ subject: 'a.stream' });
    for (let elapsed = 0; elapsed <= timeoutMs / 2; elapsed += heartbeatMs / 2) {
      expect(taken()).toBe('nothing yet');
      beat();
      await clock.advance(heartbeatMs / 2);
    }
    expect(taken()).toBeUndefined();
  });

  test('starts a new batch after a gap, because gaps are checked between batches', async () => {
    const { clock, taken, take, send } = await setUp();
    for (const [order, sequence] of [7, 8, 10, 11].entries()) send(sequence, order + 1);
    await clock.advance(0);
    expect(taken()).toMatchObject([{ sequence: 7 }, { sequence: 8 }]);
    take();
    await clock.advance(0);
    expect(taken()).toMatchObject([{ sequence: 10 }, { sequence: 11 }]);
  });

  test('is not abandoned over a message that it has already delivered', async () => {
    const held = new Set([7]);
    const { clock, taken, take, send } = await setUp({ held });
    send(7, 1);
    await clock.advance(0);
    take();
    await clock.advance(heartbeatMs);
    held.add(8);
    send(8, 2);
    await clock.advance(0);
    expect(taken()).toMatchObject([{ sequence: 8 }]);
  });
});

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
import { oneByOneMs } from '../../../src/events/jetstream/delivery/one-by-one.ts';
import { silentLogger } from '../../../src/platform/logger.ts';
import { seededRandom } from '../../../src/platform/random.ts';
import { createSimulatedClock } from '../../simulation/simulated-clock.ts';

const timeoutMs = 4_000;

interface Played {
  /** Sequences that the log has, where it answers. */
  readonly held?: ReadonlySet<number> | 'silent';
  /** Where the servers put one consumer after the other; this node is connected to `near`. */
  readonly places?: string[];
  readonly subject?: string;
}

/** A consumer of everything, from message 7 on, of servers that are played by the test. */
async function setUp({ held = new Set(), places = ['near'], subject }: Played = {}) {
  const clock = createSimulatedClock();
  let hear: (message: object) => void = () => {};
  const made: string[] = [];
  const deleted: string[] = [];
  const connection = {
    info: { server_name: 'near' },
    subscribe(_inbox: string, { callback }: { callback: (error: null, message: object) => void }) {
      hear = (message) => callback(null, message);
      return { unsubscribe() {} };
    },
    publish() {},
    isClosed: () => false,
  };
  const api = {
    createConsumer: async (_stream: string, name: string) => {
      made.push(name);
      return { cluster: { leader: places[made.length - 1] ?? 'far' } };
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
    made,
    deleted,
    take,
    taken: () => taken,
    beat: () => hear({ headers: { code: 100, description: 'Idle Heartbeat' } }),
    send: (sequence: number, order: number) =>
      hear({ subject: 's', data: new Uint8Array(1), reply: `$JS.ACK.LOG.${made.at(-1)}.1.${sequence}.${order}.0.0` }),
  };
}

describe('a consumer of everything', () => {
  test('lives on the server that this node is connected to, where that comes about', async () => {
    const { made, deleted } = await setUp({ places: ['far', 'further', 'near'] });
    expect(made).toHaveLength(3);
    expect(deleted).toEqual(made.slice(0, 2));
  });

  test('may live elsewhere when it does not', async () => {
    const { made, deleted } = await setUp({ places: [] });
    expect(made).toHaveLength(placementAttemptsMax);
    expect(deleted).toEqual(made.slice(0, -1));
  });

  test('is worth the search, one of a single stream is not', async () => {
    const { made, deleted } = await setUp({ places: ['far'], subject: 'a.stream' });
    expect([made.length, deleted.length]).toEqual([1, 0]);
  });
});

describe('a consumer that says nothing', () => {
  test('is lost soon where the log has what it should have sent', async () => {
    const { clock, taken } = await setUp({ held: new Set([7]) });
    await clock.advance(probeSilentMs - 1);
    expect(taken()).toBe('nothing yet');
    await clock.advance(heartbeatMs / 2 + oneByOneMs + 1);
    expect(taken()).toBeUndefined();
  });

  test('is lost in its time also where nobody else answers', async () => {
    const { clock, taken } = await setUp({ held: 'silent' });
    await clock.advance(heartbeatTimeoutMs + heartbeatMs / 2);
    expect(taken()).toBeUndefined();
  });

  test('gets more time where the log has nothing either', async () => {
    const { clock, taken } = await setUp();
    await clock.advance(heartbeatTimeoutMs);
    expect(taken()).toBe('nothing yet');
    await clock.advance(heartbeatMs);
    expect(taken()).toBeUndefined();
  });

  test('is asked about now and then while it says that it lives, since its server may be behind', async () => {
    const held = new Set([7]);
    const { clock, taken, take, beat, send } = await setUp({ held });
    send(7, 1);
    await clock.advance(0);
    expect(taken()).toMatchObject([{ sequence: 7 }]);
    take();
    const live = async (ms: number) => {
      for (let lived = 0; lived < ms; lived += heartbeatMs) {
        beat();
        await clock.advance(heartbeatMs);
      }
    };
    await live(10 * probeEmptyMs);
    expect(taken(), 'nobody has more').not.toBeUndefined();
    held.add(8);
    await live(probeEmptyMs / 2);
    expect(taken(), 'it has its time').not.toBeUndefined();
    await live(probeEmptyMs);
    expect(taken()).toBeUndefined();
  });

  test('brings nothing of one stream, which has more, and is lost before patience is', async () => {
    const { clock, taken, beat } = await setUp({ subject: 'a.stream' });
    for (let lived = 0; lived <= timeoutMs / 2; lived += heartbeatMs / 2) {
      expect(taken()).toBe('nothing yet');
      beat();
      await clock.advance(heartbeatMs / 2);
    }
    expect(taken()).toBeUndefined();
  });

  test('begins a new batch after a gap, which is where gaps are looked for', async () => {
    const { clock, taken, take, send } = await setUp();
    for (const [order, sequence] of [7, 8, 10, 11].entries()) send(sequence, order + 1);
    await clock.advance(0);
    expect(taken()).toMatchObject([{ sequence: 7 }, { sequence: 8 }]);
    take();
    await clock.advance(0);
    expect(taken()).toMatchObject([{ sequence: 10 }, { sequence: 11 }]);
  });

  test('is not asked about what has come', async () => {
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

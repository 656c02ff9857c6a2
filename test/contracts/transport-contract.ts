import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { NoResponders, RequestTimeout, TransportClosed, type Message, type Transport } from '../../src/transport/transport.ts';
import { eventually } from '../support/wait-for.ts';
import { expectTiming } from '../support/timing.ts';

const message = (type: string, body: unknown = null): Message => ({ type, format: 1, body });
const echo = (received: Message) => Promise.resolve(message('echo', received.body));
const inTime = { timeoutMs: 5_000 };

export interface TransportHarness {
  /** The transports of two nodes. For the local transport, both are the same object. */
  readonly transports: readonly [Transport, Transport];
  close(): Promise<void>;
}

/** The contract tests that every `Transport` must pass. */
export function transportContract(name: string, create: () => Promise<TransportHarness>): void {
  describe(`${name} satisfies the transport contract`, () => {
    let harness: TransportHarness;
    let here: Transport;
    let there: Transport;
    beforeEach(async () => {
      harness = await create();
      [here, there] = harness.transports;
    });
    afterEach(() => harness.close());

    it('delivers a request to a responder and returns its reply', async () => {
      await there.respond('t.echo', 'q', echo);
      const body = { text: 'grüße 👋', numbers: [1, 2.5, 9007199254740991], nothing: null };
      expect(await here.request('t.echo', message('ask', body), inTime)).toEqual({ type: 'echo', format: 1, body });
      expect(here.connected()).toBe(true);
    });

    it('fails immediately if a subject has no responder', async () => {
      const began = performance.now();
      await expect(here.request('t.nobody', message('ask'), inTime)).rejects.toThrow(NoResponders);
      expectTiming(performance.now() - began).toBeLessThan(2_000);
    });

    it('does not treat a subscriber to another subject as a responder', async () => {
      await there.subscribe('t.other', () => {});
      await expect(here.request('t.served', message('ask'), inTime)).rejects.toThrow(NoResponders);
    });

    it('waits for the full timeout if there is no reply', async () => {
      let finish = () => {};
      await there.respond('t.silent', 'q', (received) => new Promise((resolve) => (finish = () => resolve(received))));
      const began = performance.now();
      await expect(here.request('t.silent', message('ask'), { timeoutMs: 100 })).rejects.toThrow(RequestTimeout);
      expectTiming(performance.now() - began).toBeGreaterThanOrEqual(95);
      finish();
    });

    it('times out if the handler throws, and still serves the next request', async () => {
      await there.respond('t.faulty', 'q', (received) => (received.type === 'bad' ? Promise.reject(new Error('a bug')) : echo(received)));
      await expect(here.request('t.faulty', message('bad'), { timeoutMs: 100 })).rejects.toThrow(RequestTimeout);
      expect(await here.request('t.faulty', message('good', 1), inTime)).toMatchObject({ body: 1 });
    });

    it('survives a handler that throws before it returns a promise', async () => {
      await there.respond('t.rash', 'q', () => {
        throw new Error('a bug');
      });
      await expect(here.request('t.rash', message('ask'), { timeoutMs: 100 })).rejects.toThrow(RequestTimeout);
    });

    it('distributes requests across a queue group, delivering each exactly once', async () => {
      const served = [0, 0, 0];
      for (const index of [0, 1, 2]) {
        await (index === 0 ? here : there).respond('t.shared', 'q', (received) => {
          served[index]! += 1;
          return echo(received);
        });
      }
      await Promise.all(Array.from({ length: 300 }, (_, index) => here.request('t.shared', message('ask', index), inTime)));
      expect(served[0]! + served[1]! + served[2]!).toBe(300);
      expect(Math.min(...served)).toBeGreaterThan(0);
    });

    it('gets a reply even if one responder without a queue is dead', async () => {
      await there.respond('t.node', undefined, () => Promise.reject(new Error('dead')));
      await there.respond('t.node', undefined, (received) => Promise.resolve(received));
      for (let count = 0; count < 10; count++)
        expect(await here.request('t.node', message('ask', count), inTime)).toEqual(message('ask', count));
    });

    it('delivers a request to one responder in each queue group', async () => {
      const served: string[] = [];
      for (const queue of ['one', 'two']) {
        await there.respond('t.queues', queue, (received) => {
          served.push(queue);
          return echo(received);
        });
      }
      await here.request('t.queues', message('ask'), inTime);
      await eventually(() => served.length === 2, 'both queues are served');
      expect(served.toSorted()).toEqual(['one', 'two']);
    });

    it('matches exactly one token with *, and passes the subject to the handler', async () => {
      await there.respond('t.*.commands', 'q', (_, subject) => Promise.resolve(message('served', subject)));
      expect(await here.request('t.17.commands', message('ask'), inTime)).toMatchObject({ body: 't.17.commands' });
      for (const subject of ['t.commands', 't.1.2.commands', 't.17.commands.more', 'u.17.commands']) {
        await expect(here.request(subject, message('ask'), inTime)).rejects.toThrow(NoResponders);
      }
    });

    it('matches replies to many concurrent requests', async () => {
      await there.respond('t.many', 'q', async (received) => {
        if (Number(received.body) % 3 === 0) await new Promise(setImmediate);
        return echo(received);
      });
      const replies = await Promise.all(Array.from({ length: 1_000 }, (_, index) => here.request('t.many', message('ask', index), inTime)));
      expect(replies.map((reply) => reply.body)).toEqual(Array.from({ length: 1_000 }, (_, index) => index));
    });

    it("never runs a handler on the sender's call stack", async () => {
      let handled = false;
      await there.respond('t.later', 'q', (received) => {
        handled = true;
        return echo(received);
      });
      const pending = here.request('t.later', message('ask'), inTime);
      expect(handled).toBe(false);
      await pending;
      expect(handled).toBe(true);
    });

    it('publishes to all subscribers in order, and allows a subject without subscribers', async () => {
      const bodiesReceived: unknown[][] = [[], []];
      await here.subscribe('t.news', (received) => void bodiesReceived[0]!.push(received.body));
      await there.subscribe('t.*', (received) => void bodiesReceived[1]!.push(received.body));
      for (const index of [1, 2, 3]) here.publish('t.news', message('news', index));
      here.publish('t.nothing.here', message('news'));
      await eventually(() => bodiesReceived.every((bodies) => bodies.length === 3), 'both subscribers have received all messages');
      expect(bodiesReceived).toEqual([
        [1, 2, 3],
        [1, 2, 3],
      ]);
    });

    it('survives a subscriber that throws', async () => {
      const bodiesReceived: unknown[] = [];
      await there.subscribe('t.news', (received) => {
        bodiesReceived.push(received.body);
        throw new Error('a bug');
      });
      here.publish('t.news', message('news', 1));
      here.publish('t.news', message('news', 2));
      await eventually(() => bodiesReceived.length === 2, 'the second message is received');
    });

    it('stops a responder after its running handlers have finished', async () => {
      // A probe may still reach the responder while it is stopping, so track every running handler.
      const finishes: (() => void)[] = [];
      const stop = await there.respond('t.stop', 'q', async (received) => {
        await new Promise<void>((resolve) => finishes.push(resolve));
        return echo(received);
      });
      const pending = here.request('t.stop', message('ask', 'last'), inTime);
      await eventually(() => finishes.length > 0, 'the handler has begun');
      let stopped = false;
      const stopping = stop().then(() => (stopped = true));
      await eventually(
        () =>
          here.request('t.stop', message('ask'), { timeoutMs: 200 }).then(
            () => false,
            (error: unknown) => error instanceof NoResponders,
          ),
        'the subject has no responder',
      );
      expect(stopped).toBe(false);
      for (const finish of finishes) finish();
      expect(await pending).toMatchObject({ body: 'last' });
      await stopping;
    });

    it('delivers nothing after a subscriber has stopped', async () => {
      const bodiesReceived: unknown[] = [];
      const all: unknown[] = [];
      const stop = await there.subscribe('t.news', (received) => void bodiesReceived.push(received.body));
      await there.subscribe('t.news', (received) => void all.push(received.body));
      here.publish('t.news', message('news', 1));
      await eventually(() => bodiesReceived.length === 1, 'the first message is received');
      await stop();
      await stop();
      here.publish('t.news', message('news', 2));
      await eventually(() => all.length === 2, 'the other subscriber receives the second message');
      expect(bodiesReceived).toEqual([1]);
    });

    it('sends in-flight replies before closing', async () => {
      let finish = () => {};
      let began = false;
      await there.respond('t.drain', 'q', async (received) => {
        began = true;
        await new Promise<void>((resolve) => (finish = resolve));
        return echo(received);
      });
      const pending = here.request('t.drain', message('ask', 'last'), inTime);
      await eventually(() => began, 'the handler has begun');
      const closing = there.close();
      finish();
      expect(await pending).toMatchObject({ body: 'last' });
      await closing;
      expect(there.connected()).toBe(false);
    });

    it('rejects all calls after closing, and can be closed twice', async () => {
      await here.close();
      await here.close();
      await expect(here.request('t.echo', message('ask'), inTime)).rejects.toThrow(TransportClosed);
      await expect(here.respond('t.echo', 'q', echo)).rejects.toThrow(TransportClosed);
      await expect(here.subscribe('t.echo', () => {})).rejects.toThrow(TransportClosed);
      here.publish('t.echo', message('news'));
      expect(here.connected()).toBe(false);
    });

    it('rejects subjects that have a special meaning to NATS', async () => {
      for (const subject of ['', 'a b', 'a..b', 'a.>', '.a', 'a.\r\nPUB x']) {
        expect(() => here.publish(subject, message('news'))).toThrow(/not a subject/);
      }
      await expect(async () => here.respond('a.>', 'q', echo)).rejects.toThrow(/not a pattern/);
      await expect(async () => here.request('a.*', message('ask'), inTime)).rejects.toThrow(/not a subject/);
    });
  });
}

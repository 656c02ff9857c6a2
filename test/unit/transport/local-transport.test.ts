import { expect, it } from 'vitest';
import { createLocalTransport } from '../../../src/transport/local-transport.ts';
import {
  NoResponders,
  RequestTimeout,
  TransportClosed,
  requestsRunningMax,
  transportDrainMs,
  type Message,
} from '../../../src/transport/transport.ts';
import { createManualClock } from '../../support/manual-clock.ts';

const message = (body: unknown): Message => ({ type: 'ask', format: 1, body });

it('passes message bodies by reference', async () => {
  const transport = createLocalTransport({ clock: createManualClock() });
  const body = { large: 'thing' };
  await transport.respond('t.echo', 'q', (received) => Promise.resolve(received));
  expect((await transport.request('t.echo', message(body), { timeoutMs: 1_000 })).body).toBe(body);
  await transport.close();
});

it('measures timeouts with the injected clock', async () => {
  const clock = createManualClock();
  const transport = createLocalTransport({ clock });
  await transport.respond('t.silent', 'q', () => new Promise(() => {}));
  const pending = expect(transport.request('t.silent', message(1), { timeoutMs: 5_000 })).rejects.toThrow(RequestTimeout);
  await clock.advance(5_000);
  await pending;
});

it('distributes requests round-robin within a queue group', async () => {
  const transport = createLocalTransport({ clock: createManualClock() });
  for (const name of ['a', 'b', 'c']) await transport.respond('t.turns', 'q', () => Promise.resolve(message(name)));
  const served: unknown[] = [];
  for (let round = 0; round < 6; round += 1) served.push((await transport.request('t.turns', message(1), { timeoutMs: 1_000 })).body);
  expect(served.slice(0, 3).toSorted()).toEqual(['a', 'b', 'c']);
  expect(served.slice(3)).toEqual(served.slice(0, 3));
  await transport.close();
});

it('rejects a request immediately if the responder is at its concurrency limit', async () => {
  const transport = createLocalTransport({ clock: createManualClock() });
  let finish = () => {};
  const held = new Promise<void>((resolve) => (finish = resolve));
  await transport.respond('t.busy', 'q', async (received) => {
    await held;
    return received;
  });
  const pending = Array.from({ length: requestsRunningMax }, (_, index) =>
    transport.request('t.busy', message(index), { timeoutMs: 60_000 }),
  );
  await expect(transport.request('t.busy', message('one more'), { timeoutMs: 60_000 })).rejects.toThrow(NoResponders);
  finish();
  expect(await Promise.all(pending)).toHaveLength(requestsRunningMax);
  await transport.close();
});

it('closes after the drain timeout if a handler hangs, and rejects the pending request', async () => {
  const clock = createManualClock();
  const transport = createLocalTransport({ clock });
  await transport.respond('t.silent', 'q', () => new Promise(() => {}));
  const pending = expect(transport.request('t.silent', message(1), { timeoutMs: 60_000 })).rejects.toThrow(TransportClosed);
  const closing = transport.close();
  await clock.advance(transportDrainMs);
  await closing;
  await pending;
  expect(clock.sleepers()).toBe(0);
});

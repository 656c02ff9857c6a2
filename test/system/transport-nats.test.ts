import { connect } from 'nats';
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { systemClock } from '../../src/platform/clock.ts';
import { silentLogger, type Logger } from '../../src/platform/logger.ts';
import { createMetrics } from '../../src/platform/metrics.ts';
import { systemRandom } from '../../src/platform/random.ts';
import { connectNats, type NatsTransportOptions } from '../../src/transport/nats-transport.ts';
import {
  MessageTooLarge,
  NoResponders,
  RequestTimeout,
  TransportClosed,
  TransportUnreachable,
  type Message,
  type Transport,
} from '../../src/transport/transport.ts';
import { commandSubject } from '../../src/transport/subjects.ts';
import { startNatsServer, type NatsServer, type NatsServerOptions } from '../support/nats-server.ts';
import { startCuttableProxy } from '../support/cuttable-proxy.ts';
import { watchLeaks } from '../support/leaks.ts';
import { eventually } from '../support/wait-for.ts';
import { expectTiming } from '../support/timing.ts';

const message = (body: unknown): Message => ({ type: 'ask', format: 1, body });
const echo = (received: Message) => Promise.resolve(received);
const inTime = { timeoutMs: 5_000 };

async function server(options: NatsServerOptions = {}): Promise<NatsServer> {
  const started = await startNatsServer(options);
  onTestFinished(() => started.remove());
  return started;
}

function connectTo(url: string, more: Partial<NatsTransportOptions> = {}): Promise<Transport> {
  return connectNats({ servers: [url], name: 'test', clock: systemClock, random: systemRandom, logger: silentLogger, ...more });
}

async function node(url: string, more: Partial<NatsTransportOptions> = {}): Promise<Transport> {
  const transport = await connectTo(url, more);
  onTestFinished(() => transport.close());
  return transport;
}

/** Expects the connection to fail, and returns the error message. */
async function connectionError(connecting: Promise<Transport>): Promise<string> {
  const error: unknown = await connecting.then(
    (transport) => transport.close().then(() => 'connected'),
    (cause: unknown) => cause,
  );
  expect(error).toBeInstanceOf(TransportUnreachable);
  return (error as Error).message;
}

const waitMs = (ms: number, what: string) => {
  const until = performance.now() + ms;
  return eventually(() => performance.now() > until, what);
};

describe('when the connection breaks', () => {
  it('sends waiting requests after rejected reconnect attempts, and counts one loss', async () => {
    const nats = await server({ token: 'right' });
    const here = await node(nats.url.replace('//', '//right@'));
    await here.respond('t.echo', 'q', echo);
    await nats.kill();
    await eventually(() => !here.connected(), 'the client is disconnected');
    let repliedAt = Infinity;
    const pending = here.request('t.echo', message(1), { timeoutMs: 20_000 }).then(() => (repliedAt = performance.now()));
    await nats.restart({ token: 'wrong' });
    await waitMs(3_000, 'several attempts were rejected');
    expect(here.connected()).toBe(false);
    await nats.kill();
    await nats.restart({ token: 'right' });
    await eventually(() => here.connected(), 'the client reconnects');
    const backAt = performance.now();
    await pending;
    expectTiming(repliedAt - backAt).toBeLessThan(1_000);
    expect(here.losses()).toBe(1);
  });

  it('reconnects quickly after a server died during the handshake', async () => {
    const nats = await server();
    const { hostname: host, port } = new URL(nats.url);
    const proxy = await startCuttableProxy({ host, port: Number(port) });
    onTestFinished(() => proxy.close());
    const here = await node(`nats://127.0.0.1:${proxy.port}`);
    await nats.kill();
    await eventually(() => !here.connected(), 'the client is disconnected');
    // The client receives the server's INFO, but no reply to its CONNECT.
    proxy.cut('to-server');
    await nats.restart();
    await waitMs(1_000, 'an attempt is waiting for a reply');
    await nats.kill();
    proxy.heal();
    await nats.restart();
    const began = performance.now();
    await eventually(() => here.connected(), 'the client reconnects');
    expectTiming(performance.now() - began).toBeLessThan(3_500);
  });

  it('restores responders and subscriptions after a server restart', async () => {
    const nats = await server();
    const [here, there] = [await node(nats.url), await node(nats.url)];
    const bodies: unknown[] = [];
    await there.respond('t.echo', 'q', echo);
    await there.subscribe('t.news', (received) => void bodies.push(received.body));

    for (const round of [1, 2]) {
      await nats.kill();
      await eventually(() => !here.connected() && !there.connected(), 'both clients are disconnected');
      await nats.restart();
      await eventually(() => here.connected() && there.connected(), 'both clients reconnect');
      // The server may not have processed the other client's resubscriptions yet.
      expect(await eventually(() => here.request('t.echo', message(round), inTime), 'the responder replies again')).toEqual(message(round));
      await eventually(() => {
        here.publish('t.news', message(round));
        return bodies.includes(round);
      }, 'the subscriber receives messages again');
    }
  });

  it('fails in-flight requests immediately, and counts the loss', async () => {
    const nats = await server();
    const [here, there] = [await node(nats.url), await node(nats.url)];
    await there.respond('t.slow', 'q', () => new Promise(() => {}));
    const losses = [here.losses(), there.losses()];
    const pending = here.request('t.slow', message('lost'), { timeoutMs: 60_000 });
    const rejected = expect(pending).rejects.toThrow(new RequestTimeout('no reply on t.slow: the connection to NATS was lost'));
    await here.request('t.nobody', message('so that the first one has left'), inTime).catch(() => {});
    await nats.kill();
    await rejected;
    await eventually(() => !there.connected(), 'the other client is disconnected too');
    expect([losses, here.losses(), there.losses()]).toEqual([[0, 0], 1, 1]);
  });

  it('queues a request until it reconnects or the request times out', async () => {
    const nats = await server();
    const [here, there] = [await node(nats.url), await node(nats.url)];
    await there.respond('t.echo', 'q', echo);
    await nats.kill();
    await eventually(() => !here.connected(), 'the client is disconnected');

    await expect(here.request('t.echo', message('early'), { timeoutMs: 100 })).rejects.toThrow(NoResponders);
    const held = eventually(() => here.request('t.echo', message('held'), { timeoutMs: 10_000 }), 'the responder is back too', 15_000);
    await nats.restart();
    expect(await held).toEqual(message('held'));
  });

  it('drops published messages, and activates new subscriptions after reconnecting', async () => {
    const nats = await server();
    const here = await node(nats.url);
    await nats.kill();
    await eventually(() => !here.connected(), 'the client is disconnected');
    const bodies: unknown[] = [];
    const subscribing = here.subscribe('t.news', (received) => void bodies.push(received.body));
    here.publish('t.news', message('lost'));
    await nats.restart();
    await subscribing;
    await eventually(() => here.connected(), 'the client reconnects');
    here.publish('t.news', message('heard'));
    await eventually(() => bodies.length > 0, 'the new subscriber receives a message');
    expect(bodies).toEqual(['heard']);
  });

  it('can be closed while disconnected, which rejects waiting requests', async () => {
    const nats = await server();
    const here = await node(nats.url);
    await here.respond('t.echo', 'q', echo);
    await nats.kill();
    await eventually(() => !here.connected(), 'the client is disconnected');
    const waiting = expect(here.request('t.echo', message('never'), { timeoutMs: 60_000 })).rejects.toThrow(TransportClosed);
    await here.close();
    await waiting;
  });
});

describe('when it cannot connect', () => {
  it('reports the URL and a fix if no server is listening', async () => {
    const nats = await server();
    await nats.stop();
    const error = await connectionError(node(nats.url.replace('nats://', 'nats://someone:s3cret@')));
    expect(error).toBe(
      `cannot connect to NATS at ${nats.url} (connection refused): start nats-server there, or unset NATS_URL to run without it`,
    );
  });

  it('reports wrong credentials without revealing them', async () => {
    const nats = await server({ user: 'starling', pass: 'right' });
    const wrong = await connectionError(node(nats.url.replace('nats://', 'nats://starling:wr0ng@')));
    expect(wrong).toBe(
      `NATS at ${nats.url} rejected the credentials: check the user and password (or the token) in NATS_URL, or the nkey in NATS_NKEY_FILE`,
    );
    expect(await connectionError(node(nats.url))).toContain('rejected the credentials');
  });

  it('reports a server without TLS and an invalid URL', async () => {
    const nats = await server();
    expect(await connectionError(node(nats.url.replace('nats://', 'tls://')))).toContain('cannot establish a TLS connection to NATS');
    expect(await connectionError(node('http://127.0.0.1:4222'))).toContain('the form nats://HOST:4222');
  });
});

describe('on a shared server', () => {
  let nats: NatsServer;
  beforeEach(async () => {
    nats = await startNatsServer({ maxPayloadBytes: 4_096 });
  });
  afterEach(() => nats.remove());

  it('isolates two systems by namespace', async () => {
    const [one, two] = [await node(nats.url), await node(nats.url)];
    await one.respond(commandSubject('one', 'node', '*'), 'actors', () => Promise.resolve(message('one')));
    await expect(two.request(commandSubject('two', 'node', 7), message(null), inTime)).rejects.toThrow(NoResponders);
    await two.respond(commandSubject('two', 'node', '*'), 'actors', () => Promise.resolve(message('two')));
    expect(await one.request(commandSubject('one', 'node', 7), message(null), inTime)).toMatchObject({ body: 'one' });
    expect(await two.request(commandSubject('two', 'node', 7), message(null), inTime)).toMatchObject({ body: 'two' });
  });

  it('ignores and counts malformed messages, and logs only the first', async () => {
    const metrics = createMetrics();
    const lines: string[] = [];
    const logger: Logger = { ...silentLogger, warn: (_, line) => void lines.push(line) };
    const [here, there] = [await node(nats.url), await node(nats.url, { metrics, logger })];
    await there.respond('t.echo', 'q', echo);
    await there.subscribe('t.news', () => expect.unreachable());

    const rawClient = await connect({ servers: nats.url });
    onTestFinished(() => rawClient.close());
    const malformed = [
      '',
      'not json',
      '{"type":"ask"',
      'null',
      '[]',
      '"ask"',
      '{}',
      '{"type":1,"format":1}',
      '{"type":"ask","format":0}',
      '{"type":"ask","format":1.5}',
    ];
    for (const text of malformed) {
      rawClient.publish('t.echo', text, { reply: 't.reply' });
      rawClient.publish('t.news', text);
    }
    rawClient.publish('t.news', new Uint8Array([0xff, 0xfe, 0x22]));
    await rawClient.flush();
    await eventually(async () => (await metrics.malformedMessages.get()).values[0]?.value === 2 * malformed.length + 1, 'all are counted');
    expect(lines).toHaveLength(1);
    expect(await here.request('t.echo', message('still here'), inTime)).toEqual(message('still here'));
  });

  it('treats a malformed reply as a timeout', async () => {
    const here = await node(nats.url);
    const rawClient = await connect({ servers: nats.url });
    onTestFinished(() => rawClient.close());
    rawClient.subscribe('t.echo', { callback: (_, received) => void received.respond('not json') });
    await rawClient.flush();
    await expect(here.request('t.echo', message(1), inTime)).rejects.toThrow(RequestTimeout);
  });

  it('rejects a message that is too large for the server, and stays connected', async () => {
    const here = await node(nats.url);
    await here.respond('t.echo', 'q', (received) => Promise.resolve(message(String(received.body).repeat(100))));
    await expect(here.request('t.echo', message('x'.repeat(5_000)), inTime)).rejects.toThrow(
      /has \d+ bytes; the limit of this NATS server is 4096/,
    );
    await expect(here.request('t.echo', message('x'.repeat(5_000)), inTime)).rejects.toThrow(MessageTooLarge);
    expect(() => here.publish('t.news', message('x'.repeat(5_000)))).toThrow(MessageTooLarge);
    await expect(here.request('t.echo', message('x'.repeat(100)), { timeoutMs: 200 })).rejects.toThrow(RequestTimeout);
    expect(await here.request('t.echo', message('x'), inTime)).toMatchObject({ body: 'x'.repeat(100) });
  });
});

it('reports a missing permission to subscribe, and stays connected', async () => {
  const nats = await server({
    config: 'authorization { users: [{ user: a, password: b, permissions: { publish: ">", subscribe: ["_INBOX.>", "t.mine"] } }] }',
  });
  const here = await node(nats.url.replace('nats://', 'nats://a:b@'));
  await expect(here.respond('t.others', 'q', echo)).rejects.toThrow(/NATS denied permission to subscribe to t\.others/);
  await here.respond('t.mine', 'q', echo);
  expect(await here.request('t.mine', message(1), inTime)).toEqual(message(1));
});

it('leaks no handles after closing, whether or not the server is running', async () => {
  const leaks = watchLeaks();
  const nats = await server();
  const [first, second] = [await connectTo(nats.url), await connectTo(nats.url)];
  await first.respond('t.echo', 'q', echo);
  await second.request('t.echo', message(1), inTime);
  await first.close();
  await nats.kill();
  await eventually(() => !second.connected(), 'the client is disconnected');
  await second.close();
  await nats.remove();
  await leaks.expectNone();
});

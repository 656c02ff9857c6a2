import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { WebSocketServer } from 'ws';
import { startSubscriptionSystem } from '../test/integration/live/subscription-system.ts';
import { startTestPostgres } from '../test/support/postgres.ts';
import { eventually } from '../test/support/wait-for.ts';
import { startChild, type Child } from './calls.ts';
import { cpuSecondsOf } from './cpu.ts';
import type { ClientCalls } from './fan-out-clients.ts';
import type { Server } from './measure/server.ts';
import { measureSides, repeatFor, type Measurement, type Schedule, type Side } from './measure/sides.ts';
import { descendantsOf, readProcess } from './processes.ts';

/** Starling and a plain `ws` broadcast, when the subscribers use the same document and when each uses a different one. */
export type FanOut = Record<'same' | 'different', Record<'baseline' | 'subject', Measurement>>;

export interface FanOutOptions {
  readonly subscribers: number;
  readonly schedule: Schedule;
  readonly progress?: (text: string) => void;
}

const fields = (author: string) => `subscription { homeTimeline { cursor node { id text createdAt ${author}: author { handle name } } } }`;

/** Measures the delivery of one user's posts to all followers. Each follower has a socket in another process. */
export async function measureFanOut(options: FanOutOptions): Promise<FanOut> {
  const system = await startSubscriptionSystem(await startTestPostgres({ asInstalled: true }));
  const stops: (() => Promise<unknown>)[] = [() => system.stop()];
  try {
    options.progress?.('registering followers');
    const handles = Array.from({ length: options.subscribers }, (_, index) => `f${index}`);
    await system.register('star');
    for (const handle of handles) {
      await system.register(handle);
      await system.follow(handle, 'star');
    }
    await system.waitForReadModel();
    // The benchmark's clients do not respond to pings.
    const gateway = await system.startGateway(0, { pingMs: 3_600_000 });

    const post = () =>
      system.post('star', 'A post of a length that many posts have: not very long, not very short, some hundred characters.');
    const subscribed = async (what: string, query: (index: number) => string) => {
      options.progress?.(`subscribing with ${what}`);
      const clients: Child<ClientCalls> = startChild(new URL('fan-out-clients.ts', import.meta.url));
      stops.push(() => clients.stop());
      const plan = handles.map((handle, index) => ({ token: `token-${system.idOf(handle)}`, query: query(index) }));
      await clients.call('open', { port: gateway.port, path: '/graphql', clients: plan });
      return clients;
    };

    // The clients are children of this process too, and must not be counted.
    const databasePid = descendantsOf(process.pid).find(({ name }) => name === 'postgres')?.pid;
    const server: Server = {
      cpuSeconds: () => readProcess(process.pid)!.cpuSeconds + (databasePid === undefined ? 0 : cpuSecondsOf(databasePid)),
    };
    // One message is sent at a time, because concurrent posts would share writes, which the baseline's messages do not.
    const deliveries = (clients: Child<ClientCalls>, send: () => unknown): Side => ({
      server,
      run: (forMs) =>
        repeatFor(forMs, async () => {
          await clients.call('mark', undefined);
          await Promise.all([clients.call('receive', 1), send()]);
          return options.subscribers;
        }),
    });

    // The two cases run in sequence, because a post goes to every open subscription.
    const results = {} as FanOut;
    let expected = 0;
    for (const [kind, query] of [
      ['same', () => fields('a')],
      ['different', (index: number) => fields(`a${String(index).padStart(6, '0')}`)],
    ] as const) {
      const clients = await subscribed(`${kind} documents`, query);
      expected += options.subscribers;
      await eventually(
        () => system.counts.catchUps >= expected && system.counts.catchUpsAtOnce === 0,
        'every subscriber has caught up',
        60_000,
      );
      const baseline = await startBaseline(options.subscribers, (stop) => stops.push(stop));
      const first = clients.call('first', undefined);
      await post();
      await baseline.warmUp(Math.round(await first));
      options.progress?.(`${kind} documents`);
      results[kind] = await measureSides(options.schedule, {
        baseline: deliveries(baseline.clients, baseline.send),
        subject: deliveries(clients, post),
      });
      await clients.call('close', undefined);
      await baseline.clients.call('close', undefined);
    }
    return results;
  } finally {
    for (const stop of stops.toReversed()) await stop();
  }
}

async function startBaseline(subscribers: number, onStop: (stop: () => Promise<unknown>) => void) {
  const server = createServer();
  const sockets = new WebSocketServer({ server, perMessageDeflate: false });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  onStop(async () => {
    for (const socket of sockets.clients) socket.terminate();
    sockets.close();
    await new Promise((resolve) => server.close(resolve));
  });
  const clients: Child<ClientCalls> = startChild(new URL('fan-out-clients.ts', import.meta.url));
  onStop(() => clients.stop());
  await clients.call('open', { port: (server.address() as AddressInfo).port, path: '/', clients: subscribers });
  let message = Buffer.alloc(0);
  const send = () => {
    for (const socket of sockets.clients) socket.send(message, { binary: false });
  };
  return {
    clients,
    send,
    async warmUp(bytes: number) {
      // The frame header takes four bytes.
      message = Buffer.alloc(bytes - 4, 'x');
      const first = clients.call('first', undefined);
      send();
      await first;
    },
  };
}

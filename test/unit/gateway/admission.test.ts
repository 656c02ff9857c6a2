import { once } from 'node:events';
import { IncomingMessage, ServerResponse, createServer } from 'node:http';
import { Socket, connect, type AddressInfo } from 'node:net';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { fastify } from 'fastify';
import { expect, test } from 'vitest';
import { systemClock, type Clock } from '../../../src/platform/clock.ts';
import type { GatewayServices } from '../../../src/gateway/context.ts';
import { Admission } from '../../../src/gateway/http/admission.ts';
import { guardRequests } from '../../../src/gateway/http/guards.ts';
import { Origins } from '../../../src/gateway/http/origins.ts';
import { limits } from '../../../src/config/limits.ts';
import { createMetrics } from '../../../src/platform/metrics.ts';
import { createManualClock } from '../../support/manual-clock.ts';
import { eventually } from '../../support/wait-for.ts';

function start() {
  const clock = createManualClock();
  const database = { isBusy: false };
  const admission = new Admission({ clock, isDatabaseBusy: () => database.isBusy });
  const outcomes: string[] = [];
  const enter = (name: string) => {
    const response = new ServerResponse(new IncomingMessage(new Socket()));
    admission.enter(response, (error) => outcomes.push(error === undefined ? name : `${name} refused`));
    return response;
  };
  return { clock, database, outcomes, enter, admission };
}

const names = (count: number) => Array.from({ length: count }, (_, index) => `${index}`);

test('admits requests immediately, and a burst in arrival order', async () => {
  const { clock, outcomes, enter } = start();
  for (const name of names(100)) enter(name);
  expect(outcomes).toEqual(names(16));
  while (outcomes.length < 100) await clock.advance(0);
  expect(outcomes).toEqual(names(100));
});

test('queues requests while the database is busy, drops disconnected clients, and rejects requests that wait too long', async () => {
  const { clock, database, outcomes, enter } = start();
  database.isBusy = true;
  const running = names(16).map(enter);
  expect(outcomes.splice(0)).toEqual(names(16));
  enter('old');
  enter('gone').req.socket.destroy();
  await clock.advance(limits.requestWaitMs / 2);
  enter('gone too').req.socket.destroy();
  enter('new');
  enter('newest');
  expect(outcomes).toEqual([]);
  await clock.advance(limits.requestWaitMs / 2);
  expect(outcomes).toEqual(['old refused']);
  running[0]!.emit('close');
  await clock.advance(10);
  expect(outcomes).toEqual(['old refused', 'new']);
  database.isBusy = false;
  await clock.advance(10);
  expect(outcomes).toEqual(['old refused', 'new', 'newest']);
});

test('releases the slots of pipelined requests when their connection drops', async () => {
  const admission = new Admission({ clock: systemClock, isDatabaseBusy: () => true });
  const admitted: (string | undefined)[] = [];
  const server = createServer(({ url }, response) => {
    admission.enter(response, (error) => error === undefined && admitted.push(url));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const send = (path: string, times: number): Socket => {
    const socket = connect((server.address() as AddressInfo).port, '127.0.0.1');
    socket.write(`GET ${path} HTTP/1.1\r\nHost: localhost\r\n\r\n`.repeat(times));
    return socket;
  };
  const breaking = send('/together', 20);
  await eventually(() => admitted.length === 16, 'the concurrency limit is reached');
  breaking.destroy();
  const other = send('/other', 1);
  await eventually(() => admitted.includes('/other'), 'the other request is admitted');
  expect(admitted).toHaveLength(17);
  other.destroy();
  server.close();
  await once(server, 'close');
});

test('prioritizes accepting connections on a busy gateway', async () => {
  const app = fastify({ forceCloseConnections: true });
  // Freeze time, or queued requests would time out on a slow machine.
  const services = { clock: createManualClock() as Clock, metrics: createMetrics() } as GatewayServices;
  let [served, connected] = [0, 0];
  app.get('/', { onRequest: guardRequests(app, services, { origins: new Origins({ origins: [] }) }) }, () => String(++served));
  await app.listen({ host: '127.0.0.1', port: 0 });
  const open = () => connect((app.server.address() as AddressInfo).port, '127.0.0.1').on('error', () => undefined);
  const busy = open().resume();
  busy.write('GET / HTTP/1.1\r\nHost: localhost\r\n\r\n'.repeat(1_500));
  await once(busy, 'data');
  const before = served;
  const others = names(80).map(open);
  await new Promise<void>((resolve) => app.server.on('connection', () => ++connected === others.length && resolve()));
  // Admitting 16 requests per accepted connection would give 1,280.
  expect(served - before).toBeLessThan(300);
  await eventually(() => served === 1_500, 'all requests are served');
  await app.close();
});

test('does not let a constant stream of connections starve requests', async () => {
  const { clock, admission, outcomes, enter } = start();
  admission.recordConnection();
  enter('waiting');
  for (let turn = 0; turn < 10; turn += 1) {
    admission.recordConnection();
    await nextTurn();
  }
  expect(outcomes).toEqual([]);
  let isConnecting = true;
  const connecting = () => isConnecting && (admission.recordConnection(), setImmediate(connecting));
  connecting();
  await clock.advance(20);
  await nextTurn();
  isConnecting = false;
  expect(outcomes).toEqual(['waiting']);
});

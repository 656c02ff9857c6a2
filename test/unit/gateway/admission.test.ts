import { once } from 'node:events';
import { IncomingMessage, ServerResponse, createServer } from 'node:http';
import { Socket, connect } from 'node:net';
import type { AddressInfo } from 'node:net';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { fastify } from 'fastify';
import { expect, test } from 'vitest';
import { systemClock } from '../../../src/platform/clock.ts';
import type { Clock } from '../../../src/platform/clock.ts';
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
  const said: string[] = [];
  const enter = (name: string) => {
    const response = new ServerResponse(new IncomingMessage(new Socket()));
    admission.enter(response, (refusal) => said.push(refusal === undefined ? name : `${name} refused`));
    return response;
  };
  return { clock, database, said, enter, admission };
}

const names = (count: number) => Array.from({ length: count }, (_, index) => `${index}`);

test('requests begin at once, and many that come together in their order', async () => {
  const { clock, said, enter } = start();
  for (const name of names(100)) enter(name);
  expect(said).toEqual(names(16));
  while (said.length < 100) await clock.advance(0);
  expect(said).toEqual(names(100));
});

test('while the database is behind few run: others wait, those whose clients go are forgotten, and who waits too long is refused', async () => {
  const { clock, database, said, enter } = start();
  database.isBusy = true;
  const running = names(16).map(enter);
  expect(said.splice(0)).toEqual(names(16));
  enter('old');
  enter('gone').req.socket.destroy();
  await clock.advance(limits.requestWaitMs / 2);
  enter('gone too').req.socket.destroy();
  enter('new');
  enter('newest');
  expect(said).toEqual([]);
  await clock.advance(limits.requestWaitMs / 2);
  expect(said).toEqual(['old refused']);
  running[0]!.emit('close');
  await clock.advance(10);
  expect(said).toEqual(['old refused', 'new']);
  database.isBusy = false;
  await clock.advance(10);
  expect(said).toEqual(['old refused', 'new', 'newest']);
});

test('requests that were sent together over one connection make room for others when it breaks', async () => {
  const admission = new Admission({ clock: systemClock, isDatabaseBusy: () => true });
  const begun: (string | undefined)[] = [];
  const server = createServer(({ url }, response) => {
    admission.enter(response, (refusal) => refusal === undefined && begun.push(url));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const send = (path: string, times: number): Socket => {
    const socket = connect((server.address() as AddressInfo).port, '127.0.0.1');
    socket.write(`GET ${path} HTTP/1.1\r\nHost: localhost\r\n\r\n`.repeat(times));
    return socket;
  };
  const breaking = send('/together', 20);
  await eventually(() => begun.length === 16, 'as many run as may');
  breaking.destroy();
  const other = send('/other', 1);
  await eventually(() => begun.includes('/other'), 'the other one runs');
  expect(begun).toHaveLength(17);
  other.destroy();
  server.close();
  await once(server, 'close');
});

test('those who connect to a busy gateway do not each wait for a turn full of requests', async () => {
  const app = fastify({ forceCloseConnections: true });
  // Time stands still: on a slow machine, requests would be refused for their wait.
  const services = { clock: createManualClock() as Clock, metrics: createMetrics() } as GatewayServices;
  let [answered, connected] = [0, 0];
  app.get('/', { onRequest: guardRequests(app, services, { origins: new Origins({ origins: [] }) }) }, () => String(++answered));
  await app.listen({ host: '127.0.0.1', port: 0 });
  const open = () => connect((app.server.address() as AddressInfo).port, '127.0.0.1').on('error', () => undefined);
  const busy = open().resume();
  busy.write('GET / HTTP/1.1\r\nHost: localhost\r\n\r\n'.repeat(1_500));
  await once(busy, 'data');
  const before = answered;
  const others = names(80).map(open);
  await new Promise<void>((resolve) => app.server.on('connection', () => ++connected === others.length && resolve()));
  // Sixteen for each connection would be 1,280.
  expect(answered - before).toBeLessThan(300);
  await eventually(() => answered === 1_500, 'all are answered');
  await app.close();
});

test('requests begin although connections come without end', async () => {
  const { clock, admission, said, enter } = start();
  admission.noteConnection();
  enter('waiting');
  for (let turn = 0; turn < 10; turn += 1) {
    admission.noteConnection();
    await nextTurn();
  }
  expect(said).toEqual([]);
  let goesOn = true;
  const connecting = () => goesOn && (admission.noteConnection(), setImmediate(connecting));
  connecting();
  await clock.advance(20);
  await nextTurn();
  goesOn = false;
  expect(said).toEqual(['waiting']);
});

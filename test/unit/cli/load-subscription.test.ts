import { createServer, type AddressInfo, type Socket } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { subscribeToHome } from '../../../src/operations/load/subscription.ts';
import { systemClock } from '../../../src/platform/clock.ts';
import { eventually } from '../../support/wait-for.ts';

it('a subscription reconnects if it is cut before the handshake completes', async () => {
  const connections: Socket[] = [];
  const silent = createServer((socket) => void connections.push(socket.on('error', () => undefined)));
  await new Promise<void>((resolve) => void silent.listen(0, '127.0.0.1', resolve));
  const abort = new AbortController();
  const breaks: string[] = [];
  const subscription = subscribeToHome({
    url: `http://127.0.0.1:${(silent.address() as AddressInfo).port}`,
    handle: 'ada',
    token: 'st_x',
    since: undefined,
    clock: systemClock,
    signal: abort.signal,
    onEvent: () => undefined,
    onDisconnect: (code) => breaks.push(code),
  });
  onTestFinished(async () => {
    for (const socket of connections) socket.destroy();
    await new Promise((resolve) => silent.close(resolve));
  });
  await eventually(() => connections.length === 1, 'it connects');
  subscription.cut();
  await eventually(() => connections.length === 2, 'it connects again');
  expect(breaks).toEqual([]);
  abort.abort();
  await subscription.closed;
});

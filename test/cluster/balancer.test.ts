import { readFile } from 'node:fs/promises';
import { createServer, type Server } from 'node:http';
import { Socket, connect, createServer as createTcpServer } from 'node:net';
import { afterEach, expect, test } from 'vitest';
import { startBalancer, type Balancer } from '../../src/operations/cluster/balancer.ts';
import { assertFree, freePorts } from '../../src/operations/cluster/free-ports.ts';
import { waitUntilReady } from '../../src/operations/cluster/readiness.ts';
import { systemClock } from '../../src/platform/clock.ts';

const open: { servers: Server[]; balancer?: Balancer } = { servers: [] };
afterEach(async () => {
  await open.balancer?.close();
  for (const server of open.servers.splice(0)) {
    server.closeAllConnections();
    await new Promise((resolve) => server.close(resolve));
  }
});

async function startTarget(name: string): Promise<number> {
  const server = createServer((_, response) => response.setHeader('connection', 'close').end(name));
  await new Promise<void>((resolve) => void server.listen(0, '127.0.0.1', resolve));
  open.servers.push(server);
  return (server.address() as { port: number }).port;
}

async function sendRequests(count: number): Promise<string[]> {
  const responses: string[] = [];
  for (let n = 0; n < count; n++) {
    const response = await fetch(`http://127.0.0.1:${open.balancer!.port}/`, { headers: { connection: 'close' } });
    responses.push(await response.text());
  }
  return responses;
}

test('distributes connections round-robin', async () => {
  const targets = [await startTarget('a'), await startTarget('b')];
  open.balancer = await startBalancer({ host: '127.0.0.1', port: 0 }, targets);
  expect(await sendRequests(4)).toEqual(['a', 'b', 'a', 'b']);
});

test('skips a target that is not listening, and closes the connection if none is left', async () => {
  const [unusedPort] = await freePorts(1);
  open.balancer = await startBalancer({ host: '127.0.0.1', port: 0 }, [unusedPort!, await startTarget('b')]);
  expect(await sendRequests(4)).toEqual(['b', 'b', 'b', 'b']);
  const server = open.servers.pop()!;
  await new Promise((resolve) => server.close(resolve));
  await expect(sendRequests(1)).rejects.toThrow();
});

test('delivers the final bytes of a closed target to a slow client', async () => {
  const activeHandles = (process as unknown as { _getActiveHandles(): unknown[] })._getActiveHandles.bind(process);
  const waitsInBalancer = () =>
    activeHandles().some((handle) => handle instanceof Socket && handle.localPort === open.balancer!.port && handle.writableLength > 0);
  let sent = 0;
  // Writes until the client's socket buffers are full, so that the next bytes are queued in the balancer.
  const target = createTcpServer((socket) => {
    const write = (): void => {
      if (waitsInBalancer()) return void socket.end('adieu');
      sent += 1_000;
      socket.write(Buffer.alloc(1_000), () => setImmediate(write));
    };
    socket.once('close', () => onClose());
    write();
  });
  let onClose = (): void => undefined;
  const closed = new Promise<void>((resolve) => (onClose = resolve));
  await new Promise<void>((resolve) => void target.listen(0, '127.0.0.1', resolve));
  open.balancer = await startBalancer({ host: '127.0.0.1', port: 0 }, [(target.address() as { port: number }).port]);
  const client = connect(open.balancer.port, '127.0.0.1').pause();
  await closed;
  target.close();
  const chunks: Buffer[] = [];
  for await (const bytes of client) chunks.push(bytes as Buffer);
  const all = Buffer.concat(chunks);
  expect(all.length).toBe(sent + 'adieu'.length);
  expect(all.subarray(-5).toString()).toBe('adieu');
});

test('fails to start on a port that is in use', async () => {
  const taken = await startTarget('a');
  await expect(startBalancer({ host: '127.0.0.1', port: taken }, [])).rejects.toThrow(/EADDRINUSE/);
});

test('assertFree rejects a port that is in use with advice, and releases the ports that it checked', async () => {
  const [free] = await freePorts(1);
  const taken = await startTarget('a');
  for (const host of ['127.0.0.1', '0.0.0.0'])
    await expect(assertFree([free!, taken], 'choose another', host)).rejects.toThrow(
      `port ${taken} is in use by another program: stop that program, or choose another`,
    );
  await assertFree([free!], 'choose another');
});

test('freePorts returns distinct ports below the ephemeral range', async () => {
  const ports = (await Promise.all([freePorts(100), freePorts(100)])).flat();
  expect(new Set(ports).size).toBe(200);
  const outgoing = await readFile('/proc/sys/net/ipv4/ip_local_port_range', 'utf8').catch(() => '32768');
  expect(Math.max(...ports)).toBeLessThan(Number.parseInt(outgoing));
});

test('waiting for an unresponsive gateway stops when the signal aborts', async () => {
  let onRequest = (): void => undefined;
  const requested = new Promise<void>((resolve) => (onRequest = resolve));
  const unresponsive = createServer(() => onRequest());
  await new Promise<void>((resolve) => void unresponsive.listen(0, '127.0.0.1', resolve));
  open.servers.push(unresponsive);
  const stop = new AbortController();
  const waiting = waitUntilReady([(unresponsive.address() as { port: number }).port], systemClock, stop.signal);
  await requested;
  stop.abort();
  expect(await waiting).toBe(false);
});

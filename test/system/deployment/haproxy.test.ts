import { spawn } from 'node:child_process';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { freePorts } from '../../../src/operations/cluster/free-ports.ts';
import { endWithRunner } from '../../support/end-with-runner.ts';
import { tempDir } from '../../support/temp-dir.ts';
import { eventually } from '../../support/wait-for.ts';

// Debian installs HAProxy outside an ordinary user's PATH.
const binary = ['/usr/sbin/haproxy', '/usr/local/sbin/haproxy'].find((path) => existsSync(path));
const shipped = readFileSync(fileURLToPath(new URL('../../../docker/haproxy.cfg', import.meta.url)), 'utf8');

test.skipIf(binary === undefined)(
  'HAProxy discovers gateways through DNS, skips unready ones, and blocks the monitoring paths (skipped without HAProxy)',
  async () => {
    const [port, gatewayPort, healthPort] = (await freePorts(3)) as [number, number, number];
    const gateways = await Promise.all(['127.0.0.2', '127.0.0.3'].map((host) => startGateway(host, gatewayPort)));
    const nameServer = await startNameServer(gateways.map(({ host }) => host));
    const config = shipped
      .replace('127.0.0.11:53', `127.0.0.1:${nameServer}`)
      .replace('bind :8080', `bind 127.0.0.1:${port}`)
      .replace('gateway:8080', `gateway:${gatewayPort}`)
      .replace('127.0.0.1:8404', `127.0.0.1:${healthPort}`);
    const file = join(await tempDir('haproxy'), 'haproxy.cfg');
    await writeFile(file, config);
    const child = spawn(binary!, ['-db', '-f', file], { stdio: 'ignore' });
    endWithRunner(child);
    onTestFinished(async () => {
      child.kill('SIGKILL');
      await once(child, 'close');
    });

    const get = async (path: string) => {
      const response = await fetch(`http://127.0.0.1:${port}${path}`);
      return response.ok ? response.text() : response.status;
    };
    const respondingHosts = async () => {
      const responses = await Promise.all(Array.from({ length: 8 }, () => get('/graphql').catch(() => 'nobody')));
      return [...new Set(responses)].toSorted().join();
    };
    await eventually(async () => (await respondingHosts()) === '127.0.0.2,127.0.0.3', 'both gateways respond', 20_000, 100);
    for (const path of ['/metrics', '/readyz', '/healthz', '/%6detrics']) expect(await get(path), path).toBe(404);

    gateways[0]!.ready = false;
    await eventually(async () => (await respondingHosts()) === '127.0.0.3', 'the unready gateway is skipped', 10_000, 100);
  },
);

async function startGateway(host: string, port: number): Promise<{ readonly host: string; ready: boolean }> {
  const gateway = { host, ready: true };
  const server = createServer((request, response) => {
    if (request.url === '/readyz' && !gateway.ready) response.statusCode = 503;
    response.end(host);
  });
  server.listen(port, host);
  await once(server, 'listening');
  onTestFinished(() => {
    server.closeAllConnections();
    server.close();
  });
  return gateway;
}

/** Starts a DNS server that returns these IP addresses for every A query, and returns its port. */
async function startNameServer(addresses: readonly string[]): Promise<number> {
  const socket = createSocket('udp4');
  socket.on('message', (query, from) => {
    // The name starts at byte 12 and is zero-terminated. The type and class follow.
    const end = query.indexOf(0, 12) + 5;
    const isForAddress = query.readUInt16BE(end - 4) === 1;
    const found = isForAddress ? addresses : [];
    const head = Buffer.from([query[0]!, query[1]!, 0x81, 0x80, 0, 1, 0, found.length, 0, 0, 0, 0]);
    // Each record has a pointer to the queried name, type A, class IN, a TTL of one second and four bytes of data.
    const records = found.map((address) => Buffer.from([0xc0, 12, 0, 1, 0, 1, 0, 0, 0, 1, 0, 4, ...address.split('.').map(Number)]));
    socket.send(Buffer.concat([head, query.subarray(12, end), ...records]), from.port, from.address);
  });
  socket.bind(0, '127.0.0.1');
  await once(socket, 'listening');
  onTestFinished(() => void socket.close());
  return socket.address().port;
}

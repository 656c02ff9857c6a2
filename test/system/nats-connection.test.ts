import { createSocket } from 'node:dgram';
import { getServers, setServers } from 'node:dns';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { DebugEvents, Events, nkeys } from 'nats';
import { expect, it, onTestFinished } from 'vitest';
import { freePorts } from '../../src/operations/cluster/free-ports.ts';
import { systemClock } from '../../src/platform/clock.ts';
import { openNatsConnection, type NatsOptions } from '../../src/platform/nats/nats-connection.ts';
import { createNatsRequests } from '../../src/platform/nats/nats-requests.ts';
import { systemRandom } from '../../src/platform/random.ts';
import { createCertificates } from '../support/certificates.ts';
import { startCuttableProxy } from '../support/cuttable-proxy.ts';
import { startNatsServer, type NatsServer, type NatsServerOptions } from '../support/nats-server.ts';
import { tempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';
import { expectTiming } from '../support/timing.ts';

async function server(options: NatsServerOptions): Promise<NatsServer> {
  const started = await startNatsServer(options);
  onTestFinished(() => started.remove());
  return started;
}

/** Connects, authenticates and completes a round trip. */
async function canConnect(url: string, files: NonNullable<NatsOptions['files']> = {}): Promise<boolean> {
  const connection = await openNatsConnection({ servers: [url], name: 'test', files, random: systemRandom });
  await connection.flush();
  await connection.close();
  return true;
}

async function connectionError(url: string, files: NonNullable<NatsOptions['files']> = {}): Promise<string> {
  const error: unknown = await canConnect(url, files).catch((cause: unknown) => cause);
  expect(error).toMatchObject({ code: 'NATS_UNREACHABLE' });
  return (error as Error).message;
}

const withCredentials = (credentials: string, url: string) => url.replace('nats://', `nats://${credentials}@`);

it('connects with a user and password from the URL, including special characters', async () => {
  const { url } = await server({ user: 'starling', pass: 'p@ss:word/' });
  expect(await canConnect(withCredentials(`starling:${encodeURIComponent('p@ss:word/')}`, url))).toBe(true);
  const message = await connectionError(withCredentials('starling:wr0ng', url));
  expect(message).toContain('rejected the credentials');
  expect(message).not.toContain('wr0ng');
});

it('connects with a token from the URL', async () => {
  const { url } = await server({ token: 'tok' });
  expect(await canConnect(withCredentials('tok', url))).toBe(true);
  const message = await connectionError(withCredentials('another', url));
  expect(message).toContain('rejected the credentials');
  expect(message).not.toContain('another');
  expect(await connectionError(url)).toContain('rejected the credentials');
});

it('authenticates with an nkey seed file, and rejects a wrong one', async () => {
  const directory = await tempDir('nkeys');
  const [mine, other] = [nkeys.createUser(), nkeys.createUser()];
  const { url } = await server({ config: `authorization { users: [{ nkey: ${mine.getPublicKey()} }] }` });
  const fileWith = async (name: string, text: string) => {
    await writeFile(join(directory, name), text, { mode: 0o600 });
    return { nkeyFile: join(directory, name) };
  };
  const seedOf = (key: typeof mine) => new TextDecoder().decode(key.getSeed());
  expect(await canConnect(url, await fileWith('mine', `${seedOf(mine)}\n`))).toBe(true);
  expect(await connectionError(url, await fileWith('other', seedOf(other)))).toContain('NATS_NKEY_FILE');
  expect(await connectionError(url, await fileWith('none', 'not a seed'))).toContain('cannot connect to NATS');
  expect(await connectionError(url, { nkeyFile: join(directory, 'absent') })).toContain('absent');
});

it('verifies the server certificate, and sends a client certificate when required', async () => {
  const { ca, server: own, client } = await createCertificates(await tempDir('certificates'));
  const tls = (verify: boolean) => ({
    config: `tls { cert_file: "${own.cert}", key_file: "${own.key}", ca_file: "${ca}", verify: ${verify} }`,
  });
  // The certificate is for the host name, not the IP address.
  const byName = (url: string) => url.replace('127.0.0.1', 'localhost');
  const url = byName((await server(tls(false))).url);
  expect(await canConnect(url.replace('nats://', 'tls://'), { caFile: ca })).toBe(true);
  expect(await canConnect(url, { caFile: ca })).toBe(true);
  expect(await connectionError(url.replace('nats://', 'tls://'))).toContain('its certificate is trusted (NATS_CA_FILE)');

  const strict = byName((await server(tls(true))).url);
  expect(await canConnect(strict, { caFile: ca, certFile: client.cert, keyFile: client.key })).toBe(true);
  expect(await connectionError(strict, { caFile: ca })).toContain('NATS_CERT_FILE');
});

it("uses the system's resolver, so an unresponsive DNS server does not delay connecting to localhost", async () => {
  const nats = await server({});
  const silent = createSocket('udp4');
  await new Promise<void>((resolve) => void silent.bind(0, '127.0.0.1', resolve));
  const before = getServers();
  onTestFinished(() => {
    setServers(before);
    silent.close();
  });
  setServers([`127.0.0.1:${silent.address().port}`]);
  const began = performance.now();
  expect(await canConnect(nats.url.replace('127.0.0.1', 'localhost'))).toBe(true);
  expectTiming(performance.now() - began).toBeLessThan(4_000);
});

/** Connects to a new server through a proxy that can be cut, and records the connection's status events. */
async function cuttableConnection() {
  const [monitor] = (await freePorts(1)) as [number];
  const { hostname: host, port } = new URL((await server({ config: `http: "127.0.0.1:${monitor}"` })).url);
  const proxy = await startCuttableProxy({ host, port: Number(port) });
  onTestFinished(() => proxy.close());
  const connection = await openNatsConnection({ servers: [`nats://127.0.0.1:${proxy.port}`], name: 'test', random: systemRandom });
  onTestFinished(() => connection.close());
  const events: string[] = [];
  const listen = async () => {
    for await (const { type } of connection.status()) events.push(type);
  };
  void listen();
  const countOf = (type: Events | DebugEvents) => events.filter((each) => each === type).length;
  /** How many connections the server has. */
  const connections = async () => {
    const response = await fetch(`http://127.0.0.1:${monitor}/connz`);
    return ((await response.json()) as { num_connections: number }).num_connections;
  };
  return { connection, proxy, countOf, connections };
}

it('detects an unreachable server within seconds, even with a full send buffer', async () => {
  const { connection, proxy, countOf } = await cuttableConnection();
  proxy.abandon();
  // This is more than the TCP buffers hold.
  for (let sent = 0; sent < 64; sent++) connection.publish('much', new Uint8Array(512 * 1024));
  const began = performance.now();
  await eventually(() => countOf(Events.Disconnect) > 0, 'the client disconnects', 30_000);
  expectTiming(performance.now() - began).toBeLessThan(10_000);
  await eventually(() => countOf(Events.Reconnect) > 0, 'the client reconnects');
});

it('ends up with one stable connection after several failed reconnect attempts', async () => {
  const { connection, proxy, countOf, connections } = await cuttableConnection();
  proxy.cut('both');
  await eventually(() => countOf(DebugEvents.Reconnecting) > 2, 'several attempts have failed', 30_000);
  proxy.heal();
  await eventually(() => connection.flush().then(() => true), 'the client reconnects');
  await eventually(async () => (await connections()) === 1, 'the server has one connection');
  expect(countOf(Events.Disconnect)).toBe(1);
});

it('reports an uncertain outcome for a request sent before its permission was revoked', async () => {
  const allowing = (subject: string): NatsServerOptions => ({
    config: `authorization { users: [{ user: a, password: b, permissions: { publish: "${subject}", subscribe: ">" } }] }`,
  });
  const nats = await server(allowing('orders'));
  const connection = await openNatsConnection({ servers: [withCredentials('a:b', nats.url)], name: 'test', random: systemRandom });
  onTestFinished(() => connection.close());
  const requests = createNatsRequests(connection, { clock: systemClock, timeoutMs: 30_000, resendMs: 30_000 });
  onTestFinished(() => requests.close());
  const received: string[] = [];
  connection.subscribe('orders', { callback: (_, message) => void received.push(message.string()) });
  const failureOf = (text: string) => requests.request('orders', Buffer.from(text)).catch((cause: unknown) => cause);

  const delivered = failureOf('before');
  await eventually(() => received.includes('before'), 'the request is received');
  await nats.reload(allowing('other'));
  const later: Promise<unknown>[] = [];
  const isRejected = async () => {
    later.push(failureOf(`later ${later.length}`));
    await connection.flush();
    return Promise.race([delivered, connection.flush().then(() => undefined)]);
  };
  expect(await eventually(isRejected, 'the server rejects new requests')).toMatchObject({ why: 'not-allowed', isUndelivered: false });
  expect(await later.at(-1)).toMatchObject({ why: 'not-allowed' });
});

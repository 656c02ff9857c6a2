import { createSocket } from 'node:dgram';
import { getServers, setServers } from 'node:dns';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { DebugEvents, Events, nkeys } from 'nats';
import { expect, it, onTestFinished } from 'vitest';
import { freePorts } from '../../src/operations/cluster/free-ports.ts';
import { systemClock } from '../../src/platform/clock.ts';
import { openNatsConnection } from '../../src/platform/nats/nats-connection.ts';
import type { NatsOptions } from '../../src/platform/nats/nats-connection.ts';
import { createNatsRequests } from '../../src/platform/nats/nats-requests.ts';
import { systemRandom } from '../../src/platform/random.ts';
import { createCertificates } from '../support/certificates.ts';
import { startCuttableProxy } from '../support/cuttable-proxy.ts';
import { startNatsServer } from '../support/nats-server.ts';
import type { NatsServer, NatsServerOptions } from '../support/nats-server.ts';
import { tempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';
import { expectTiming } from '../support/timing.ts';

async function server(options: NatsServerOptions): Promise<NatsServer> {
  const started = await startNatsServer(options);
  onTestFinished(() => started.remove());
  return started;
}

/** A message goes there and back: connected and let in. */
async function works(url: string, files: NonNullable<NatsOptions['files']> = {}): Promise<boolean> {
  const connection = await openNatsConnection({ servers: [url], name: 'test', files, random: systemRandom });
  await connection.flush();
  await connection.close();
  return true;
}

async function troubleWith(url: string, files: NonNullable<NatsOptions['files']> = {}): Promise<string> {
  const error: unknown = await works(url, files).catch((cause: unknown) => cause);
  expect(error).toMatchObject({ code: 'NATS_UNREACHABLE' });
  return (error as Error).message;
}

const as = (who: string, url: string) => url.replace('nats://', `nats://${who}@`);

it('connects with a user and password from the address, whatever characters they have', async () => {
  const { url } = await server({ user: 'starling', pass: 'p@ss:word/' });
  expect(await works(as(`starling:${encodeURIComponent('p@ss:word/')}`, url))).toBe(true);
  const trouble = await troubleWith(as('starling:wr0ng', url));
  expect(trouble).toContain('rejected the credentials');
  expect(trouble).not.toContain('wr0ng');
});

it('connects with a token from the address', async () => {
  const { url } = await server({ token: 'tok' });
  expect(await works(as('tok', url))).toBe(true);
  const trouble = await troubleWith(as('another', url));
  expect(trouble).toContain('rejected the credentials');
  expect(trouble).not.toContain('another');
  expect(await troubleWith(url)).toContain('rejected the credentials');
});

it('connects with the nkey whose seed a file holds, and not with another one', async () => {
  const directory = await tempDir('nkeys');
  const [mine, other] = [nkeys.createUser(), nkeys.createUser()];
  const { url } = await server({ config: `authorization { users: [{ nkey: ${mine.getPublicKey()} }] }` });
  const fileWith = async (name: string, text: string) => {
    await writeFile(join(directory, name), text, { mode: 0o600 });
    return { nkeyFile: join(directory, name) };
  };
  const seedOf = (key: typeof mine) => new TextDecoder().decode(key.getSeed());
  expect(await works(url, await fileWith('mine', `${seedOf(mine)}\n`))).toBe(true);
  expect(await troubleWith(url, await fileWith('other', seedOf(other)))).toContain('NATS_NKEY_FILE');
  expect(await troubleWith(url, await fileWith('none', 'not a seed'))).toContain('cannot connect to NATS');
  expect(await troubleWith(url, { nkeyFile: join(directory, 'absent') })).toContain('absent');
});

it('connects in secret to a server whose certificate it can check, and shows its own where one is asked for', async () => {
  const { ca, server: own, client } = await createCertificates(await tempDir('certificates'));
  const tls = (verify: boolean) => ({
    config: `tls { cert_file: "${own.cert}", key_file: "${own.key}", ca_file: "${ca}", verify: ${verify} }`,
  });
  // Certificates name hosts, not numbers.
  const byName = (url: string) => url.replace('127.0.0.1', 'localhost');
  const url = byName((await server(tls(false))).url);
  expect(await works(url.replace('nats://', 'tls://'), { caFile: ca })).toBe(true);
  expect(await works(url, { caFile: ca })).toBe(true);
  expect(await troubleWith(url.replace('nats://', 'tls://'))).toContain('its certificate is trusted (NATS_CA_FILE)');

  const strict = byName((await server(tls(true))).url);
  expect(await works(strict, { caFile: ca, certFile: client.cert, keyFile: client.key })).toBe(true);
  expect(await troubleWith(strict, { caFile: ca })).toContain('NATS_CERT_FILE');
});

it('asks the system for names, so that a name server which answers nothing holds up no connection', async () => {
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
  expect(await works(nats.url.replace('127.0.0.1', 'localhost'))).toBe(true);
  expectTiming(performance.now() - began).toBeLessThan(4_000);
});

/** A connection to a server of its own, by a way that can be cut; and what the connection tells of itself. */
async function cuttableConnection() {
  const [monitor] = (await freePorts(1)) as [number];
  const { hostname: host, port } = new URL((await server({ config: `http: "127.0.0.1:${monitor}"` })).url);
  const proxy = await startCuttableProxy({ host, port: Number(port) });
  onTestFinished(() => proxy.close());
  const connection = await openNatsConnection({ servers: [`nats://127.0.0.1:${proxy.port}`], name: 'test', random: systemRandom });
  onTestFinished(() => connection.close());
  const told: string[] = [];
  const listen = async () => {
    for await (const { type } of connection.status()) told.push(type);
  };
  void listen();
  const countOf = (type: Events | DebugEvents) => told.filter((each) => each === type).length;
  /** How many connections the server has. */
  const connections = async () => {
    const answer = await fetch(`http://127.0.0.1:${monitor}/connz`);
    return ((await answer.json()) as { num_connections: number }).num_connections;
  };
  return { connection, proxy, countOf, connections };
}

it('gives a server up within seconds whose machine vanishes without a word, also with much on its way there', async () => {
  const { connection, proxy, countOf } = await cuttableConnection();
  proxy.abandon();
  // More than TCP takes while nobody reads.
  for (let sent = 0; sent < 64; sent++) connection.publish('much', new Uint8Array(512 * 1024));
  const began = performance.now();
  await eventually(() => countOf(Events.Disconnect) > 0, 'it is given up', 30_000);
  expectTiming(performance.now() - began).toBeLessThan(10_000);
  await eventually(() => countOf(Events.Reconnect) > 0, 'it is connected again');
});

it('has one connection, and keeps it, when the network is back after several tries to connect', async () => {
  const { connection, proxy, countOf, connections } = await cuttableConnection();
  proxy.cut('both');
  await eventually(() => countOf(DebugEvents.Reconnecting) > 2, 'tries have failed', 30_000);
  proxy.heal();
  await eventually(() => connection.flush().then(() => true), 'it is connected again');
  await eventually(async () => (await connections()) === 1, 'the server has one connection');
  expect(countOf(Events.Disconnect)).toBe(1);
});

it('does not take for undone what was sent before the right to send it was taken away', async () => {
  const allowing = (subject: string): NatsServerOptions => ({
    config: `authorization { users: [{ user: a, password: b, permissions: { publish: "${subject}", subscribe: ">" } }] }`,
  });
  const nats = await server(allowing('orders'));
  const connection = await openNatsConnection({ servers: [as('a:b', nats.url)], name: 'test', random: systemRandom });
  onTestFinished(() => connection.close());
  const requests = createNatsRequests(connection, { clock: systemClock, timeoutMs: 30_000, resendMs: 30_000 });
  onTestFinished(() => requests.close());
  const received: string[] = [];
  connection.subscribe('orders', { callback: (_, message) => void received.push(message.string()) });
  const failureOf = (text: string) => requests.request('orders', Buffer.from(text)).catch((cause: unknown) => cause);

  const carriedOut = failureOf('before');
  await eventually(() => received.includes('before'), 'somebody has it');
  await nats.reload(allowing('other'));
  const later: Promise<unknown>[] = [];
  const isRefused = async () => {
    later.push(failureOf(`later ${later.length}`));
    await connection.flush();
    return Promise.race([carriedOut, connection.flush().then(() => undefined)]);
  };
  expect(await eventually(isRefused, 'the server refuses what comes now')).toMatchObject({ why: 'not-allowed', certain: false });
  expect(await later.at(-1)).toMatchObject({ why: 'not-allowed' });
});

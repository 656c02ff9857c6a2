import { createServer, type AddressInfo } from 'node:net';
import { connect } from 'nats';
import { expect, it, onTestFinished } from 'vitest';
import { systemClock } from '../../src/platform/clock.ts';
import type { EventLog } from '../../src/events/event-log.ts';
import type { StreamName } from '../../src/events/ids.ts';
import { openJetStreamLog } from '../../src/events/jetstream/log.ts';
import type { JetStreamLogOptions } from '../../src/events/jetstream/options.ts';
import { silentLogger } from '../../src/platform/logger.ts';
import { systemRandom } from '../../src/platform/random.ts';
import { startNatsCluster } from '../support/nats-cluster.ts';
import { startNatsServer, type NatsServer, type NatsServerOptions } from '../support/nats-server.ts';
import { eventually } from '../support/wait-for.ts';
import { eventTypes } from '../../src/network/events.ts';

const ports = { name: 'test', clock: systemClock, random: systemRandom, logger: silentLogger };

async function server(options: NatsServerOptions = { jetStream: true }): Promise<NatsServer> {
  const started = await startNatsServer(options);
  onTestFinished(() => started.remove());
  return started;
}

async function open(url: string, more: Partial<JetStreamLogOptions> = {}): Promise<EventLog> {
  const log = await openJetStreamLog({ eventTypes, ...ports, servers: [url], space: 'test', replicas: 1, timeoutMs: 500, ...more });
  onTestFinished(() => log.close());
  return log;
}

async function errorMessageOf(opening: Promise<EventLog>): Promise<string> {
  const error: unknown = await opening.then(
    () => 'opened',
    (cause: unknown) => cause,
  );
  expect(error).toMatchObject({ code: 'LOG_UNAVAILABLE' });
  return (error as Error).message;
}

async function infoOf(url: string) {
  const connection = await connect({ servers: url });
  const info = await (await connection.jetstreamManager()).streams.info('STARLING_test');
  await connection.close();
  return info;
}

/** Changes the stream's configuration directly in NATS. */
async function edit(url: string, change: object): Promise<void> {
  const connection = await connect({ servers: url });
  const manager = await connection.jetstreamManager();
  const { config } = await manager.streams.info('STARLING_test');
  await manager.streams.update('STARLING_test', { ...config, ...change });
  await connection.close();
}

it('rejects a NATS server without JetStream', async () => {
  const { url } = await server({});
  expect(await errorMessageOf(open(url))).toBe(
    'JetStream is not enabled on this NATS server: start nats-server with "-js", or with a jetstream block in its configuration',
  );
});

it('rejects a user for whom JetStream is not enabled', async () => {
  const { url } = await server({ jetStream: true, config: 'accounts { A { users: [{ user: a, password: b }] } }' });
  expect(await errorMessageOf(open(url.replace('nats://', 'nats://a:b@')))).toContain('not enabled for this user’s account');
});

it('rejects more replicas than there are servers', async () => {
  const { url } = await server();
  expect(await errorMessageOf(open(url, { replicas: 3 }))).toContain('too few servers with JetStream for 3 replicas');
  const cluster = await startNatsCluster(2);
  onTestFinished(() => cluster.remove());
  expect(await errorMessageOf(open(cluster.urls[0] ?? '', { replicas: 3 }))).toContain('too few servers');
});

it('rejects a user without JetStream permissions, and lists the required permissions', async () => {
  const { url } = await server({
    jetStream: true,
    config: 'authorization { users: [{ user: a, password: b, permissions: { publish: "other.>", subscribe: "_INBOX.>" } }] }',
  });
  const message = await errorMessageOf(open(url.replace('nats://', 'nats://a:b@')));
  expect(message).toContain('the user needs to publish to $JS.API.> and starling.test.>');
});

it('rejects a stream with a newer format, and a stream that is not a Starling log', async () => {
  const { url } = await server();
  await (await open(url)).close();
  await edit(url, { metadata: { starling_format: '2' } });
  expect(await errorMessageOf(open(url))).toContain('has format 2, but this version of Starling supports format 1: use a newer version');
  await edit(url, { metadata: {} });
  expect(await errorMessageOf(open(url))).toContain('is not a Starling event log');
});

it('rejects a stream that is configured to drop old messages', async () => {
  const { url } = await server();
  await (await open(url)).close();
  await edit(url, { max_msgs: 1_000 });
  expect(await errorMessageOf(open(url))).toContain('remove its limits');
});

it('rejects a stream that has lost all its messages, instead of starting a new log in it', async () => {
  const { url } = await server();
  await (await open(url)).close();
  const second = 1e9;
  await edit(url, { max_age: second / 10 });
  await eventually(async () => (await infoOf(url)).state.messages === 0, 'all messages were dropped');
  await edit(url, { max_age: 0 });
  await expect(open(url)).rejects.toMatchObject({ code: 'LOG_CORRUPT', message: expect.stringContaining('has lost messages: it holds 0') });
});

it('rejects a stream that does not allow direct reads', async () => {
  const { url } = await server();
  await (await open(url)).close();
  await edit(url, { allow_direct: false });
  expect(await errorMessageOf(open(url))).toContain('nats stream edit STARLING_test --allow-direct');
});

it('rejects a stream with fewer replicas than configured, and accepts one with more', async () => {
  const cluster = await startNatsCluster();
  onTestFinished(() => cluster.remove());
  const url = cluster.urls[0] ?? '';
  const first = await open(url);
  expect(await errorMessageOf(open(url, { replicas: 3 }))).toContain('nats stream edit STARLING_test --replicas 3');
  await edit(url, { num_replicas: 3 });
  const second = await open(url, { replicas: 3, timeoutMs: 10_000 });
  const third = await open(url, { replicas: 1, timeoutMs: 10_000 });
  expect([second.id, third.id]).toEqual([first.id, first.id]);
});

it('rejects a server whose max_payload is too small for the largest commit', async () => {
  const { url } = await server({ jetStream: true, maxPayloadBytes: 100_000 });
  expect(await errorMessageOf(open(url))).toMatch(/100000 bytes, but the log needs \d+: raise max_payload/);
});

it('requires NATS 2.11.0 for replicas, and 2.10.0 otherwise', async () => {
  const startFakeServer = async (version: string) => {
    // Implements only the INFO greeting and PING.
    const fake = createServer((socket) => {
      socket.on('error', () => {});
      socket.write(
        `INFO ${JSON.stringify({ server_id: 'x', version, proto: 1, max_payload: 1_048_576, headers: true, jetstream: true })}\r\n`,
      );
      socket.on('data', (bytes) => bytes.toString().includes('PING') && socket.write('PONG\r\n'));
    });
    await new Promise<void>((resolve) => fake.listen(0, '127.0.0.1', resolve));
    onTestFinished(() => void fake.close());
    return `nats://127.0.0.1:${(fake.address() as AddressInfo).port}`;
  };
  expect(await errorMessageOf(open(await startFakeServer('2.9.10')))).toBe(
    'this nats-server is version 2.9.10, and an event log with 1 replica needs 2.10.0 or later: ' +
      'upgrade all NATS servers first, one at a time, and then Starling',
  );
  expect(await errorMessageOf(open(await startFakeServer('2.10.29'), { replicas: 3 }))).toContain('with 3 replicas needs 2.11.0 or later');
  expect(await errorMessageOf(open(await startFakeServer('2.11.0'), { replicas: 3, timeoutMs: 0 }))).not.toContain('upgrade');
});

it('isolates two spaces on one NATS server', async () => {
  const { url } = await server();
  const [one, two] = [await open(url, { space: 'one' }), await open(url, { space: 'two' })];
  expect(one.id).not.toBe(two.id);
  const commit = { events: [{ type: 'CommandNoted' }], time: 1 } as const;
  const head = await one.append('runs' as StreamName, 'no-stream', commit);
  expect(await two.head('runs' as StreamName)).toBe('no-stream');
  expect(await two.tail()).toBeUndefined();
  await expect(two.append('runs' as StreamName, head, commit)).rejects.toMatchObject({ code: 'WRONG_EXPECTED_VERSION' });
});

it('gives a new log three replicas on a cluster, and accepts an existing log with one', async () => {
  const cluster = await startNatsCluster();
  onTestFinished(() => cluster.remove());
  const replicasOf = async (url: string, space: string, replicas?: number) =>
    (await (await open(url, { space, replicas, timeoutMs: 20_000 })).replicas?.())?.all;
  expect(await replicasOf(cluster.urls[0]!, 'new')).toBe(3);
  expect([await replicasOf(cluster.urls[0]!, 'old', 1), await replicasOf(cluster.urls[0]!, 'old')]).toEqual([1, 1]);
  expect(await replicasOf((await server()).url, 'new')).toBe(1);
});

it('creates the log only once when many nodes open it concurrently', async () => {
  const cluster = await startNatsCluster();
  onTestFinished(() => cluster.remove());
  const opening = Array.from({ length: 12 }, (_, n) => open(cluster.urls[n % 3] ?? '', { replicas: 3, timeoutMs: 20_000 }));
  const logs = await Promise.all(opening);
  expect(new Set(logs.map(({ id, namespace }) => `${id} ${namespace}`)).size).toBe(1);
  const head = await logs[0]?.append('runs' as StreamName, 'no-stream', { events: [{ type: 'CommandNoted' }], time: 1 });
  for (const log of logs) expect(await log.head('runs' as StreamName)).toEqual(head);
});

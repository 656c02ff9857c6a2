import { connect } from 'nats';
import { afterEach, expect, test } from 'vitest';
import { openKvSnapshots } from '../../src/actors/snapshots/in-jetstream.ts';
import { systemClock } from '../../src/platform/clock.ts';
import { userIdOf, userStreamOf, parseAccountKey } from '../../src/events/ids.ts';
import { openJetStreamLog } from '../../src/events/jetstream/log.ts';
import { silentLogger } from '../../src/platform/logger.ts';
import { systemRandom } from '../../src/platform/random.ts';
import { recover } from '../../src/actors/runtime/recovery.ts';
import { createSnapshotWriter } from '../../src/actors/runtime/snapshot-writer.ts';
import { eraseSnapshots } from '../../src/operations/erase/erase-snapshots.ts';
import { secret } from '../support/editions.ts';
import { findMarkers } from '../support/find-markers.ts';
import { startNatsCluster } from '../support/nats-cluster.ts';
import { startNatsServer, type NatsServer } from '../support/nats-server.ts';
import { eventTypes } from '../../src/network/events.ts';
import { decider } from '../../src/network/commands.ts';
import { newPostId } from '../../src/network/model/values/post-id.ts';

const cleanups: (() => Promise<unknown>)[] = [];
afterEach(async () => {
  for (const close of cleanups.splice(0).toReversed()) await close();
});

async function start(options: Parameters<typeof startNatsServer>[0] = { jetStream: true }): Promise<NatsServer> {
  const server = await startNatsServer(options);
  cleanups.push(() => server.remove());
  return server;
}

async function openStore(server: NatsServer, space = 'test', replicas = 1) {
  const store = await openKvSnapshots({
    servers: [server.url],
    name: 'test',
    space,
    replicas,
    random: systemRandom,
    clock: systemClock,
  });
  cleanups.push(() => store.close());
  // A server that has just joined is not offered for replicas until it has reported its capacity.
  await expect.poll(() => store.openBucket(), { timeout: 30_000 }).toBeUndefined();
  return store;
}

const stream = userStreamOf(userIdOf(parseAccountKey('ada')!, 'b3b8a3a0-6b0c-4f6e-9c57-3f0c1c9d9d10'));

test('shares snapshots between nodes, but not between spaces', async () => {
  const server = await start();
  const [mine, theirs, others] = [await openStore(server), await openStore(server), await openStore(server, 'other')];
  expect(await mine.load(stream)).toBeUndefined();
  await mine.save(stream, 1_000, Buffer.from('first'), mine.epoch);
  await mine.save(stream, 2_000, Buffer.from('second'), mine.epoch);
  expect(Buffer.from((await theirs.load(stream))!).toString()).toBe('second');
  expect(await others.load(stream)).toBeUndefined();
});

test('stores a snapshot that exceeds the message size limit in parts, and never returns half of one', async () => {
  const server = await start({ jetStream: true, maxPayloadBytes: 8_192 });
  const [writer, reader] = [await openStore(server), await openStore(server)];
  const load = async () => Buffer.from((await reader.load(stream)) ?? []);
  const versions = [50_000, 30_000, 5, 70_000, 70_000].map((bytes, version) => Buffer.alloc(bytes, version));
  for (const [version, bytes] of versions.entries()) {
    const before = await load();
    const saving = { isDone: false };
    const saved = writer.save(stream, version, bytes, writer.epoch).finally(() => (saving.isDone = true));
    while (!saving.isDone) {
      const loaded = await load();
      expect(loaded.equals(before) || loaded.equals(bytes)).toBe(true);
    }
    await saved;
    expect((await load()).equals(bytes)).toBe(true);
  }
});

test('finds the snapshots that another node has saved after an erasure', async () => {
  const server = await start();
  const [eraser, unaware] = [await openStore(server), await openStore(server)];
  await eraser.erase();
  await eraser.save(stream, 1, Buffer.from('rebuilt'), eraser.epoch);
  expect(Buffer.from((await unaware.load(stream))!).toString()).toBe('rebuilt');
});

test("a node that takes over an account with 100,000 posts starts from the previous node's snapshot", async () => {
  const server = await start();
  const ports = { clock: systemClock, random: systemRandom, logger: silentLogger };
  const log = await openJetStreamLog({ eventTypes, ...ports, servers: [server.url], name: 'test', space: 'test', replicas: 1 });
  cleanups.push(() => log.close());
  const handle = parseAccountKey('ada')!;
  const userId = userIdOf(handle, log.namespace);
  let head = await log.append(userStreamOf(userId), 'no-stream', {
    events: [{ type: 'UserRegistered', handle, name: 'Ada', passwordHash: '!' }],
    time: 1,
  });
  let time = 1;
  const clock = { ...systemClock, now: () => time++ };
  const post = () => ({ type: 'PostCreated', postId: newPostId(clock, systemRandom), text: 'x' }) as const;
  for (let n = 0; n < 100; n++)
    head = await log.append(userStreamOf(userId), head, { events: [post(), ...Array.from({ length: 999 }, post)], time: 2 + n });

  const recovery = { decider, log, logger: silentLogger, snapshotEveryEvents: 10 };
  const [mine, theirs] = [await openStore(server), await openStore(server)];
  const writer = createSnapshotWriter({ ...recovery, snapshots: mine, clock: systemClock });
  writer.saveIfDue(await recover(userId, { ...recovery, snapshots: mine }));
  await writer.stop(10_000);

  const readFrom: number[] = [];
  const watched = {
    ...log,
    read: (of: Parameters<typeof log.read>[0], from = 0) => {
      readFrom.push(from);
      return log.read(of, from);
    },
  };
  const recovered = await recover(userId, { ...recovery, log: watched, snapshots: theirs });
  expect(recovered.head).toEqual(head);
  expect(recovered.snapshotBytes).toBeGreaterThan(1_600_000);
  // Reading starts at the snapshot's last commit, and skips all commits before it.
  expect(Math.min(...readFrom)).toBe(head.version);
});

test('reads the bucket of an earlier version, and refuses saves for it once it is erased', async () => {
  const server = await start();
  const client = await connect({ servers: server.url });
  cleanups.push(() => client.close());
  const bucket = await client.jetstream().views.kv('starling_snapshots_test');
  await bucket.put(stream, secret);
  const store = await openStore(server);
  expect(Buffer.from((await store.load(stream))!).toString()).toBe(secret);
  await store.erase();
  await expect(bucket.put(stream, secret)).rejects.toThrow('503');
  await expect.poll(() => findMarkers([server.store], [secret])).toEqual({});
});

test('erases all replicas, and fences a node that missed the erasure', async () => {
  const cluster = await startNatsCluster();
  cleanups.push(() => cluster.remove());
  const stores = await Promise.all(cluster.servers.map((server) => openStore(server, 'test', 3)));
  expect(new Set(stores.map(({ epoch }) => epoch)).size).toBe(1);
  const leader = await cluster.leaderOf('KV_starling_snapshots_test');
  const [eraser, unaware, absent] = [stores[leader]!, stores[(leader + 1) % 3]!, cluster.servers[(leader + 2) % 3]!];
  const erase = () => eraseSnapshots({ openSnapshots: async () => eraser }, new AbortController().signal);
  const folders = cluster.servers.map(({ store }) => store);
  const { epoch } = unaware;
  // A save gives up quickly, which is before a new bucket has a leader on a busy machine.
  async function save(text: string, into: string): Promise<void> {
    await expect.poll(() => unaware.save(stream, 1, Buffer.from(text), into), { timeout: 30_000 }).toBeUndefined();
  }
  await save(secret, epoch);
  await expect.poll(() => findMarkers([absent.store], [secret]), { timeout: 10_000 }).not.toEqual({});

  await absent.kill();
  await expect(erase()).rejects.toThrow(/snapshots could not be deleted.*not all replicas .* \(n\d\)/);
  await absent.restart();
  await expect.poll(erase, { timeout: 30_000 }).toBeUndefined();

  await save(secret, epoch);
  expect(unaware.epoch).toBe(eraser.epoch);
  expect(await eraser.load(stream)).toBeUndefined();
  await expect.poll(() => findMarkers(folders, [secret]), { timeout: 10_000 }).toEqual({});
  await save('new', unaware.epoch);
  await expect.poll(() => eraser.load(stream)).toHaveLength(3);
});

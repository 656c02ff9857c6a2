import { afterEach, expect, test } from 'vitest';
import { openKvSnapshots } from '../../src/actors/snapshots/in-jetstream.ts';
import { systemClock } from '../../src/platform/clock.ts';
import { userIdOf, userStreamOf, parseHandle } from '../../src/events/ids.ts';
import { openJetStreamLog } from '../../src/events/jetstream/log.ts';
import { silentLogger } from '../../src/platform/logger.ts';
import { systemRandom } from '../../src/platform/random.ts';
import { recover } from '../../src/actors/runtime/recovery.ts';
import { createSnapshotWriter } from '../../src/actors/runtime/host.ts';
import { startNatsServer } from '../support/nats-server.ts';
import type { NatsServer } from '../support/nats-server.ts';
import { eventTypes } from '../../src/network/events.ts';
import { decider } from '../../src/network/commands.ts';

const cleanups: (() => Promise<unknown>)[] = [];
afterEach(async () => {
  for (const close of cleanups.splice(0).toReversed()) await close();
});

async function start(options: Parameters<typeof startNatsServer>[0] = { jetStream: true }): Promise<NatsServer> {
  const server = await startNatsServer(options);
  cleanups.push(() => server.remove());
  return server;
}

async function openStore(server: NatsServer, space = 'test') {
  const store = await openKvSnapshots({
    servers: [server.url],
    name: 'test',
    space,
    replicas: 1,
    random: systemRandom,
    clock: systemClock,
  });
  cleanups.push(() => store.close());
  return store;
}

const stream = userStreamOf(userIdOf(parseHandle('ada')!, 'b3b8a3a0-6b0c-4f6e-9c57-3f0c1c9d9d10'));

test('shares snapshots between nodes, but not between spaces', async () => {
  const server = await start();
  const [mine, theirs, others] = [await openStore(server), await openStore(server), await openStore(server, 'other')];
  expect(await mine.load(stream)).toBeUndefined();
  await mine.save(stream, 1_000, Buffer.from('first'));
  await mine.save(stream, 2_000, Buffer.from('second'));
  expect(Buffer.from((await theirs.load(stream))!).toString()).toBe('second');
  expect(await others.load(stream)).toBeUndefined();
});

test('rejects a snapshot that exceeds the message size limit, and keeps the previous one', async () => {
  const store = await openStore(await start({ jetStream: true, maxPayloadBytes: 8_192 }));
  await store.save(stream, 1_000, Buffer.from('small'));
  await expect(store.save(stream, 2_000, Buffer.alloc(10_000))).rejects.toThrow(
    'exceeds the message size limit of this NATS server (max_payload)',
  );
  expect(Buffer.from((await store.load(stream))!).toString()).toBe('small');
});

test("a node that takes over an actor starts from the previous node's snapshot", async () => {
  const server = await start();
  const ports = { clock: systemClock, random: systemRandom, logger: silentLogger };
  const log = await openJetStreamLog({ eventTypes, ...ports, servers: [server.url], name: 'test', space: 'test', replicas: 1 });
  cleanups.push(() => log.close());
  const handle = parseHandle('ada')!;
  const userId = userIdOf(handle, log.namespace);
  let head = await log.append(userStreamOf(userId), 'no-stream', {
    events: [{ type: 'UserRegistered', handle, name: 'Ada', passwordHash: '!' }],
    time: 1,
  });
  for (let n = 0; n < 20; n++) head = await log.append(userStreamOf(userId), head, { events: [{ type: 'CommandNoted' }], time: 2 + n });

  const recovery = { decider, log, logger: silentLogger, snapshotEveryEvents: 10 };
  const [mine, theirs] = [await openStore(server), await openStore(server)];
  const writer = createSnapshotWriter({ decider, store: mine, everyEvents: 10, logger: silentLogger });
  writer.saveIfDue(await recover(userId, { ...recovery, snapshots: mine }));
  await writer.settled();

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
  // Reading starts at the snapshot's last commit, and skips the 20 commits before it.
  expect(Math.min(...readFrom)).toBe(head.version);
});

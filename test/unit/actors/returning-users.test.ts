import { tmpdir } from 'node:os';
import { describe, expect, onTestFinished, test } from 'vitest';
import { recover } from '../../../src/actors/runtime/recovery.ts';
import { decodeSnapshot, encodeSnapshot } from '../../../src/actors/runtime/snapshot-format.ts';
import { concurrentSavesMax, createSnapshotWriter } from '../../../src/actors/runtime/snapshot-writer.ts';
import { createMemorySnapshots, type SnapshotStore } from '../../../src/actors/snapshots/snapshots.ts';
import type { EventLog } from '../../../src/events/event-log.ts';
import { streamOwner, userStreamOf, type UserId } from '../../../src/events/ids.ts';
import { decider } from '../../../src/network/commands.ts';
import { startSnapshotBuilder } from '../../../src/operations/snapshots/build-if-missing.ts';
import { buildSnapshots, hasAllSnapshots, type BuildPorts } from '../../../src/operations/snapshots/build.ts';
import { systemClock } from '../../../src/platform/clock.ts';
import { silentLogger } from '../../../src/platform/logger.ts';
import { fullSpeed } from '../../../src/platform/throttle.ts';
import { allCommits } from '../../support/editions.ts';
import { createLivedInLog } from '../../support/lived-in/lived-in-log.ts';
import { createGate, startNode } from './actor-node.ts';

const eventsMin = 8;
const job = { signal: new AbortController().signal, report: () => undefined };

async function start(snapshots: SnapshotStore = createMemorySnapshots(eventsMin)) {
  let [commitsRead, follows] = [0, 0];
  const wrapLog = (log: EventLog): EventLog => ({
    ...log,
    async *read(...args) {
      for await (const batch of log.read(...args)) {
        commitsRead += batch.length;
        yield batch;
      }
    },
  });
  const node = await startNode({ snapshots, wrapLog });
  async function write(user: UserId, events: number): Promise<void> {
    for (let n = 0; n < events; n++) await node.send(user, { type: 'FollowUser', followeeId: node.userOf(`followee${follows++}`) });
  }
  return {
    ...node,
    write,
    async userWith(name: string, events: number): Promise<UserId> {
      const user = await node.register(name);
      await write(user, events - 1);
      return user;
    },
    async commitsReadByWriteOf(user: UserId): Promise<number> {
      commitsRead = 0;
      await write(user, 1);
      return commitsRead;
    },
    async savedEventsOf(user: UserId): Promise<number> {
      const bytes = await snapshots.load(userStreamOf(user));
      return bytes ? decodeSnapshot(bytes, user, node.realLog, decider)!.snapshotVersion + 1 : 0;
    },
  };
}

const portsOf = (log: EventLog, snapshots: SnapshotStore): BuildPorts => ({
  log,
  decider,
  openSnapshots: async () => snapshots,
  throttle: fullSpeed,
  clock: systemClock,
  directory: { path: tmpdir() },
});

test.each([10, 500])('a user with %i events reads at most a few commits on each return', async (events) => {
  const node = await start();
  const user = await node.userWith('ann', events);
  const reads: number[] = [];
  for (let visit = 0; visit < 10; visit++) {
    await node.clock.advance(180_000);
    expect(node.host.activeActors).toBe(0);
    reads.push(await node.commitsReadByWriteOf(user));
  }
  expect(reads).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 1, 2]);
});

test('an actor that stays in memory is saved too, so that a crash or a new node finds a recent snapshot', async () => {
  const node = await start();
  const [busy, calm] = [await node.userWith('ann', 40), await node.userWith('ben', 20)];
  await node.clock.advance(30_000);
  expect([node.host.activeActors, await node.savedEventsOf(busy), await node.savedEventsOf(calm)]).toEqual([2, 40, 0]);
});

describe('a node that stops', () => {
  async function stopWithSlowSaves() {
    const [memory, gate, saves] = [createMemorySnapshots(eventsMin), createGate(), { started: 0 }];
    const save: SnapshotStore['save'] = (...args) => {
      saves.started += 1;
      return gate.opened.then(() => memory.save(...args));
    };
    const node = await start({ ...memory, save });
    const users: UserId[] = [];
    for (let n = 0; n < 3 * concurrentSavesMax; n++) users.push(await node.userWith(`user${n}`, eventsMin));
    const stopped = node.host.stop();
    await node.clock.advance(1);
    return { node, gate, saves, users, stopped };
  }

  test('saves all its actors, a few at a time', async () => {
    const { node, gate, saves, users, stopped } = await stopWithSlowSaves();
    expect(saves.started).toBe(concurrentSavesMax);
    gate.open();
    await stopped;
    for (const user of users) expect(await node.savedEventsOf(user)).toBe(eventsMin);
  });

  test('starts no more saves after a few seconds', async () => {
    const { node, gate, saves, stopped } = await stopWithSlowSaves();
    await node.clock.advance(3_000);
    gate.open();
    await stopped;
    expect(saves.started).toBe(concurrentSavesMax);
  });
});

test('a large snapshot is saved less often', async () => {
  const node = await start();
  const user = await node.userWith('ann', 20);
  const ports = { log: node.realLog, decider, snapshots: node.snapshots, logger: silentLogger, snapshotEveryEvents: eventsMin };
  const writer = createSnapshotWriter({ ...ports, clock: systemClock });
  writer.saveIfDue({ ...(await recover(user, ports)), snapshotBytes: 1e6 });
  await writer.stop(1_000);
  expect(await node.savedEventsOf(user)).toBe(0);
});

describe('building all snapshots from the log', () => {
  test('gives the state that each actor would load, for every kind of event', async () => {
    const [log, snapshots] = [await createLivedInLog(), createMemorySnapshots(1)];
    const users = new Set((await allCommits(log)).flatMap(({ stream }) => streamOwner(stream) ?? []));
    expect(await buildSnapshots(portsOf(log, snapshots), job)).toBe(users.size);
    const replaying = { log, decider, snapshots: createMemorySnapshots(), logger: silentLogger, snapshotEveryEvents: Infinity };
    for (const user of users)
      expect(await snapshots.load(userStreamOf(user))).toEqual(encodeSnapshot(await recover(user, replaying), decider));
  });

  test('happens by itself when they are missing, and again when the state has a new field', async () => {
    const node = await start();
    const [long, short] = [await node.userWith('ann', 20), await node.userWith('ben', 3)];
    const ports = portsOf(node.realLog, node.snapshots);
    onTestFinished(startSnapshotBuilder({ ...ports, clock: node.clock, membership: node.membership, logger: silentLogger }));
    await node.clock.advance(5_000);
    await expect.poll(() => hasAllSnapshots(ports)).toBe(true);
    expect([await node.savedEventsOf(long), await node.savedEventsOf(short)]).toEqual([20, 0]);
    const upgraded = { ...decider, initial: (userId: UserId) => ({ ...decider.initial(userId), added: 0 }) };
    expect(await hasAllSnapshots({ ...ports, decider: upgraded })).toBe(false);
  });

  test('saves nothing that an erasure has outdated meanwhile', async () => {
    const node = await start();
    const user = await node.userWith('ann', 20);
    const ports = portsOf(node.realLog, node.snapshots);
    await expect(buildSnapshots(ports, { ...job, report: () => void node.snapshots.erase() })).rejects.toThrow('another erasure');
    expect([await node.savedEventsOf(user), await hasAllSnapshots(ports)]).toEqual([0, false]);
  });
});

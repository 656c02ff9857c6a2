import { mkdtemp, readdir, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { crc32 } from 'node:zlib';
import { describe, expect, onTestFinished, test } from 'vitest';
import { openFileSnapshots } from '../../../src/actors/snapshots/in-files.ts';
import { decodeSnapshot, encodeSnapshot } from '../../../src/actors/runtime/snapshot-format.ts';
import { recover } from '../../../src/actors/runtime/recovery.ts';
import { createMemorySnapshots, type SnapshotStore } from '../../../src/actors/snapshots/snapshots.ts';
import { fingerprintOf } from '../../../src/actors/decider.ts';
import type { EventLog } from '../../../src/events/event-log.ts';
import type { UserEvent } from '../../../src/events/event-types.ts';
import { userStreamOf, type CommandId, type UserId } from '../../../src/events/ids.ts';
import type { PostId } from '../../../src/network/model/values/post-id.ts';
import { createMemoryLog } from '../../../src/events/memory-log.ts';
import { silentLogger } from '../../../src/platform/logger.ts';
import { seededRandom } from '../../../src/platform/random.ts';
import { allCommits } from '../../support/editions.ts';
import { createGate, startNode } from './actor-node.ts';
import { ann, annRegistered, bob } from '../../support/given.ts';
import { decider, type UserState } from '../../../src/network/commands.ts';
import { eventTypes } from '../../../src/network/events.ts';
import { fc } from '../../support/fast-check.ts';

const stream = userStreamOf(ann);
const userIds = Array.from({ length: 9 }, (_, n) => `0b0b0b0b-0000-5000-8000-00000000000${n}` as UserId);
const postIds = Array.from({ length: 9 }, (_, n) => `01890000-0000-7000-8000-00000000000${n}` as PostId);
const event: fc.Arbitrary<UserEvent> = fc.oneof(
  fc.record({ type: fc.constantFrom('UserFollowed', 'UserUnfollowed'), followeeId: fc.constantFrom(...userIds) }),
  fc.record({ type: fc.constant('PostCreated'), postId: fc.constantFrom(...postIds), text: fc.constant('x') }),
  fc.record({ type: fc.constant('PostDeleted'), postId: fc.constantFrom(...postIds) }),
  fc.constant({ type: 'CommandNoted' } as const),
);
const history = fc.array(fc.record({ events: fc.array(event, { minLength: 1, maxLength: 3 }), pauseMs: fc.nat(100_000) }), {
  maxLength: 30,
});
type History = readonly { readonly events: readonly UserEvent[]; readonly pauseMs: number }[];

async function logOf(commits: History, seed = 1, commitsBefore = 0): Promise<EventLog> {
  const log = createMemoryLog({ eventTypes, random: seededRandom(seed) });
  for (let n = 0; n < commitsBefore; n++)
    await log.append(userStreamOf(userIds[n]!), 'no-stream', { time: 1_000, events: [annRegistered] });
  let head = await log.append(stream, 'no-stream', { time: 1_000, events: [annRegistered] });
  let time = 1_000;
  for (const [n, { events, pauseMs }] of commits.entries()) {
    time += pauseMs;
    const metadata = { commandId: `c${n}` as CommandId, fingerprint: fingerprintOf({ type: 'FollowUser', followeeId: bob }, decider) };
    head = await log.append(stream, head, { time, events: events as [UserEvent], metadata });
  }
  return log;
}

const recoverFrom = (log: EventLog, snapshots: SnapshotStore) =>
  recover(ann, { log, decider, snapshots, logger: silentLogger, snapshotEveryEvents: 1 });
const bytesOf = async (log: EventLog, snapshots = createMemorySnapshots()) => encodeSnapshot(await recoverFrom(log, snapshots), decider);

/** A view of the log that ends after this many commits. */
function cutAfter(log: EventLog, commits: number): EventLog {
  const cut: EventLog = {
    ...log,
    async *read(name, from) {
      for await (const batch of log.read(name, from)) yield batch.filter(({ commit }) => commit <= commits);
    },
    async head(name) {
      let head = await log.head(name);
      for await (const batch of cut.read(name)) {
        for (const { commit, events, firstVersion } of batch) {
          head = { version: firstVersion + events.length - 1, position: { logId: log.id, commit, index: events.length - 1 } };
        }
      }
      return head;
    },
  };
  return cut;
}

test('recovering from a snapshot and later events gives the same state as a full replay', async () => {
  await fc.assert(
    fc.property(history, fc.nat(), async (commits, where) => {
      const log = await logOf(commits);
      const early = cutAfter(log, 1 + (where % (commits.length + 1)));
      const snapshots = createMemorySnapshots();
      await snapshots.save(stream, 0, await bytesOf(early), snapshots.epoch);
      const recovered = await recoverFrom(log, snapshots);
      expect(recovered.snapshotVersion).toBeGreaterThanOrEqual(0);
      expect(encodeSnapshot(recovered, decider)).toEqual(await bytesOf(log));
    }),
    { numRuns: 60 },
  );
});

describe('a snapshot is ignored', () => {
  const commits: History = Array.from({ length: 9 }, (_, n) => ({
    events: [{ type: 'UserFollowed', followeeId: userIds[n]! }],
    pauseMs: 5,
  }));

  async function expectIgnored(log: EventLog, bytes: Uint8Array): Promise<void> {
    const snapshots = createMemorySnapshots();
    await snapshots.save(stream, 0, bytes, snapshots.epoch);
    const recovered = await recoverFrom(log, snapshots);
    expect(recovered.snapshotVersion).toBe(-1);
    expect(encodeSnapshot(recovered, decider)).toEqual(await bytesOf(log));
  }

  test('when it is corrupt or truncated', async () => {
    const log = await logOf(commits);
    const intact = await bytesOf(log);
    expect(decodeSnapshot(intact, ann, log, decider)).toBeDefined();
    for (let at = 0; at < intact.length; at += 7) {
      const corrupt = Uint8Array.from(intact);
      corrupt[at]! ^= 1;
      await expectIgnored(log, corrupt);
      await expectIgnored(log, intact.subarray(0, at));
    }
  });

  test('when it belongs to another log', async () => expectIgnored(await logOf(commits), await bytesOf(await logOf(commits, 2))));

  test('when it is ahead of the log, as after a restore', async () => {
    const log = await logOf(commits);
    await expectIgnored(cutAfter(log, 5), await bytesOf(log));
  });

  const last = commits.at(-1)!;
  test.each([
    ['a different commit at its position', () => logOf(commits.map((commit) => ({ ...commit, pauseMs: 6 })))],
    [
      'a longer commit at its position',
      () => logOf([...commits.slice(0, -1), { ...last, events: [...last.events, { type: 'CommandNoted' }] }]),
    ],
    ['its commit at another position', () => logOf(commits, 1, 1)],
  ])('when the log has %s', async (_, other) => expectIgnored(await other(), await bytesOf(await logOf(commits))));

  test('when it has another format or belongs to another user', async () => {
    const log = await logOf(commits);
    const bytes = Buffer.from(await bytesOf(log));
    expect(decodeSnapshot(bytes, bob, log, decider)).toBeUndefined();
    bytes.write('9', bytes.indexOf('"format":') + '"format":'.length);
    bytes.writeUInt32LE(crc32(bytes.subarray(4)));
    await expectIgnored(log, bytes);
  });

  test('when it cannot be read', async () => {
    const log = await logOf(commits);
    const broken: SnapshotStore = { ...createMemorySnapshots(), load: () => Promise.reject(new Error('EIO')) };
    expect(await bytesOf(log, broken)).toEqual(await bytesOf(log));
  });
});

test('a snapshot is read by the names of its sets, and ignored if it lacks one', async () => {
  const log = await logOf([{ events: [annRegistered, { type: 'UserFollowed', followeeId: bob }], pauseMs: 0 }]);
  const bytes = await bytesOf(log);
  const fields = Object.entries(decider.initial(ann));
  const readWith = (others: typeof fields) =>
    decodeSnapshot(bytes, ann, log, { ...decider, initial: () => ({ ...Object.fromEntries(others), userId: ann }) });
  expect(readWith(fields.toReversed())!.state).toEqual(readWith(fields)!.state);
  expect(readWith([...fields, ['added', undefined]])).toBeUndefined();
});

test('an actor saves a snapshot every snapshotEveryEvents events, and recovers from it', async () => {
  const node = await startNode({ limits: { snapshotEveryEvents: 10, activeActorsMax: 1 } });
  const user = await node.register('ann');
  const follow = (n: number) => node.send(user, { type: 'FollowUser', followeeId: userIds[n]! }, { commandId: `c${n}` });
  for (let n = 0; n < 8; n++) await follow(n);
  expect(await node.snapshots.load(userStreamOf(user))).toBeUndefined();
  await follow(8);
  const stored = decodeSnapshot((await node.snapshots.load(userStreamOf(user)))!, user, node.realLog, decider);
  expect(stored).toMatchObject({ snapshotVersion: 9, state: { registered: true } });
  expect((stored!.state as UserState).followees?.size).toBe(9);
  await node.register('ben');
  expect(await follow(0)).toMatchObject({ outcome: 'accepted', repeated: true });
  expect(node.logged).toEqual([]);
});

test('after an erasure, the snapshots of resident actors are rebuilt from the log one at a time, while commands continue', async () => {
  const gate = createGate();
  let reads = 0;
  const wrapLog = (log: EventLog): EventLog => ({
    ...log,
    async *read(...args) {
      reads += 1;
      await gate.opened;
      yield* log.read(...args);
    },
  });
  const node = await startNode({ limits: { snapshotEveryEvents: 3 }, wrapLog });
  const users = [await node.register('ann'), await node.register('ben')];
  const follow = (n: number) => Promise.all(users.map((user) => node.send(user, { type: 'FollowUser', followeeId: userIds[n]! })));
  await follow(0);
  const draft = await node.realLog.editions!.begin();
  await draft.append((await allCommits(node.realLog)).map(({ metadata: _metadata, ...commit }) => commit));
  await draft.activate();
  await node.snapshots.erase();

  await follow(1);
  await follow(2);
  expect(reads).toBe(1);
  gate.open();
  await node.clock.advance(1);
  for (const user of users) {
    const bytes = await node.snapshots.load(userStreamOf(user));
    expect(decodeSnapshot(bytes!, user, node.realLog, decider)).toMatchObject({ snapshotVersion: 3, recentCommands: { size: 2 } });
  }
});

describe('the file snapshot store', () => {
  async function folder(): Promise<string> {
    const directory = await mkdtemp(join(tmpdir(), 'starling-snapshots-'));
    onTestFinished(() => rm(directory, { recursive: true, force: true }));
    return directory;
  }

  test('retains only the latest snapshot, across restarts', async () => {
    const directory = await folder();
    const log = await logOf([]);
    const before = await openFileSnapshots(join(directory, 'new'));
    expect(await before.load(stream)).toBeUndefined();
    await before.save(stream, 1, Buffer.from('old'), before.epoch);
    await before.save(stream, 2, await bytesOf(log), before.epoch);
    const after = await openFileSnapshots(join(directory, 'new'));
    expect(Buffer.from((await after.load(stream))!)).toEqual(Buffer.from(await bytesOf(log)));
    expect(await readdir(join(directory, 'new', stream.slice(-2)))).toEqual([`${stream}.snapshot`]);
  });

  test('removes only leftover temporary files at startup', async () => {
    const directory = await folder();
    const before = await openFileSnapshots(directory);
    await before.save(stream, 1, Buffer.from('whole'), before.epoch);
    const inside = join(directory, stream.slice(-2));
    await writeFile(join(inside, `${stream}.snapshot.2.new`), 'ha');
    await openFileSnapshots(directory);
    expect(await readdir(inside)).toEqual([`${stream}.snapshot`]);
  });

  test('erases all files, including saves in flight, and then accepts only the new epoch', async () => {
    const directory = await folder();
    const store = await openFileSnapshots(directory);
    const { epoch } = store;
    const saveOld = (version: number) => store.save(stream, version, Buffer.alloc(1e6), epoch);
    await saveOld(1);
    await Promise.all([saveOld(2), store.erase(), saveOld(3)]);
    await saveOld(4);
    expect(await readdir(directory)).toEqual([]);
    await store.save(stream, 5, Buffer.from('new'), store.epoch);
    expect(await store.load(stream)).toEqual(Buffer.from('new'));
  });

  test('ignores a truncated snapshot during recovery', async () => {
    const directory = await folder();
    const log = await logOf([{ events: [{ type: 'CommandNoted' }], pauseMs: 1 }]);
    const snapshots = await openFileSnapshots(directory);
    await snapshots.save(stream, 1, await bytesOf(log), snapshots.epoch);
    await writeFile(join(directory, stream.slice(-2), `${stream}.snapshot`), (await bytesOf(log)).subarray(0, 20));
    expect((await recoverFrom(log, snapshots)).snapshotVersion).toBe(-1);
  });
});

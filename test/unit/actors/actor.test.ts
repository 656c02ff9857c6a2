import { describe, expect, test } from 'vitest';
import { hashCommandId } from '../../../src/actors/runtime/recent-commands.ts';
import { AppendOutcomeUnknown, LogUnavailable, type EventLog } from '../../../src/events/event-log.ts';
import { newPostId } from '../../../src/network/model/values/post-id.ts';
import { eventTypes } from '../../../src/network/events.ts';
import { userStreamOf, type CommandId } from '../../../src/events/ids.ts';
import { lastPositionOf } from '../../../src/events/position.ts';
import { createGate, startNode } from './actor-node.ts';
import { bob, deadlineIn } from '../../support/given.ts';

const followBob = { type: 'FollowUser', followeeId: bob } as const;
const unfollowBob = { type: 'UnfollowUser', followeeId: bob } as const;
const types = (commits: readonly { events: readonly { type: string }[] }[]) =>
  commits.flatMap(({ events }) => events.map(({ type }) => type));

/** The hash has 32 bits, so this takes about 80,000 attempts. */
function findCollidingIds(namespace: string): [string, string] {
  const seen = new Map<number, string>();
  for (let number = 0; ; number++) {
    const id = `c${number}` as CommandId;
    const hash = hashCommandId(id, namespace);
    if (seen.has(hash)) return [seen.get(hash)!, id];
    seen.set(hash, id);
  }
}

describe('a command', () => {
  test('is appended with its id, and the reply contains its position', async () => {
    const node = await startNode();
    const ann = await node.register('ann', { commandId: 'c1' });
    const reply = await node.send(ann, followBob, { commandId: 'c2' });
    const [registered, followed] = await node.commitsOf(ann);
    expect(reply).toEqual({ outcome: 'accepted', repeated: false, position: lastPositionOf(node.realLog.id, followed!) });
    expect(registered).toMatchObject({
      time: node.clock.now(),
      metadata: { commandId: 'c1' },
      events: [{ type: 'UserRegistered', handle: 'ann' }],
    });
    expect(followed).toMatchObject({ metadata: { commandId: 'c2' }, events: [{ type: 'UserFollowed', followeeId: bob }] });
  });

  test("uses the node's current time, even if the previous commit came from a fast clock", async () => {
    const node = await startNode();
    const { now } = node.clock;
    const hours = 3_600_000;
    node.clock.now = () => now() + 8 * hours;
    const ann = await node.register('ann');
    node.clock.now = now;
    const follow = (n: number) => node.send(ann, { ...followBob, followeeId: `${bob.slice(0, -1)}${n}` as typeof bob });
    // The first command is appended alone, and the next two share an append.
    await follow(1);
    await Promise.all([follow(2), follow(3)]);
    expect((await node.commitsOf(ann)).map(({ time }) => time - now())).toEqual([8 * hours, 0, 0, 0]);
  });

  test('is idempotent: a retry returns the original reply and post id', async () => {
    const node = await startNode();
    const ann = await node.register('ann');
    const post = () => ({ type: 'CreatePost', postId: newPostId(node.clock, node.random), text: 'hello' }) as const;
    const first = await node.send(ann, post(), { commandId: 'c1' });
    await node.send(ann, followBob);
    expect(await node.send(ann, post(), { commandId: 'c1' })).toEqual({ ...first, repeated: true });
    expect(types(await node.commitsOf(ann))).toEqual(['UserRegistered', 'PostCreated', 'UserFollowed']);
  });

  test('is not applied twice if a retry is checked against a lagging log replica', async () => {
    let isBehind = false;
    const node = await startNode({ wrapLog: (log) => ({ ...log, commitAt: async (at) => (isBehind ? undefined : log.commitAt(at)) }) });
    const ann = await node.register('ann');
    const post = () => ({ type: 'CreatePost', postId: newPostId(node.clock, node.random), text: 'once' }) as const;
    const first = await node.send(ann, post(), { commandId: 'c1' });
    isBehind = true;
    expect(await node.send(ann, post(), { commandId: 'c1' })).toEqual({ outcome: 'unavailable', reason: 'log-unavailable' });
    isBehind = false;
    expect(await node.send(ann, post(), { commandId: 'c1' })).toEqual({ ...first, repeated: true });
    expect(await node.commitsOf(ann)).toHaveLength(2);
  });

  test('is recognized as a retry after the actor has recovered', async () => {
    const node = await startNode({ limits: { activeActorsMax: 1 } });
    const ann = await node.register('ann');
    const first = await node.send(ann, followBob, { commandId: 'c1' });
    await node.register('cid');
    expect(await node.send(ann, followBob, { commandId: 'c1' })).toEqual({ ...first, repeated: true });
    expect(types(await node.commitsOf(ann))).toEqual(['UserRegistered', 'UserFollowed']);
  });

  test('counts as a retry if a registration differs only in its password hash', async () => {
    const node = await startNode();
    await node.register('ann', { commandId: 'c1' });
    await node.register('ann', { commandId: 'c1' });
    expect(await node.commitsOf(node.userOf('ann'))).toHaveLength(1);
  });

  test('is rejected if it reuses the id of a different command', async () => {
    const node = await startNode();
    const ann = await node.register('ann', { commandId: 'c1' });
    expect(await node.send(ann, followBob, { commandId: 'c1' })).toEqual({ outcome: 'rejected', rejection: 'command-id-reused' });
    expect(await node.commitsOf(ann)).toHaveLength(1);
  });

  test('is not mistaken for an earlier one whose id has the same hash', async () => {
    const node = await startNode();
    const [ann, [first, second]] = [await node.register('ann'), findCollidingIds(node.realLog.namespace)];
    const followed = await node.send(ann, followBob, { commandId: first });
    expect(await node.send(ann, unfollowBob, { commandId: second })).toMatchObject({ outcome: 'accepted', repeated: false });
    expect(await node.send(ann, followBob, { commandId: first })).toEqual({ ...followed, repeated: true });
  });

  test('that changes nothing is recorded only if the client chose its id, and otherwise returns the stream head', async () => {
    const node = await startNode();
    const ann = await node.register('ann');
    const plain = await node.send(ann, unfollowBob);
    const [registered] = await node.commitsOf(ann);
    expect(plain).toEqual({ outcome: 'accepted', repeated: true, position: lastPositionOf(node.realLog.id, registered!) });
    const chosen = await node.send(ann, unfollowBob, { commandId: 'c1' });
    expect(chosen).toMatchObject({ repeated: true, noted: true });
    await node.send(ann, followBob);
    expect(await node.send(ann, unfollowBob, { commandId: 'c1' })).toEqual({ ...chosen, noted: undefined });
    expect(types(await node.commitsOf(ann))).toEqual(['UserRegistered', 'CommandNoted', 'UserFollowed']);
  });

  test('is decided again if it is retried after a rejection', async () => {
    const node = await startNode();
    expect(await node.send(node.userOf('ann'), followBob, { commandId: 'c1' })).toEqual({
      outcome: 'rejected',
      rejection: 'user-not-found',
    });
    const ann = await node.register('ann');
    expect(await node.send(ann, followBob, { commandId: 'c1' })).toMatchObject({ outcome: 'accepted', repeated: false });
  });

  test('is not started after its deadline', async () => {
    const node = await startNode();
    const ann = await node.register('ann');
    const { monotonicMs, wallMs } = deadlineIn(node.clock, 1_000);
    // The deadline passes on either clock, because one may have stopped or been set back.
    for (const deadline of [
      { monotonicMs: node.clock.monotonicMs() - 1, wallMs },
      { monotonicMs, wallMs: node.clock.now() - 1 },
    ]) {
      expect(await node.send(ann, followBob, { deadline })).toEqual({ outcome: 'unavailable', reason: 'deadline-passed' });
    }
    expect(await node.commitsOf(ann)).toHaveLength(1);
  });

  test('is not appended if its deadline passes while the actor loads its stream', async () => {
    let loaded = Promise.resolve();
    const node = await startNode({
      limits: { activeActorsMax: 1 },
      wrapLog: (log) => ({ ...log, head: (...args) => loaded.then(() => log.head(...args)) }),
    });
    const ann = await node.register('ann');
    await node.register('cid');
    loaded = node.clock.sleep(2_000);
    const reply = node.send(ann, followBob, { deadline: deadlineIn(node.clock, 1_000) });
    await node.clock.advance(3_000);
    expect(await reply).toEqual({ outcome: 'unavailable', reason: 'deadline-passed' });
    expect(await node.commitsOf(ann)).toHaveLength(1);
  });
});

describe('with a concurrent writer, an actor', () => {
  async function withPostFromElsewhere() {
    const node = await startNode();
    const ann = await node.register('ann');
    const postId = newPostId(node.clock, node.random);
    await node.realLog.append(userStreamOf(ann), await node.realLog.head(userStreamOf(ann)), {
      time: node.clock.now(),
      events: [{ type: 'PostCreated', postId, text: 'from elsewhere' }],
    });
    return { node, ann, postId };
  }

  test('rereads the stream and decides again after an append conflict', async () => {
    const { node, ann } = await withPostFromElsewhere();
    expect(await node.send(ann, followBob)).toMatchObject({ outcome: 'accepted' });
    expect(types(await node.commitsOf(ann))).toEqual(['UserRegistered', 'PostCreated', 'UserFollowed']);
  });

  test('checks the stream head before it rejects a command', async () => {
    const { node, ann, postId } = await withPostFromElsewhere();
    expect(await node.send(ann, { type: 'DeletePost', postId, authorId: ann })).toMatchObject({ outcome: 'accepted' });
  });

  test('replies with "overloaded" if every append conflicts', async () => {
    const node = await startNode({
      wrapLog: (log) => ({
        ...log,
        async append(stream, expected, commit) {
          if (expected !== 'no-stream')
            await log.append(stream, await log.head(stream), { time: commit.time, events: [{ type: 'CommandNoted' }] });
          return log.append(stream, expected, commit);
        },
      }),
    });
    const ann = await node.register('ann');
    expect(await node.send(ann, followBob)).toEqual({ outcome: 'overloaded', retryAfterMs: expect.any(Number) });
    expect(new Set(types(await node.commitsOf(ann)))).toEqual(new Set(['UserRegistered', 'CommandNoted']));
  });
});

describe('when the log fails, an actor', () => {
  /** Fails the first `times` appends of UserFollowed, after running `before`. */
  const failing =
    (times: number, error: Error, before: (log: EventLog, ...args: Parameters<EventLog['append']>) => Promise<unknown>) =>
    (log: EventLog): EventLog => ({
      ...log,
      async append(stream, expected, commit) {
        if (commit.events[0].type !== 'UserFollowed' || times-- <= 0) return log.append(stream, expected, commit);
        await before(log, stream, expected, commit);
        throw error;
      },
    });
  const written = (log: EventLog, ...args: Parameters<EventLog['append']>) => log.append(...args);
  const lost = async () => {};

  test('finds a written but unacknowledged command in its stream, and accepts it', async () => {
    const node = await startNode({ wrapLog: failing(1, new AppendOutcomeUnknown('lost'), written) });
    const ann = await node.register('ann');
    const reply = await node.send(ann, followBob);
    const commits = await node.commitsOf(ann);
    expect(types(commits)).toEqual(['UserRegistered', 'UserFollowed']);
    expect(reply).toEqual({ outcome: 'accepted', repeated: true, position: lastPositionOf(node.realLog.id, commits[1]!) });
  });

  test('retries an append that was lost', async () => {
    const node = await startNode({ wrapLog: failing(1, new AppendOutcomeUnknown('lost'), lost) });
    const ann = await node.register('ann');
    expect(await node.send(ann, followBob)).toMatchObject({ outcome: 'accepted', repeated: false });
    expect(types(await node.commitsOf(ann))).toEqual(['UserRegistered', 'UserFollowed']);
  });

  test('reports an unknown outcome after repeated lost appends, and stays usable', async () => {
    const node = await startNode({ wrapLog: failing(5, new AppendOutcomeUnknown('lost'), lost) });
    const ann = await node.register('ann');
    expect(await node.send(ann, followBob, { commandId: 'c1' })).toEqual({ outcome: 'unknown' });
    expect(await node.send(ann, followBob, { commandId: 'c1' })).toMatchObject({ outcome: 'accepted' });
    expect(types(await node.commitsOf(ann))).toEqual(['UserRegistered', 'UserFollowed']);
  });

  test('reports an unknown outcome if a definite failure follows a lost append, which may still arrive', async () => {
    const [timeout, diskFull] = [failing(1, new AppendOutcomeUnknown('lost'), lost), failing(1, new LogUnavailable('no space left'), lost)];
    const node = await startNode({ wrapLog: (log) => timeout(diskFull(log)) });
    expect(await node.send(await node.register('ann'), followBob)).toEqual({ outcome: 'unknown' });
  });

  test('reports an unknown outcome if an older node joins after a lost append', async () => {
    let supported = 100;
    const node = await startNode({
      eventTypes: { ...eventTypes, UserFollowed: { ...eventTypes.UserFollowed, oldest: () => ({ version: 1, generation: 100 }) } },
      wrapLog: failing(1, new AppendOutcomeUnknown('lost'), async () => (supported -= 1)),
    });
    const versions = node.membership.supportedVersions();
    node.membership.supportedVersions = () => ({ ...versions, events: supported });
    const ann = await node.register('ann');
    expect(await node.send(ann, followBob)).toEqual({ outcome: 'unknown' });
    expect(await node.send(ann, followBob)).toEqual({ outcome: 'unavailable', reason: 'upgrade-in-progress' });
  });

  /** Returns the starting version of each stream read, after this many failed appends. */
  async function readsAfter(failures: number): Promise<readonly number[]> {
    const reads: number[] = [];
    const diskFull = failing(failures, new LogUnavailable('no space left on device'), lost);
    const node = await startNode({
      wrapLog: (log) => diskFull({ ...log, read: (stream, from = 0) => (reads.push(from), log.read(stream, from)) }),
    });
    const ann = await node.register('ann');
    for (let attempt = 0; attempt < failures; attempt++)
      expect(await node.send(ann, followBob)).toEqual({ outcome: 'unavailable', reason: 'log-unavailable' });
    expect(await node.send(ann, followBob)).toMatchObject({ outcome: 'accepted', repeated: false });
    expect(types(await node.commitsOf(ann))).toEqual(['UserRegistered', 'UserFollowed']);
    return reads;
  }

  test('reports a definite failure, and catches up on its stream before the next command', async () => {
    expect(await readsAfter(1)).toEqual([1]);
  });

  test('rereads its whole stream after a second failure', async () => {
    expect(await readsAfter(2)).toEqual([1, 0]);
  });

  test('needs a confirmed stream head only for replies without an append, even after recovery', async () => {
    const wrapLog = (log: EventLog): EventLog => ({
      ...log,
      async head(stream, options) {
        if (options?.allowStale) return log.head(stream);
        throw new LogUnavailable('nobody leads for certain');
      },
    });
    const node = await startNode({ wrapLog, limits: { activeActorsMax: 1 } });
    const ann = await node.register('ann');
    await node.register('cid');
    expect(await node.send(ann, followBob)).toMatchObject({ outcome: 'accepted' });
    expect(await node.send(ann, followBob)).toEqual({ outcome: 'unavailable', reason: 'log-unavailable' });
    expect(types(await node.commitsOf(ann))).toEqual(['UserRegistered', 'UserFollowed']);
  });

  test('stops on an unexpected error, fails its queued commands, and is replaced for the next command', async () => {
    const gate = createGate();
    let failures = 0;
    const wrapLog = (log: EventLog): EventLog => ({
      ...log,
      async append(stream, expected, commit) {
        if (commit.events[0].type !== 'UserFollowed' || failures++ > 0) return log.append(stream, expected, commit);
        await gate.opened;
        const head = await log.append(stream, expected, commit);
        return { ...head, version: head.version + 7 };
      },
    });
    const node = await startNode({ wrapLog });
    const ann = await node.register('ann');
    const first = node.send(ann, followBob, { commandId: 'c1' });
    const second = node.send(ann, unfollowBob);
    await node.clock.advance(1);
    gate.open();
    expect(await first).toEqual({ outcome: 'unknown' });
    expect(await second).toEqual({ outcome: 'unavailable', reason: 'stopping' });
    expect(node.host.activeActors).toBe(0);
    expect(node.logged).toMatchObject([
      { level: 'error', fields: { stream: userStreamOf(ann) }, message: 'actor stopped after an unexpected error' },
    ]);
    expect(await node.send(ann, followBob, { commandId: 'c1' })).toMatchObject({ outcome: 'accepted', repeated: true });
    expect(types(await node.commitsOf(ann))).toEqual(['UserRegistered', 'UserFollowed']);
  });
});

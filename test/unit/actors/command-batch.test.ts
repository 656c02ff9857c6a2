import { describe, expect, test } from 'vitest';
import { oldestSupported } from '../../../src/actors/cluster/oldest-supported.ts';
import type { Command } from '../../../src/actors/decider.ts';
import { commandMessage } from '../../../src/actors/messages.ts';
import { AppendOutcomeUnknown, LogCorrupt, LogUnavailable, WrongExpectedVersion, type EventLog } from '../../../src/events/event-log.ts';
import { userStreamOf, type CommandId, type UserId } from '../../../src/events/ids.ts';
import { createGate, startNode } from './actor-node.ts';
import { bob, deadlineIn, post1, post2 } from '../../support/given.ts';
import { decider } from '../../../src/network/commands.ts';

type AppendAll = NonNullable<EventLog['appendAll']>;

const followBob = { type: 'FollowUser', followeeId: bob } as const;
const unfollowBob = { type: 'UnfollowUser', followeeId: bob } as const;
const post = (postId = post1): Command => ({ type: 'CreatePost', postId, text: 'hello' });
const deletePost = (authorId: UserId): Command => ({ type: 'DeletePost', postId: post1, authorId });

/** Starts a node that records the number of commits in each append. `intercept` wraps `appendAll`. */
async function startCountingNode(
  intercept: (append: AppendAll, ...args: Parameters<AppendAll>) => ReturnType<AppendAll> = (append, ...args) => append(...args),
) {
  const appends: number[] = [];
  const node = await startNode({
    wrapLog: (log) => ({
      ...log,
      async append(stream, expected, commit) {
        appends.push(1);
        return log.append(stream, expected, commit);
      },
      async appendAll(stream, expected, commits) {
        appends.push(commits.length);
        return intercept(log.appendAll!, stream, expected, commits);
      },
    }),
  });
  const ann = await node.register('ann');
  appends.length = 0;
  const types = async () => (await node.commitsOf(ann)).flatMap(({ events }) => events.map(({ type }) => type));
  return { node, ann, appends, types };
}

describe('commands in one message', () => {
  const envelopeOf = (node: Awaited<ReturnType<typeof startNode>>, userId: UserId) => (command: Command, n: number) => ({
    userId,
    commandId: `c${n}` as CommandId,
    clientChose: false,
    deadline: deadlineIn(node.clock, 10_000),
    command,
  });

  test('share one append and one reply message', async () => {
    const { node, ann, appends, types } = await startCountingNode();
    const [first, ...others] = [post(post1), followBob, post(post2)].map(envelopeOf(node, ann));
    const reply = await node.ask(ann, commandMessage([first!, ...others], decider));
    expect(appends).toEqual([3]);
    expect(await types()).toEqual(['UserRegistered', 'PostCreated', 'UserFollowed', 'PostCreated']);
    const commits = (await node.commitsOf(ann)).slice(1);
    expect(reply).toMatchObject({
      type: 'Answer',
      format: oldestSupported.messages,
      body: commits.map(({ commit }) => ({ position: { commit } })),
    });
  });

  test('are admitted to the mailbox or rejected individually', async () => {
    const node = await startNode({ limits: { mailboxSizeMax: 2 } });
    const ann = await node.register('ann');
    const [first, ...others] = [post(post1), followBob, post(post2)].map(envelopeOf(node, ann));
    const reply = await node.ask(ann, commandMessage([first!, ...others], decider));
    expect(reply.body).toMatchObject([{ outcome: 'accepted' }, { outcome: 'accepted' }, { outcome: 'overloaded' }]);
    const counted = (await node.metrics.commands.get()).values.map(({ labels, value }) => [labels['command'], labels['outcome'], value]);
    expect(counted).toEqual([
      ['RegisterUser', 'accepted', 1],
      ['CreatePost', 'accepted', 1],
      ['FollowUser', 'accepted', 1],
      ['CreatePost', 'overloaded', 1],
    ]);
  });
});

describe('queued commands', () => {
  test('share an append if they do not conflict, and each reply has its own position', async () => {
    const { node, ann, appends, types } = await startCountingNode();
    const commands = [post(post1), followBob, post(post2)];
    const replies = await Promise.all(commands.map((command, n) => node.send(ann, command, { commandId: `c${n}` })));
    expect(appends).toEqual([3]);
    expect(await types()).toEqual(['UserRegistered', 'PostCreated', 'UserFollowed', 'PostCreated']);
    const commits = (await node.commitsOf(ann)).slice(1);
    expect(replies).toMatchObject(commits.map(({ commit }) => ({ outcome: 'accepted', repeated: false, position: { commit } })));
    expect(commits.map(({ metadata }) => metadata?.commandId)).toEqual(['c0', 'c1', 'c2']);
    expect(await Promise.all(commands.map((command, n) => node.send(ann, command, { commandId: `c${n}` })))).toEqual(
      replies.map((reply) => ({ ...reply, repeated: true })),
    );
  });

  test('are decided sequentially if they have the same conflict key', async () => {
    const { node, ann, appends, types } = await startCountingNode();
    const replies = await Promise.all(
      [post(), deletePost(ann), followBob, unfollowBob, followBob].map((command) => node.send(ann, command)),
    );
    expect(replies.map(({ outcome }) => outcome)).toEqual(Array.from({ length: 5 }, () => 'accepted'));
    expect(appends).toEqual([1, 2, 1, 1]);
    expect(await types()).toEqual(['UserRegistered', 'PostCreated', 'PostDeleted', 'UserFollowed', 'UserUnfollowed', 'UserFollowed']);
  });

  test('are deduplicated by command id', async () => {
    const { node, ann, types } = await startCountingNode();
    const replies = await Promise.all([followBob, followBob, post()].map((command) => node.send(ann, command, { commandId: 'c1' })));
    expect(replies).toMatchObject([
      { outcome: 'accepted', repeated: false },
      { outcome: 'accepted', repeated: true },
      { outcome: 'rejected', rejection: 'command-id-reused' },
    ]);
    expect(await types()).toEqual(['UserRegistered', 'UserFollowed']);
  });

  test('do not share an append if they have the same id, even if they do not conflict', async () => {
    const { node, ann, types } = await startCountingNode();
    const replies = await Promise.all([followBob, post()].map((command) => node.send(ann, command, { commandId: 'c1' })));
    expect(replies).toMatchObject([{ outcome: 'accepted' }, { outcome: 'rejected', rejection: 'command-id-reused' }]);
    expect(await types()).toEqual(['UserRegistered', 'UserFollowed']);
  });

  test('get no reply until the whole batch is durable, even if they append nothing', async () => {
    const gate = createGate();
    const { node, ann } = await startCountingNode(async (append, ...args) => {
      await gate.opened;
      return append(...args);
    });
    const outcomes: string[] = [];
    const commands = [
      post(),
      unfollowBob,
      { type: 'CreatePost', postId: post2, text: '' },
      { type: 'FollowUser', followeeId: node.userOf('cid') },
    ] as const;
    const all = Promise.all(commands.map(async (command) => outcomes.push((await node.send(ann, command)).outcome)));
    await node.clock.advance(1_000);
    expect(outcomes).toEqual([]);
    gate.open();
    await all;
    expect(outcomes.toSorted()).toEqual(['accepted', 'accepted', 'accepted', 'rejected']);
  });

  test('are decided again if all of them were rejected on an outdated state', async () => {
    const { node, ann } = await startCountingNode();
    const [stream, postIds] = [userStreamOf(ann), [post1, post2]];
    for (const postId of postIds)
      await node.realLog.append(stream, await node.realLog.head(stream), {
        time: node.clock.now(),
        events: [{ type: 'PostCreated', postId, text: 'from another node' }],
      });
    const replies = await Promise.all(postIds.map((postId) => node.send(ann, { type: 'DeletePost', postId, authorId: ann })));
    expect(replies).toMatchObject([{ outcome: 'accepted' }, { outcome: 'accepted' }]);
  });

  test('all fail as unavailable if the stream is corrupt', async () => {
    let isDamaged = false;
    const intercept = (log: EventLog): EventLog => ({
      ...log,
      async *read(stream, fromVersion) {
        if (isDamaged) throw new LogCorrupt('commit 1: is not JSON');
        yield* log.read(stream, fromVersion);
      },
    });
    const node = await startNode({ wrapLog: intercept, limits: { activeActorsMax: 1 } });
    const ann = await node.register('ann');
    await node.register('cid');
    isDamaged = true;
    const unavailable = { outcome: 'unavailable', reason: 'log-unavailable', isDamaged: true };
    expect(await Promise.all([node.send(ann, post()), node.send(ann, followBob)])).toEqual([unavailable, unavailable]);
    isDamaged = false;
    expect(await node.send(ann, followBob)).toMatchObject({ outcome: 'accepted' });
  });

  test('are skipped if their deadline has passed', async () => {
    const { node, ann, types } = await startCountingNode();
    const late = { deadline: deadlineIn(node.clock, -1) };
    const replies = await Promise.all([node.send(ann, post()), node.send(ann, followBob, late), node.send(ann, post(post2))]);
    expect(replies[1]).toEqual({ outcome: 'unavailable', reason: 'deadline-passed' });
    expect(await types()).toEqual(['UserRegistered', 'PostCreated', 'PostCreated']);
  });

  test('are limited by the mailbox size, counting those in the current batch', async () => {
    const gate = createGate();
    const node = await startNode({
      limits: { mailboxSizeMax: 4 },
      wrapLog: (log) => ({
        ...log,
        async appendAll(stream, expected, commits) {
          await gate.opened;
          return log.appendAll!(stream, expected, commits);
        },
      }),
    });
    const ann = await node.register('ann');
    const follow = (n: number) => node.send(ann, { type: 'FollowUser', followeeId: node.userOf(`u${n}`) });
    const first = [0, 1, 2].map(follow);
    await node.clock.advance(1);
    const more = [3, 4, 5, 6].map(follow);
    await node.clock.advance(1);
    gate.open();
    const outcomes = (await Promise.all([...first, ...more])).map(({ outcome }) => outcome);
    expect(outcomes).toEqual(['accepted', 'accepted', 'accepted', 'accepted', 'accepted', 'overloaded', 'overloaded']);
  });
});

describe('a batch whose append', () => {
  const twoPosts = [post(post1), post(post2)];

  test.each<[string, Error, boolean, boolean]>([
    ['was lost', new AppendOutcomeUnknown('lost'), false, false],
    ['succeeded without an acknowledgment', new AppendOutcomeUnknown('lost'), true, true],
    ['hit a version conflict', new WrongExpectedVersion(userStreamOf(bob)), false, false],
    ['failed on a full disk', new LogUnavailable('no space left'), false, false],
  ])('%s is retried one command at a time, without duplicates', async (_, error, written, repeated) => {
    const { node, ann, appends, types } = await startCountingNode(async (append, ...args) => {
      if (written) await append(...args);
      throw error;
    });
    const replies = await Promise.all(twoPosts.map((command) => node.send(ann, command)));
    expect(replies).toMatchObject([
      { outcome: 'accepted', repeated },
      { outcome: 'accepted', repeated },
    ]);
    expect(appends).toEqual(written ? [2] : [2, 1, 1]);
    expect(await types()).toEqual(['UserRegistered', 'PostCreated', 'PostCreated']);
  });

  test('may still succeed reports an unknown outcome for commands that are not retried', async () => {
    const { node, ann } = await startCountingNode(async () => {
      await node.clock.sleep(2_000);
      throw new AppendOutcomeUnknown('lost');
    });
    const replies = Promise.all(twoPosts.map((command) => node.send(ann, command, { deadline: deadlineIn(node.clock, 1_000) })));
    await node.clock.advance(3_000);
    expect(await replies).toEqual([{ outcome: 'unknown' }, { outcome: 'unknown' }]);
  });

  test('fails unexpectedly stops the actor, and reports unknown outcomes', async () => {
    const { node, ann } = await startCountingNode(async (append, ...args) => {
      const [first, ...others] = await append(...args);
      return [{ ...first, version: first.version + 7 }, ...others];
    });
    expect(await Promise.all(twoPosts.map((command) => node.send(ann, command, { commandId: JSON.stringify(command) })))).toEqual([
      { outcome: 'unknown' },
      { outcome: 'unknown' },
    ]);
    expect(node.host.activeActors).toBe(0);
  });
});

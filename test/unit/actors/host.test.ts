import { describe, expect, test } from 'vitest';
import type { Command } from '../../../src/actors/decider.ts';
import { commandMessage, newestFormat } from '../../../src/actors/messages.ts';
import type { EventLog } from '../../../src/events/event-log.ts';
import { newPostId } from '../../../src/network/model/values/post-id.ts';
import { parseAccountKey, type CommandId } from '../../../src/events/ids.ts';
import { NoResponders } from '../../../src/transport/transport.ts';
import { createGate, startNode } from './actor-node.ts';
import { bob, deadlineIn } from '../../support/given.ts';
import { decider } from '../../../src/network/commands.ts';

const followBob = { type: 'FollowUser', followeeId: bob } as const;
const names = ['ann', 'ben', 'cid', 'dan', 'eve', 'fay', 'gus', 'hal'];

/** Holds every append of a UserFollowed until the gate opens. */
const holding =
  (gate: { opened: Promise<void> }) =>
  (log: EventLog): EventLog => ({
    ...log,
    async append(stream, expected, commit) {
      if (commit.events[0].type === 'UserFollowed') await gate.opened;
      return log.append(stream, expected, commit);
    },
  });

describe('a mailbox', () => {
  test('replies with "overloaded" when it is full, and runs queued commands in order', async () => {
    const gate = createGate();
    const node = await startNode({ wrapLog: holding(gate), limits: { mailboxSizeMax: 3, overloadedRetryMs: 100 } });
    const ann = await node.register('ann');
    const held = node.send(ann, followBob);
    await node.clock.advance(1);
    const posts = ['1', '2', '3', '4', '5'].map((text) =>
      node.send(ann, { type: 'CreatePost', postId: newPostId(node.clock, node.random), text }),
    );
    await node.clock.advance(1);
    gate.open();
    const replies = await Promise.all(posts);
    expect(await held).toMatchObject({ outcome: 'accepted' });
    expect(replies.slice(0, 3)).toMatchObject([{ outcome: 'accepted' }, { outcome: 'accepted' }, { outcome: 'accepted' }]);
    expect(replies.slice(3)).toMatchObject([{ outcome: 'overloaded' }, { outcome: 'overloaded' }]);
    const pauses = replies.flatMap((reply) => (reply.outcome === 'overloaded' ? [reply.retryAfterMs] : []));
    expect(Math.min(...pauses)).toBeGreaterThanOrEqual(100);
    expect(Math.max(...pauses)).toBeLessThanOrEqual(200);
    const texts = (await node.commitsOf(ann)).flatMap(({ events }) =>
      events.map((event) => (event.type === 'PostCreated' ? event.text : '')),
    );
    expect(texts).toEqual(['', '', '1', '2', '3']);
    expect((await node.metrics.mailboxDepth.get()).values[0]?.value).toBe(0);
  });

  test('is also subject to the node-wide command limit', async () => {
    const gate = createGate();
    const node = await startNode({ wrapLog: holding(gate), limits: { commandsPerNodeMax: 2 } });
    const users = await Promise.all(['ann', 'ben'].map((name) => node.register(name)));
    const held = users.map((user) => node.send(user, followBob));
    await node.clock.advance(1);
    expect(await node.send(users[0]!, followBob)).toMatchObject({ outcome: 'overloaded' });
    gate.open();
    expect(await Promise.all(held)).toMatchObject([{ outcome: 'accepted' }, { outcome: 'accepted' }]);
  });
});

test('records each append once in the latency metric', async () => {
  const node = await startNode({});
  await node.register('ann');
  expect(await node.metrics.text()).toContain('starling_append_seconds_count 1');
});

describe('passivation', () => {
  test('unloads idle actors without losing their state', async () => {
    const node = await startNode({ limits: { passivateAfterMs: 1_000 } });
    const ann = await node.register('ann');
    await node.clock.advance(700);
    await node.register('ben');
    await node.clock.advance(700);
    expect(node.host.activeActors).toBe(1);
    await node.clock.advance(1_000);
    expect(node.host.activeActors).toBe(0);
    expect((await node.metrics.activeActors.get()).values[0]?.value).toBe(0);
    expect(await node.send(ann, followBob)).toMatchObject({ outcome: 'accepted' });
  });

  test('still works after the wall clock is set back', async () => {
    const node = await startNode({ limits: { passivateAfterMs: 1_000 } });
    await node.register('ann');
    const { now } = node.clock;
    node.clock.now = () => now() - 3_600_000;
    await node.register('ben');
    await node.clock.advance(2_000);
    expect(node.host.activeActors).toBe(0);
  });

  test('evicts the least recently used actor at capacity', async () => {
    const node = await startNode({ limits: { activeActorsMax: 2 } });
    const recoveries = async () => (await node.metrics.recoveries.get()).values[0]?.value;
    const ann = await node.register('ann');
    const ben = await node.register('ben');
    await node.send(ann, followBob);
    await node.register('cid');
    expect(node.host.activeActors).toBe(2);
    expect(await recoveries()).toBe(3);
    await node.send(ann, followBob);
    expect(await recoveries()).toBe(3);
    await node.send(ben, followBob);
    expect(await recoveries()).toBe(4);
  });

  test.each([1, 64])('never evicts a busy actor, and replies with "overloaded" instead (scan limit: %d)', async (passivationScanMax) => {
    const gate = createGate();
    const node = await startNode({ wrapLog: holding(gate), limits: { activeActorsMax: 1, passivateAfterMs: 100, passivationScanMax } });
    const ann = await node.register('ann');
    const held = node.send(ann, followBob);
    await node.clock.advance(1_000);
    expect(await node.send(node.userOf('ben'), followBob)).toMatchObject({ outcome: 'overloaded' });
    gate.open();
    expect(await held).toMatchObject({ outcome: 'accepted' });
  });
});

test('limits concurrent recoveries', async () => {
  let reading = 0;
  let readingMax = 0;
  const gate = createGate();
  const wrapLog = (log: EventLog): EventLog => ({
    ...log,
    async head(stream) {
      readingMax = Math.max(readingMax, ++reading);
      await gate.opened;
      reading--;
      return log.head(stream);
    },
  });
  const node = await startNode({ wrapLog, limits: { recoveriesMax: 2 } });
  const registered = names.map((name) => node.register(name));
  await node.clock.advance(1);
  gate.open();
  expect(await Promise.all(registered)).toHaveLength(names.length);
  expect(readingMax).toBe(2);
});

describe('stopping', () => {
  test('finishes queued commands and accepts no new ones', async () => {
    const gate = createGate();
    const node = await startNode({ wrapLog: holding(gate) });
    const ann = await node.register('ann');
    const held = [node.send(ann, followBob), node.send(ann, { type: 'UnfollowUser', followeeId: bob })];
    await node.clock.advance(1);
    const stopped = node.host.stop();
    await expect(node.send(ann, followBob)).rejects.toThrow(NoResponders);
    gate.open();
    await stopped;
    expect(await Promise.all(held)).toMatchObject([{ outcome: 'accepted' }, { outcome: 'accepted' }]);
    expect(node.host.activeActors).toBe(0);
    expect(await node.commitsOf(ann)).toHaveLength(3);
  });
});

describe('a node rejects, counts and logs a message', () => {
  const validMessage = async () => {
    const node = await startNode();
    const ann = node.userOf('ann');
    const command: Command = { type: 'RegisterUser', handle: parseAccountKey('ann')!, name: 'Ann', passwordHash: '$' };
    const deadline = deadlineIn(node.clock, 1_000);
    const message = commandMessage([{ userId: ann, commandId: 'c1' as CommandId, clientChose: true, deadline, command }], decider);
    return { node, ann, message, body: message.body as Record<string, unknown>, command };
  };

  test.each([
    ['of another type', 'unknown-type', (m: Awaited<ReturnType<typeof validMessage>>) => ({ ...m.message, type: 'Wish' })],
    [
      'of a newer format',
      'newer-format',
      (m: Awaited<ReturnType<typeof validMessage>>) => ({ ...m.message, format: newestFormat(decider.formats) + 1 }),
    ],
    ['without a body', 'malformed', (m: Awaited<ReturnType<typeof validMessage>>) => ({ ...m.message, body: null })],
    [
      'with an unknown command',
      'malformed',
      (m: Awaited<ReturnType<typeof validMessage>>) => ({
        ...m.message,
        body: { ...m.body, commands: [{ commandId: 'c1', clientChose: true, command: { type: 'Shout' } }] },
      }),
    ],
    [
      'that registers a handle under the wrong user id',
      'malformed',
      (m: Awaited<ReturnType<typeof validMessage>>) => ({ ...m.message, body: { ...m.body, userId: bob } }),
    ],
  ])('%s', async (_what, refusal, corrupt) => {
    const valid = await validMessage();
    const { node, ann } = valid;
    expect(await node.ask(ann, corrupt(valid))).toEqual({ type: 'Refusal', format: 1, body: { refusal } });
    expect((await node.metrics.commands.get()).values).toMatchObject([{ value: 1, labels: { outcome: 'refused' } }]);
    expect(node.logged).toMatchObject([{ level: 'warn', fields: { refusal } }]);
    expect(node.host.activeActors).toBe(0);
    expect(await node.ask(ann, valid.message)).toMatchObject({ type: 'Answer', body: [{ outcome: 'accepted' }] });
  });
});

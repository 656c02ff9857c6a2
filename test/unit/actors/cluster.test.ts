import { describe, expect, onTestFinished, test } from 'vitest';
import type { Command } from '../../../src/actors/decider.ts';
import { oldestSupported } from '../../../src/actors/cluster/oldest-supported.ts';
import type { CommandReply } from '../../../src/actors/messages.ts';
import { beginRun, endRun } from '../../../src/actors/cluster/runs.ts';
import { startActorHost, type ActorHost } from '../../../src/actors/runtime/host.ts';
import { startMembership } from '../../../src/actors/cluster/membership.ts';
import { createMemorySnapshots } from '../../../src/actors/snapshots/snapshots.ts';
import { createCommandClient } from '../../../src/actors/command-client.ts';
import type { Clock } from '../../../src/platform/clock.ts';
import type { EventLog } from '../../../src/events/event-log.ts';
import { newPostId } from '../../../src/network/model/values/post-id.ts';
import { parseAccountKey, runsStream, userIdOf, userStreamOf, type CommandId } from '../../../src/events/ids.ts';
import { createMemoryLog } from '../../../src/events/memory-log.ts';
import { silentLogger } from '../../../src/platform/logger.ts';
import { createMetrics } from '../../../src/platform/metrics.ts';
import { seededRandom } from '../../../src/platform/random.ts';
import { createLocalTransport } from '../../../src/transport/local-transport.ts';
import { RequestTimeout, type Transport } from '../../../src/transport/transport.ts';
import { commandSubject, shardCount, shardOf } from '../../../src/transport/subjects.ts';
import { createSimulatedClock } from '../../simulation/simulated-clock.ts';
import { createGate } from './actor-node.ts';
import { bob } from '../../support/given.ts';
import { decider } from '../../../src/network/commands.ts';
import { eventTypes } from '../../../src/network/events.ts';

const settleMs = 50;

/** Runs several nodes in one process, with configurable clock skew. */
function createCluster() {
  const world = createSimulatedClock();
  const random = seededRandom(1);
  const transport = createLocalTransport({ clock: world });
  onTestFinished(() => transport.close());
  const log = createMemoryLog({ eventTypes, random });

  async function join(
    id: string,
    { skewMs = 0, ...overrides }: { skewMs?: number; log?: EventLog; transport?: Transport; roles?: string[]; leaveMs?: number } = {},
  ) {
    const clock: Clock = { ...world, now: () => world.now() + skewMs, monotonicMs: () => world.monotonicMs() - 7 * skewMs };
    const metrics = createMetrics();
    const ports = { log, transport, space: 's', clock, random, logger: silentLogger, metrics, ...overrides };
    const roles = overrides.roles ?? ['actors'];
    let host: ActorHost | undefined;
    const membership = await startMembership({
      ...ports,
      node: { id, roles, startedAt: clock.now() },
      understands: oldestSupported,
      getActorStats: () => host ?? { activeActors: 0, commandsCompleted: 0 },
    });
    const shared = { ...ports, membership };
    const limits = overrides.leaveMs === undefined ? {} : { leaveMs: overrides.leaveMs };
    if (roles.includes('actors'))
      host = await startActorHost({ decider, eventTypes, ...shared, limits, snapshots: createMemorySnapshots() });
    const stop = async () => {
      await host?.stop();
      await membership.stop();
    };
    onTestFinished(stop);
    return { id, shared, membership, host: host!, metrics, stop, commands: createCommandClient({ decider, ...shared }) };
  }

  const userOf = (name: string) => userIdOf(parseAccountKey(name)!, log.namespace);
  const register = (name: string): Command => ({ type: 'RegisterUser', handle: parseAccountKey(name)!, name, passwordHash: '$' });
  const events = async (name: string) => {
    const types: string[] = [];
    for await (const batch of log.read(userStreamOf(userOf(name))))
      types.push(...batch.flatMap((commit) => commit.events.map((e) => e.type)));
    return types;
  };
  return { world, random, transport, log, join, userOf, register, events };
}

/** Advances the simulated clock until `work` settles. */
async function runUntilSettled<T>(world: { runUntil(done: () => boolean, ms: number): Promise<boolean> }, work: Promise<T>): Promise<T> {
  let settled = false;
  void work.finally(() => (settled = true)).catch(() => {});
  expect(await world.runUntil(() => settled, 60_000)).toBe(true);
  return work;
}

describe('when shards move', () => {
  test('a joining node takes its share, and the old owner finishes in-flight commands and passivates their actors', async () => {
    const gate = createGate();
    const { world, log, join, userOf, register, events } = createCluster();
    const held: EventLog = {
      ...log,
      async append(stream, expected, commit) {
        if (commit.events[0].type === 'UserFollowed') await gate.opened;
        return log.append(stream, expected, commit);
      },
    };
    const first = await join('a', { log: held });
    await world.advance(settleMs);
    const names = Array.from({ length: 40 }, (_, n) => `u${n}`);
    for (const name of names) await runUntilSettled(world, first.commands.send(userOf(name), register(name)));
    const followed = names.map((name) => first.commands.send(userOf(name), { type: 'FollowUser', followeeId: bob }));
    await world.advance(settleMs);
    const second = await join('b');
    await world.advance(settleMs);
    const moved = names.filter((name) => second.membership.owns(shardOf(userOf(name))));
    expect(moved.length).toBeGreaterThan(5);
    expect(first.host.activeActors).toBe(names.length);
    gate.open();
    const results = await runUntilSettled(world, Promise.all(followed));
    expect(results.every(({ reply }) => reply.outcome === 'accepted')).toBe(true);
    expect(first.host.activeActors).toBe(names.length - moved.length);
    await runUntilSettled(world, first.commands.send(userOf(moved[0]!), { type: 'UnfollowUser', followeeId: bob }));
    expect([first.host.activeActors, second.host.activeActors]).toEqual([names.length - moved.length, 1]);
    expect(await events(moved[0]!)).toEqual(['UserRegistered', 'UserFollowed', 'UserUnfollowed']);
  });

  test("a node rejects a message for another node's shard without parsing it", async () => {
    const { world, transport, join } = createCluster();
    const nodes = [await join('a'), await join('b')];
    await world.advance(settleMs);
    for (const { id, membership, metrics } of nodes) {
      const shard = Array.from({ length: shardCount }, (_, each) => each).find((each) => !membership.owns(each))!;
      const request = transport.request(commandSubject('s', id, shard), { type: 'Wish', format: 9, body: null }, { timeoutMs: 1_000 });
      expect(await runUntilSettled(world, request)).toEqual({ type: 'Refusal', format: 1, body: { refusal: 'placed-elsewhere' } });
      expect((await metrics.commands.get()).values).toMatchObject([{ value: 1, labels: { outcome: 'placed-elsewhere' } }]);
    }
  });

  test('idle actors of moved shards are passivated', async () => {
    const { world, join, userOf, register } = createCluster();
    const first = await join('a');
    const names = Array.from({ length: 1_200 }, (_, n) => `u${n}`);
    await runUntilSettled(world, Promise.all(names.map((name) => first.commands.send(userOf(name), register(name)))));
    expect(first.host.activeActors).toBe(names.length);
    await join('b');
    await world.advance(settleMs);
    expect(first.host.activeActors).toBe(names.filter((name) => first.membership.owns(shardOf(userOf(name)))).length);
  });

  test('a leaving node waits at most leaveMs for a hung log', async () => {
    const { world, log, join, userOf, register } = createCluster();
    const first = await join('a', { log: { ...log, append: () => new Promise(() => {}) }, leaveMs: 3_000 });
    void first.commands.send(userOf('ann'), register('ann'));
    await world.advance(settleMs);
    const startedAt = world.now();
    await runUntilSettled(world, first.host.stop());
    expect(world.now() - startedAt).toBe(3_000);
  });
});

describe('a command', () => {
  test('waits for an actor node until its deadline', async () => {
    const { world, join, userOf, register } = createCluster();
    const gateway = await join('g', { roles: ['gateway'] });
    const withDefaultDeadline = gateway.commands.send(userOf('ann'), register('ann'));
    const withShortDeadline = gateway.commands.send(userOf('ben'), register('ben'), { deadlineMs: 2_000 });
    await world.advance(3_000);
    const startedAt = world.now();
    await join('a');
    expect((await runUntilSettled(world, withDefaultDeadline)).reply).toMatchObject({ outcome: 'accepted' });
    expect(world.now() - startedAt).toBeLessThan(settleMs);
    expect((await withShortDeadline).reply).toEqual({ outcome: 'unavailable', reason: 'stopping' });
  });

  test.each([0, 300_000, -300_000])(
    'that was delayed in transit cannot run after its retry was rejected (clock skew: %i ms)',
    async (skewMs) => {
      const { world, random, transport, join, userOf, register, events } = createCluster();
      await join('a', { skewMs });
      let late = 0;
      const slow: Transport = {
        ...transport,
        async request(subject, message, options) {
          const isFirst = JSON.stringify(message.body).includes('"late"') && late++ === 0;
          if (!isFirst) return transport.request(subject, message, options);
          void world.sleep(8_000).then(() => transport.request(subject, message, { timeoutMs: 60_000 }));
          await world.sleep(options.timeoutMs);
          throw new RequestTimeout('on its way for eight seconds');
        },
      };
      const gateway = await join('g', { roles: ['gateway'], transport: slow });
      await world.advance(settleMs);
      const ann = userOf('ann');
      const postId = newPostId(world, random);
      const send = async (command: Command, commandId?: string): Promise<CommandReply> =>
        (
          await runUntilSettled(
            world,
            gateway.commands.send(ann, command, commandId === undefined ? {} : { commandId: commandId as CommandId }),
          )
        ).reply;
      expect(await send(register('ann'))).toMatchObject({ outcome: 'accepted' });
      expect(await send({ type: 'DeletePost', postId, authorId: ann }, 'late')).toEqual({
        outcome: 'rejected',
        rejection: 'post-not-found',
      });
      expect(await send({ type: 'CreatePost', postId, text: 'here' })).toMatchObject({ outcome: 'accepted' });
      await world.advance(20_000);
      expect(await events('ann')).toEqual(['UserRegistered', 'PostCreated']);
    },
  );
});

describe('a run', () => {
  test('is started by the first actor node, joined by later ones, and ended by the last to leave', async () => {
    const { world, log, join } = createCluster();
    const label = 'test';
    const nodes = [await join('a'), await join('b', { skewMs: 200_000 }), await join('c', { skewMs: -200_000 })];
    await world.advance(settleMs);
    const runs = [];
    for (const node of nodes) {
      runs.push(await beginRun({ ...node.shared, label }));
      await world.advance(settleMs);
    }
    expect(runs.map(({ startedByThisNode }) => startedByThisNode)).toEqual([true, false, false]);
    expect(new Set(runs.map(({ id }) => id)).size).toBe(1);
    const types = async () => {
      const found: string[] = [];
      for await (const batch of log.read(runsStream)) found.push(...batch.flatMap(({ events }) => events.map(({ type }) => type)));
      return found;
    };
    for (const [n, node] of nodes.entries()) {
      expect(await types()).toEqual(['RunStarted']);
      await node.host.stop();
      await endRun({ ...node.shared, run: runs[n]!.id });
      await node.membership.stop();
      await world.advance(settleMs);
    }
    expect(await types()).toEqual(['RunStarted', 'RunEnded']);
  });

  test('whose nodes are gone is closed by the next node to start', async () => {
    const { world, join } = createCluster();
    const dead = await join('a');
    const first = await beginRun({ ...dead.shared, label: 'dead' });
    await dead.membership.stop();
    await world.advance(settleMs);
    const next = await beginRun({ ...(await join('b')).shared, label: 'next' });
    expect(next.startedByThisNode).toBe(true);
    expect(next.id).not.toBe(first.id);
  });
});

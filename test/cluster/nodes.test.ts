import { expect, onTestFinished, test } from 'vitest';
import type { Command, CommandFormats } from '../../src/actors/decider.ts';
import { readClocks } from '../../src/actors/deadline.ts';
import { commandMessage, newestFormat } from '../../src/actors/messages.ts';
import { startActorHost, type ActorHost } from '../../src/actors/runtime/host.ts';
import { startMembership } from '../../src/actors/cluster/membership.ts';
import { watchMembers } from '../../src/actors/cluster/watch-members.ts';
import { createMemorySnapshots } from '../../src/actors/snapshots/snapshots.ts';
import { createCommandClient } from '../../src/actors/command-client.ts';
import { systemClock } from '../../src/platform/clock.ts';
import { eventTypes } from '../../src/network/events.ts';
import { newestGeneration } from '../../src/events/codec.ts';
import type { EventTypes } from '../../src/events/event-types.ts';
import { newCommandId, parseAccountKey, userIdOf, userStreamOf } from '../../src/events/ids.ts';
import { newPostId } from '../../src/network/model/values/post-id.ts';
import { createMemoryLog } from '../../src/events/memory-log.ts';
import { limits } from '../../src/config/limits.ts';
import { silentLogger } from '../../src/platform/logger.ts';
import { createMetrics } from '../../src/platform/metrics.ts';
import { systemRandom } from '../../src/platform/random.ts';
import { connectNats } from '../../src/transport/nats-transport.ts';
import { commandSubject, membersSubject, shardCount, shardOf } from '../../src/transport/subjects.ts';
import { startNatsServer } from '../support/nats-server.ts';
import { eventually } from '../support/wait-for.ts';
import { decider } from '../../src/network/commands.ts';

/** The events and commands that a version of Starling supports. */
interface Version {
  readonly events: EventTypes;
  readonly formats: CommandFormats;
}

const currentVersion: Version = { events: eventTypes, formats: decider.formats };

const nextGeneration = newestGeneration(eventTypes) + 1;

/** A simulated next version, with a new unfollow event and a new format for deleting posts. */
const nextVersion: Version = {
  events: { ...eventTypes, UserUnfollowed: { ...eventTypes.UserUnfollowed, generation: nextGeneration } },
  formats: { ...decider.formats, DeletePost: newestFormat(decider.formats) + 1 },
};

async function startCluster() {
  const nats = await startNatsServer();
  onTestFinished(() => nats.remove());
  const log = createMemoryLog({ eventTypes, random: systemRandom });

  /** Starts a node with its own connection, which both sends and executes commands. */
  async function start(id: string, { events, formats }: Version = currentVersion, space = 's') {
    const metrics = createMetrics();
    const ports = {
      clock: systemClock,
      random: systemRandom,
      logger: silentLogger,
      metrics,
      space,
      decider: { ...decider, formats },
      eventTypes: events,
    };
    const transport = await connectNats({ ...ports, servers: [nats.url], name: id });
    onTestFinished(() => transport.close());
    let host: ActorHost | undefined;
    const understands = { events: newestGeneration(events), messages: newestFormat(formats) };
    const membership = await startMembership({
      ...ports,
      transport,
      node: { id, roles: ['gateway', 'actors'], startedAt: systemClock.now() },
      understands,
      getActorStats: () => host ?? { activeActors: 0, commandsCompleted: 0 },
    });
    const actors = await startActorHost({ ...ports, transport, membership, log, snapshots: createMemorySnapshots() });
    host = actors;
    const stop = async () => {
      await actors.stop();
      await membership.stop();
    };
    onTestFinished(stop);
    return { id, transport, membership, host: actors, metrics, stop, commands: createCommandClient({ ...ports, transport, membership }) };
  }

  const userOf = (handle: string) => userIdOf(parseAccountKey(handle)!, log.namespace);
  const registerCommand = (handle: string): Command => ({
    type: 'RegisterUser',
    handle: parseAccountKey(handle)!,
    name: handle,
    passwordHash: '$',
  });
  /** Finds a handle whose shard the node owns. */
  const nameOn = (node: Awaited<ReturnType<typeof start>>) =>
    Array.from({ length: 500 }, (_, n) => `u${n}`).find((name) => node.membership.owns(shardOf(userOf(name))))!;
  return { nats, log, start, userOf, registerCommand, nameOn };
}

const everyShard = Array.from({ length: shardCount }, (_, shard) => shard);
const memberIds = (node: { membership: { members(): readonly { id: string }[] } }) =>
  node.membership
    .members()
    .map(({ id }) => id)
    .toSorted();

test('routes every command to its shard owner while nodes join and leave', async () => {
  const { log, start, userOf, registerCommand } = await startCluster();
  const first = await start('a');
  let sent = 0;
  let running = true;
  const outcomes: unknown[] = [];
  const load = Promise.all(
    Array.from({ length: 8 }, async () => {
      while (running) {
        const name = `u${sent++}`;
        outcomes.push((await first.commands.send(userOf(name), registerCommand(name))).reply.outcome);
      }
    }),
  );
  const second = await start('b');
  await eventually(() => second.host.commandsCompleted > 50, 'the second node executes commands');
  const third = await start('c');
  await eventually(() => third.host.commandsCompleted > 50, 'the third node executes commands');
  await second.stop();
  expect(second.host.activeActors).toBe(0);
  const before = sent;
  await eventually(() => sent > before + 100, 'the load continues');
  running = false;
  await load;
  expect(outcomes.filter((outcome) => outcome !== 'accepted')).toEqual([]);
  for (let n = 0; n < sent; n++) expect(await log.head(userStreamOf(userOf(`u${n}`)))).toMatchObject({ version: 0 });
  await eventually(() => memberIds(first).join() === 'a,c', 'the stopped node is no longer a member');
  // Both remaining nodes own shards.
  expect(first.membership.members().map(({ shards }) => shards.length)).not.toContain(0);
});

test('two clusters on one NATS do not see each other', async () => {
  const { start } = await startCluster();
  const [one, other] = [await start('a', currentVersion, 'one'), await start('b', currentVersion, 'other')];
  await one.membership.settled();
  expect([memberIds(one), memberIds(other)]).toEqual([['a'], ['b']]);
});

test('uses new events and commands only once every node supports them', async () => {
  const { log, start, userOf, registerCommand, nameOn } = await startCluster();
  const newer = await start('young', nextVersion);
  await eventually(
    () => newer.membership.supportedVersions().events === nextGeneration,
    'nobody else is there',
    limits.memberSilentMs * 10,
  );
  const old = await start('old');
  const share = (node: typeof old) => everyShard.filter((shard) => node.membership.owns(shard)).length;
  await eventually(() => share(old) > 0 && share(newer) > 0 && share(old) + share(newer) === shardCount, 'they share the users');

  const name = nameOn(newer);
  const unfollow: Command = { type: 'UnfollowUser', followeeId: userOf('somebody') };
  const { commands } = newer;
  expect((await commands.send(userOf(name), registerCommand(name))).reply).toMatchObject({ outcome: 'accepted' });
  expect((await commands.send(userOf(name), { type: 'FollowUser', followeeId: userOf('somebody') })).reply).toMatchObject({
    outcome: 'accepted',
  });
  expect((await commands.send(userOf(name), unfollow)).reply).toEqual({ outcome: 'unavailable', reason: 'upgrade-in-progress' });
  expect(await log.head(userStreamOf(userOf(name)))).toMatchObject({ version: 1 });
  const postId = newPostId(systemClock, systemRandom);
  const post: Command = { type: 'CreatePost', postId, text: 'old and new' };
  const deletePost: Command = { type: 'DeletePost', postId, authorId: userOf(name) };
  expect((await commands.send(userOf(name), post)).reply).toMatchObject({ outcome: 'accepted' });
  expect((await commands.send(userOf(name), deletePost)).reply).toEqual({ outcome: 'unavailable', reason: 'upgrade-in-progress' });
  expect(await log.head(userStreamOf(userOf(name)))).toMatchObject({ version: 2 });

  await old.stop();
  await eventually(() => memberIds(newer).length === 1, 'the old one is gone');
  await eventually(
    () => newer.membership.supportedVersions().events === nextGeneration,
    'all nodes understand the new event',
    limits.memberSilentMs * 10,
  );
  expect((await commands.send(userOf(name), unfollow)).reply).toMatchObject({ outcome: 'accepted' });
  expect((await commands.send(userOf(name), deletePost)).reply).toMatchObject({ outcome: 'accepted' });
  expect(await log.head(userStreamOf(userOf(name)))).toMatchObject({ version: 4 });
});

test('a node rejects and counts unsupported messages, and keeps working', async () => {
  const { start, userOf, registerCommand, nameOn } = await startCluster();
  const node = await start('a');
  const name = nameOn(node);
  const { monotonicMs, wallMs } = readClocks(systemClock);
  const envelope = {
    userId: userOf(name),
    commandId: newCommandId(systemRandom),
    clientChose: false,
    deadline: { monotonicMs: monotonicMs + 10_000, wallMs: wallMs + 10_000 },
    command: registerCommand(name),
  };
  const deletePost: Command = { type: 'DeletePost', postId: newPostId(systemClock, systemRandom), authorId: userOf(name) };
  const subject = commandSubject('s', 'a', shardOf(userOf(name)));
  const request = (message: Parameters<typeof node.transport.request>[1]) => node.transport.request(subject, message, { timeoutMs: 5_000 });
  expect(await request(commandMessage([{ ...envelope, command: deletePost }], { ...decider, formats: nextVersion.formats }))).toMatchObject(
    {
      body: { refusal: 'newer-format' },
    },
  );
  expect(await request({ type: 'Wish', format: 1, body: envelope })).toMatchObject({ body: { refusal: 'unknown-type' } });
  for (const message of [
    { type: 'Heartbeat', format: 2, body: {} },
    { type: 'Drum', format: 1, body: null },
  ]) {
    node.transport.publish(membersSubject('s'), message);
  }
  await eventually(async () => (await node.metrics.malformedMessages.get()).values[0]?.value === 2, 'both are counted');
  expect(await request(commandMessage([envelope], decider))).toMatchObject({ type: 'Answer', body: [{ outcome: 'accepted' }] });
  expect((await node.metrics.commands.get()).values.find(({ labels }) => labels['outcome'] === 'refused')?.value).toBe(2);
});

test('an observer sees the nodes and their shards without becoming a member', async () => {
  const { start } = await startCluster();
  const [first, second] = [await start('a'), await start('b')];
  await eventually(() => memberIds(first).length === 2, 'both are there');
  const { stop, transport } = await start('c');
  await eventually(() => memberIds(first).length === 3, 'all are there');
  const listening = watchMembers({ transport, space: 's', clock: systemClock }, new AbortController().signal);
  await stop();
  const members = await listening;
  expect(members).toMatchObject([
    { id: 'a', roles: ['gateway', 'actors'], phase: 'serving', shards: everyShard.filter((shard) => first.membership.owns(shard)) },
    { id: 'b', roles: ['gateway', 'actors'], phase: 'serving', shards: everyShard.filter((shard) => second.membership.owns(shard)) },
  ]);
  expect(members.flatMap(({ shards }) => shards).length).toBe(shardCount);
  expect(memberIds(first)).toEqual(['a', 'b']);
});

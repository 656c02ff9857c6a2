import { expect, onTestFinished, test } from 'vitest';
import type { Command } from '../../src/actors/decider.ts';
import { commandMessage, newestFormat, readReplyMessage, type CommandReply } from '../../src/actors/messages.ts';
import { startMembership } from '../../src/actors/cluster/membership.ts';
import { createCommandClient } from '../../src/actors/command-client.ts';
import { systemClock } from '../../src/platform/clock.ts';
import { eventTypes } from '../../src/network/events.ts';
import { newestGeneration } from '../../src/events/codec.ts';
import { newCommandId, parseAccountKey, userIdOf, type UserId } from '../../src/events/ids.ts';
import { newPostId } from '../../src/network/model/values/post-id.ts';
import type { AccountKey } from '../../src/platform/handle.ts';
import { openJetStreamLog } from '../../src/events/jetstream/log.ts';
import { silentLogger } from '../../src/platform/logger.ts';
import { systemRandom } from '../../src/platform/random.ts';
import { connectNats } from '../../src/transport/nats-transport.ts';
import { commandSubject, shardOf } from '../../src/transport/subjects.ts';
import { startNatsServer } from '../support/nats-server.ts';
import { launchStarling } from '../support/starling-process.ts';
import { eventually } from '../support/wait-for.ts';
import { decider } from '../../src/network/commands.ts';

const space = 'starling';
const ports = { space, clock: systemClock, random: systemRandom, logger: silentLogger };

interface User {
  readonly handle: AccountKey;
  readonly id: UserId;
}

/** Starts two actor processes, and a command client that acts as a gateway. */
async function startNodes() {
  const nats = await startNatsServer({ jetStream: true });
  onTestFinished(() => nats.remove());
  const transport = await connectNats({ ...ports, servers: [nats.url], name: 'test' });
  onTestFinished(() => transport.close());
  const membership = await startMembership({
    ...ports,
    transport,
    node: { id: 'test', roles: ['gateway'], startedAt: systemClock.now() },
    understands: { events: newestGeneration(eventTypes), messages: newestFormat(decider.formats) },
    getActorStats: () => ({ activeActors: 0, commandsCompleted: 0 }),
  });
  onTestFinished(() => membership.stop());
  const nodes = await Promise.all(
    [1, 2].map(async () => {
      const node = launchStarling(['actors'], { NATS_URL: nats.url });
      onTestFinished(() => {
        node.child.kill('SIGKILL');
        return node.ended.then(() => undefined);
      });
      const [, id] = await eventually(() => /is ready.*: node (\w+)/.exec(node.output()), 'the node is ready', 30_000);
      return { id: id!, child: node.child };
    }),
  );
  const log = await openJetStreamLog({ eventTypes, ...ports, servers: [nats.url], name: 'test', replicas: 1 });
  onTestFinished(() => log.close());
  return { transport, membership, log, nodes, commands: createCommandClient({ decider, ...ports, transport, membership }) };
}

// A gateway would not send to a node that it considers dead. This test does, with long deadlines, before, while and after the node resumes.
test('an actor node that was frozen during a failover never replies from stale state', async () => {
  const { transport, membership, log, nodes, commands } = await startNodes();
  const owner = (userId: UserId) => nodes.find(({ id }) => membership.ownerOf(shardOf(userId))?.id === id);
  await eventually(() => new Set(Array.from({ length: 256 }, (_, shard) => membership.ownerOf(shard)?.id)).size === 2, 'both serve users');
  const [stopped, other] = nodes as [(typeof nodes)[0], (typeof nodes)[0]];
  const [ada, eve] = Array.from({ length: 500 }, (_, n) => parseAccountKey(`u${n}`)!)
    .map((handle) => ({ handle, id: userIdOf(handle, log.namespace) }))
    .filter(({ id }) => owner(id) === stopped) as [User, User];
  const bob = userIdOf(parseAccountKey('bob')!, log.namespace);
  const send = async ({ id }: User, command: Command) => {
    const { reply: answer } = await commands.send(id, command);
    if (answer.outcome !== 'accepted') throw new Error(`${command.type}: ${answer.outcome}`);
    return answer.position.commit;
  };
  const post = (text: string) => ({ type: 'CreatePost', postId: newPostId(systemClock, systemRandom), text }) as const;

  for (const user of [ada, eve]) await send(user, { type: 'RegisterUser', handle: user.handle, name: user.handle, passwordHash: '$' });
  await send(ada, { type: 'FollowUser', followeeId: bob });
  const { clockOffset } = membership.ownerOf(shardOf(ada.id))!;
  const replies: CommandReply[] = [];
  const inFlight = new Set<Promise<void>>();
  function sendDirectly({ id }: User, command: Command): void {
    const inAMinute = systemClock.monotonicMs() + 60_000;
    const deadline = { monotonicMs: inAMinute + clockOffset.monotonicMs, wallMs: inAMinute + clockOffset.wallMs };
    const message = commandMessage([{ userId: id, commandId: newCommandId(systemRandom), clientChose: false, deadline, command }], decider);
    const request = transport.request(commandSubject(space, stopped.id, shardOf(id)), message, { timeoutMs: 30_000 }).then((reply) => {
      const read = readReplyMessage(reply, decider);
      if (typeof read === 'object') replies.push(...read);
      inFlight.delete(request);
    });
    inFlight.add(request);
  }

  stopped.child.kill('SIGSTOP');
  const stoppedAt = performance.now();
  await eventually(() => owner(ada.id) === other, 'the other one serves them', 15_000);
  const meanwhile = post('the stopped node does not know this one');
  await send(eve, post('nor this one'));
  await send(ada, meanwhile);
  const end = await send(ada, { type: 'UnfollowUser', followeeId: bob });
  // With its stale state, the node would not find the post, would accept the follow without an event, and would append at an old version.
  const sendAll = () => {
    sendDirectly(ada, { type: 'DeletePost', postId: meanwhile.postId, authorId: ada.id });
    sendDirectly(ada, { type: 'FollowUser', followeeId: bob });
    sendDirectly(eve, post('late'));
  };
  sendAll();
  await eventually(() => performance.now() - stoppedAt > 10_000, 'ten seconds are over', 20_000);
  stopped.child.kill('SIGCONT');
  await eventually(
    () => {
      sendAll();
      return replies.some(({ outcome }) => outcome === 'accepted');
    },
    'it serves them again',
    30_000,
  );
  await Promise.all(inFlight);
  expect(replies.filter(({ outcome }) => outcome === 'rejected')).toEqual([]);
  const commits = replies.flatMap((answer) => (answer.outcome === 'accepted' ? [answer.position.commit] : []));
  expect(Math.min(...commits)).toBeGreaterThan(end);
});

import assert from 'node:assert/strict';
import type { Command } from '../../src/actors/decider.ts';
import type { EventLog } from '../../src/events/event-log.ts';
import { newPostId } from '../../src/network/model/values/post-id.ts';
import { parseAccountKey, runsStream, userIdOf, userStreamOf, type CommandId, type StreamName, type UserId } from '../../src/events/ids.ts';
import { createMemoryLog } from '../../src/events/memory-log.ts';
import { seededRandom } from '../../src/platform/random.ts';
import { shardCount } from '../../src/transport/subjects.ts';
import { createClusterNetwork, type DeadlineMutant } from './cluster-network.ts';
import { createNodes, type SimulatedNode } from './cluster-nodes.ts';
import { withAppend, appendTo, withoutAppendAll, type Faults, type LogMutant } from './faulty-log.ts';
import { createSimulatedClock } from './simulated-clock.ts';
import { checkSafety, type Sent } from './check-safety.ts';
import { eventTypes } from '../../src/network/events.ts';

const actorNodes = 3;
const gateways = 2;
const clients = 8;
const commandsPerClient = 10;
/**
 * Liveness bounds in simulated time, after the faults end: for views to converge, for a dead node to be replaced, and for commands to
 * complete.
 */
const agreedWithinMs = 5_000;
const replacedWithinMs = 3_000;
const repliedWithinMs = 12_000;

export type Mutant = LogMutant | DeadlineMutant;
const isDeadlineMutant = (mutant: Mutant | undefined): mutant is DeadlineMutant => mutant === 'uses-the-sender-clock';

/**
 * Simulates a cluster of three actor nodes and two gateways whose clocks are minutes apart.
 * 1. Faults: nodes crash, are suspended, leave and join. Links are cut in one or both directions, and the cluster splits into two working
 *    halves. Messages and appends are lost, delayed and duplicated.
 * 2. Liveness: after the faults end, the views must converge. One more node then dies, and the others must take over within three seconds.
 * 3. Safety: the replies that clients received are checked against the log.
 * @throws if a guarantee is violated.
 */
export async function simulateCluster(seed: number, mutant?: Mutant): Promise<readonly Sent[]> {
  const random = seededRandom(seed);
  const world = createSimulatedClock();
  const faults: Faults = { on: true };
  const complete = createMemoryLog({ eventTypes, random });
  // Actors take a different code path if the log has no `appendAll`.
  const memory = seed % 2 === 0 ? complete : withoutAppendAll(complete);
  const lengths = new Map<StreamName, number>();
  const truth = withAppend(memory, async (stream, expected, commits) => {
    const heads = await appendTo(memory, stream, expected, commits);
    lengths.set(stream, (lengths.get(stream) ?? 0) + commits.length);
    return heads;
  });
  const pick = <T>(items: readonly T[]): T => items[Math.floor(random.float() * items.length)]!;
  const between = (least: number, most: number) => least + random.float() * (most - least);
  const profile = { lateCommands: pick([0, 0.03, 0.3]), lateHeartbeats: pick([0, 0.03, 0.3]) };
  /** The mean simulated time between two faults of each kind. */
  const calmMs = { lives: pick([3_000, 10_000, 60_000]), lines: pick([3_000, 10_000, 60_000]), servers: pick([3_000, 10_000, 60_000]) };
  const network = createClusterNetwork({ clock: world, random, faults, profile, ...(isDeadlineMutant(mutant) && { mutant }) });
  const nodes = createNodes({ world, random, faults, truth, ...network, mutant: isDeadlineMutant(mutant) ? undefined : mutant });
  const handles = ['ann', 'bob'].map((text) => parseAccountKey(text)!);
  const users = handles.map((handle) => userIdOf(handle, truth.namespace));
  const sent: Sent[] = [];
  const postIds = Array.from({ length: 8 }, () => newPostId(world, random));

  type ActorNode = Awaited<ReturnType<typeof nodes.startActors>>;
  const alive = new Set<ActorNode>();

  const faultsEnded = new AbortController();
  /** Sleeps, but wakes early when the faults end. */
  const pause = (ms: number) => world.sleep(ms, faultsEnded.signal);

  async function interrupt(node: SimulatedNode): Promise<void> {
    const roll = random.float();
    if (roll < 0.4) {
      node.machine.stop();
      await pause(between(50, 6_000));
    } else if (roll < 0.9) {
      network.cut(node.machine, pick([['in'], ['out'], ['in', 'out']] as const));
      await pause(between(50, 5_000));
    } else node.machine.setWall(between(-300_000, 300_000));
    node.machine.resume();
    network.heal(node.machine);
  }

  /** Runs an actor node with occasional interruptions until it leaves or crashes, and then starts a replacement. */
  async function runActorNode(): Promise<void> {
    for (;;) {
      const node = await nodes.startActors();
      alive.add(node);
      for (let lifetimeMs = between(0, 2 * calmMs.lives); faults.on && lifetimeMs > 0;) {
        const calm = Math.min(lifetimeMs, between(100, 2 * calmMs.lines));
        await pause(calm);
        lifetimeMs -= calm;
        if (faults.on && lifetimeMs > 0) await interrupt(node);
      }
      if (!faults.on) return;
      alive.delete(node);
      if (random.float() < 0.4) {
        await node.leave();
        network.forget(node.machine);
      } else die(node);
      await pause(between(0, 3_000));
    }
  }

  function die(node: ActorNode): void {
    node.crash();
    alive.delete(node);
    // The broker notices a killed process, but not a power failure.
    if (random.float() < 0.5) network.forget(node.machine);
  }

  function newCommand(user: number): Command {
    const roll = random.float();
    if (roll < 0.1) return registering(user, String(roll));
    if (roll < 0.25) return { type: 'FollowUser', followeeId: pick(users) };
    if (roll < 0.4) return { type: 'UnfollowUser', followeeId: pick(users) };
    // A post may be deleted before it exists, so the same command can be rejected at first and accepted later.
    if (roll < 0.7) return { type: 'CreatePost', postId: pick(postIds), text: pick(['', 'a', 'b', 'c']) };
    return { type: 'DeletePost', postId: pick(postIds), authorId: roll < 0.98 ? users[user]! : pick(users) };
  }

  const gatewayNodes = await Promise.all(Array.from({ length: gateways }, () => nodes.startGateway()));

  async function send(userId: UserId, command: Command, chosen: CommandId | undefined): Promise<Sent> {
    const length = () => lengths.get(userStreamOf(userId)) ?? 0;
    const commitsBefore = length();
    const gateway = pick(gatewayNodes);
    const { reply, commandId } = await gateway.commands.send(userId, command, chosen === undefined ? {} : { commandId: chosen });
    const seen = { userId, commandId, clientChose: chosen !== undefined, command, commitsBefore, commitsAfter: length(), reply };
    sent.push(seen);
    return seen;
  }

  async function runClient(name: string): Promise<void> {
    for (let n = 0; n < commandsPerClient; n++) {
      const user = Math.floor(random.float() * users.length);
      const chosen = random.float() < 0.5 ? (`${name}-${n}` as CommandId) : undefined;
      const command = n === 0 ? registering(user) : newCommand(user);
      const original = send(users[user]!, command, chosen);
      // Sometimes retry concurrently, possibly through another gateway, as after a broken connection. Sometimes retry again afterwards.
      const retry = chosen !== undefined && random.float() < 0.2 ? send(users[user]!, command, chosen) : undefined;
      const first = await original;
      await retry;
      if (random.float() < 0.15) await send(users[user]!, first.command, first.commandId);
      await world.sleep(between(0, 500));
    }
  }

  function registering(user: number, passwordHash = 'y'): Command {
    return { type: 'RegisterUser', handle: handles[user]!, name: 'x', passwordHash };
  }

  async function disruptGateways(): Promise<void> {
    while (faults.on) {
      await pause(between(100, 2 * calmMs.lines));
      if (faults.on) await interrupt(pick(gatewayNodes));
    }
  }

  async function disruptBroker(): Promise<void> {
    while (faults.on) {
      await pause(between(100, 2 * calmMs.servers));
      if (!faults.on) return;
      network.splitOff([...alive, ...gatewayNodes].filter(() => random.float() < 0.5).map(({ machine }) => machine));
      await pause(between(100, 6_000));
      network.unite();
    }
  }

  const lives = Array.from({ length: actorNodes }, runActorNode);
  const disruptions = [disruptGateways(), disruptBroker()];
  let clientsDone = false;
  void Promise.all(Array.from({ length: clients }, (_, n) => runClient(`client${n}`))).then(() => (clientsDone = true));
  assert(await world.runUntil(() => clientsDone, 3_600_000), 'a client never got a reply');

  faults.on = false;
  faultsEnded.abort();
  // Let delayed messages arrive and stopped nodes restart.
  let settled = false;
  void Promise.all([...lives, ...disruptions]).then(() => (settled = true));
  assert(await world.runUntil(() => settled, 60_000), 'without faults a node does not start');
  await world.advance(12_000);
  const allNodes = () => [...alive, ...gatewayNodes];
  assert(await world.runUntil(() => agree(allNodes(), alive), agreedWithinMs), 'without faults the membership views do not converge');

  die(pick([...alive]));
  await world.advance(replacedWithinMs);
  assert(agree(allNodes(), alive), 'a dead node was not replaced in time');

  const isDefinite = ({ reply }: Sent) => reply.outcome === 'accepted' || reply.outcome === 'rejected';
  let results: readonly Sent[] | undefined;
  void Promise.all([
    ...sent.filter((each) => !isDefinite(each)).map((each) => send(each.userId, each.command, each.commandId)),
    ...users.map((userId, user) => send(userId, registering(user), undefined)),
    ...users.map((userId) => send(userId, { type: 'FollowUser', followeeId: pick(users) }, undefined)),
  ]).then((all) => (results = all));
  assert(await world.runUntil(() => results !== undefined, repliedWithinMs), 'without faults a command never got a reply');
  assert(results?.every(isDefinite), 'without faults every command must be accepted or rejected');

  await checkSafety(truth, users, sent, network.duplicated);
  await checkRuns(truth);
  return sent;
}

/** Returns whether all nodes agree on the members, and on a live owner for every shard. */
function agree(nodes: readonly SimulatedNode[], serving: ReadonlySet<SimulatedNode>): boolean {
  const views = new Set(
    nodes.map(({ membership }) => {
      const owners = Array.from({ length: shardCount }, (_, shard) => membership.ownerOf(shard)?.id);
      return [
        ...membership
          .members()
          .map(({ id }) => id)
          .toSorted(),
        ...owners,
      ].join(' ');
    }),
  );
  const shares = [...serving].map(({ membership }) => membership.members()[0]!.shards.length);
  return views.size === 1 && shares.reduce((sum, share) => sum + share, 0) === shardCount;
}

/** Checks that the starts and ends of runs alternate and match. */
async function checkRuns(log: EventLog): Promise<void> {
  let open: string | undefined;
  for await (const batch of log.read(runsStream)) {
    for (const event of batch.flatMap(({ events }) => events)) {
      if (event.type === 'RunStarted') {
        assert.equal(open, undefined, 'a run started while another was open');
        open = event.runId;
      } else if (event.type === 'RunEnded') {
        assert.equal(event.runId, open, 'a run ended that was not open');
        open = undefined;
      }
    }
  }
}

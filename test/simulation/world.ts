import assert from 'node:assert/strict';
import type { Command } from '../../src/actors/decider.ts';
import { startActorHost } from '../../src/actors/runtime/host.ts';
import { createMemorySnapshots } from '../../src/actors/snapshots/snapshots.ts';
import { createCommandClient, type CommandClient } from '../../src/actors/command-client.ts';
import { newPostId, type PostId } from '../../src/network/model/values/post-id.ts';
import { parseAccountKey, userIdOf, userStreamOf, type CommandId, type StreamName, type UserId } from '../../src/events/ids.ts';
import { createMemoryLog } from '../../src/events/memory-log.ts';
import { silentLogger } from '../../src/platform/logger.ts';
import { createMetrics, type Metrics } from '../../src/platform/metrics.ts';
import { seededRandom } from '../../src/platform/random.ts';
import { redactedDraft } from '../support/editions.ts';
import { fixedMembership } from '../support/fixed-membership.ts';
import { withAppend, appendTo, createFaultyLog, withoutAppendAll, type Faults, type LogMutant } from './faulty-log.ts';
import { createFaultyNetwork } from './faulty-transport.ts';
import { createSimulatedClock } from './simulated-clock.ts';
import { checkSafety, type Sent } from './check-safety.ts';
import { eventTypes } from '../../src/network/events.ts';
import { decider } from '../../src/network/commands.ts';

const nodes = ['first', 'second'];
const clients = 4;
const commandsPerClient = 12;
/** The simulated time in which commands must complete after the faults end. It covers the command deadline plus delayed messages. */
const repliedWithinMs = 30_000;

/** Shared, because no test reads the metrics, and creating them for each node would dominate the run time. */
const metrics: Metrics = createMetrics();

/**
 * Simulates four clients, three users, and two nodes that both serve every user. Faults are injected at first. After they end, every
 * command without a definite outcome must get one, and the history is checked against the log.
 * Returns the client history.
 * @throws if a guarantee is violated.
 */
export async function simulate(seed: number, mutant?: LogMutant): Promise<readonly Sent[]> {
  const random = seededRandom(seed);
  const clock = createSimulatedClock();
  const faults: Faults = { on: true };
  const memory = createMemoryLog({ eventTypes, random });
  // Actors take a different code path if the log has no `appendAll`.
  const truth = seed % 4 < 2 ? memory : withoutAppendAll(memory);
  const lengths = new Map<StreamName, number>();
  const counted = withAppend(truth, async (stream, expected, commits) => {
    const heads = await appendTo(truth, stream, expected, commits);
    lengths.set(stream, (lengths.get(stream) ?? 0) + commits.length);
    return heads;
  });
  const network = createFaultyNetwork({ clock, random, faults });
  const snapshots = createMemorySnapshots(2);
  const ports = { clock, random, logger: silentLogger, space: 's', membership: fixedMembership(clock) };
  const sent: Sent[] = [];
  const handles = ['ann', 'bob', 'cid'].map((text) => parseAccountKey(text)!);
  const users = handles.map((handle) => userIdOf(handle, truth.namespace));
  const postIds: PostId[] = [];
  let commandCount = 0;
  let clientsDone = false;

  // Half of the seeds avoid eviction, because reloading an actor would hide corrupt state.
  const shortLived = seed % 2 === 0 ? { activeActorsMax: 2, passivateAfterMs: 1_500 } : {};

  const pick = <T>(items: readonly T[]): T => items[Math.floor(random.float() * items.length)]!;

  async function startNode(node: string): Promise<() => void> {
    const faulty = createFaultyLog({ inner: counted, clock, random, faults, ...(mutant && { mutant }) });
    await startActorHost({
      decider,
      eventTypes,
      ...ports,
      log: faulty.log,
      transport: network.transportOf(node),
      snapshots,
      metrics,
      limits: { ...shortLived, snapshotEveryEvents: 4, recoveriesMax: 1, mailboxSizeMax: 3 },
    });
    return () => {
      faulty.crash();
      network.cutOff(node);
    };
  }

  /** Repeatedly crashes and restarts a node until the faults end. */
  async function runNode(node: string): Promise<void> {
    for (;;) {
      const crash = await startNode(node);
      await clock.sleep(random.float() * 15_000);
      if (!faults.on) return;
      crash();
      await clock.sleep(random.float() * 2_000);
    }
  }

  /** Switches to an identical edition and erases the snapshots, which the actors must then rebuild. */
  async function runErasures(): Promise<void> {
    while (faults.on) {
      const draft = await redactedDraft(memory);
      await clock.sleep(random.float() * 10_000);
      await draft.activate();
      await snapshots.erase();
    }
  }

  function newCommand(user: number): Command {
    const userId = users[user]!;
    const roll = random.float();
    if (roll < 0.1) return { type: 'RegisterUser', handle: handles[user]!, name: 'x', passwordHash: String(roll) };
    if (roll < 0.35) return { type: 'FollowUser', followeeId: pick(users) };
    if (roll < 0.6) return { type: 'UnfollowUser', followeeId: pick(users) };
    if (roll < 0.8 || postIds.length === 0) {
      const postId = newPostId(clock, random);
      postIds.push(postId);
      return { type: 'CreatePost', postId, text: pick(['', 'a', 'b']) };
    }
    return { type: 'DeletePost', postId: pick(postIds), authorId: roll < 0.98 ? userId : pick(users) };
  }

  async function send(client: CommandClient, userId: UserId, command: Command, chosen: CommandId | undefined): Promise<Sent> {
    const length = () => lengths.get(userStreamOf(userId)) ?? 0;
    const commitsBefore = length();
    const { reply, commandId } = await client.send(userId, command, chosen === undefined ? {} : { commandId: chosen });
    const seen = { userId, commandId, clientChose: chosen !== undefined, command, commitsBefore, commitsAfter: length(), reply };
    sent.push(seen);
    return seen;
  }

  async function runClient(name: string): Promise<void> {
    const client = createCommandClient({ decider, ...ports, transport: network.transportOf(name) });
    for (const [user, handle] of handles.entries()) {
      if (random.float() < 0.5)
        await send(client, users[user]!, { type: 'RegisterUser', handle, name: 'x', passwordHash: name }, undefined);
    }
    for (let n = 0; n < commandsPerClient; n++) {
      const user = Math.floor(random.float() * users.length);
      const newId = () => (random.float() < 0.5 ? (`${name}-${commandCount++}` as CommandId) : undefined);
      // Sometimes send concurrent commands, which the actor may batch.
      const others = random.float() < 0.3 ? [1, 2, 3].map(() => send(client, users[user]!, newCommand(user), newId())) : [];
      const first = await send(client, users[user]!, newCommand(user), newId());
      await Promise.all(others);
      // Sometimes reuse the id, either for a retry or, incorrectly, for a different command.
      const roll = random.float();
      if (roll < 0.2) await send(client, users[user]!, first.command, first.commandId);
      else if (roll < 0.25) await send(client, users[user]!, newCommand(user), first.commandId);
      await clock.sleep(random.float() * 300);
    }
  }

  if (seed % 3 === 0) void runErasures();
  const lives = nodes.map(runNode);
  void Promise.all(Array.from({ length: clients }, (_, n) => runClient(`client${n}`))).then(() => (clientsDone = true));
  assert(await clock.runUntil(() => clientsDone, 3_600_000), 'a client never got a reply');

  faults.on = false;
  // Let delayed messages arrive and stopped nodes restart.
  await Promise.race([Promise.all(lives), clock.advance(20_000)]);
  const isDefinite = ({ reply }: Sent) => reply.outcome === 'accepted' || reply.outcome === 'rejected';
  const open = sent.filter((each) => !isDefinite(each));
  const client = createCommandClient({ decider, ...ports, transport: network.transportOf('last') });
  // Each node must have recovered on its own, so route all commands to one node at a time.
  for (const node of nodes) {
    network.sendOnlyTo(node);
    let results: readonly Sent[] | undefined;
    void Promise.all([
      ...open.map((each) => send(client, each.userId, each.command, each.commandId)),
      ...users.map((userId, n) =>
        send(client, userId, { type: 'RegisterUser', handle: handles[n]!, name: 'x', passwordHash: 'y' }, undefined),
      ),
      ...users.map((userId) => send(client, userId, { type: 'FollowUser', followeeId: pick(users) }, undefined)),
    ]).then((all) => (results = all));
    assert(await clock.runUntil(() => results !== undefined, repliedWithinMs), 'without faults a command never got a reply');
    assert(results?.every(isDefinite), 'without faults every command must be accepted or rejected');
  }

  await checkSafety(truth, users, sent);
  return sent;
}

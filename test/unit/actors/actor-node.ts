import { onTestFinished } from 'vitest';
import type { Command } from '../../../src/actors/decider.ts';
import type { Deadline } from '../../../src/actors/deadline.ts';
import { commandMessage, type CommandReply } from '../../../src/actors/messages.ts';
import { startActorHost, type ActorHostLimits } from '../../../src/actors/runtime/host.ts';
import { createMemorySnapshots, type SnapshotStore } from '../../../src/actors/snapshots/snapshots.ts';
import type { EventLog, RecordedCommit } from '../../../src/events/event-log.ts';
import { newCommandId, parseAccountKey, userIdOf, userStreamOf, type CommandId, type UserId } from '../../../src/events/ids.ts';
import { createMemoryLog } from '../../../src/events/memory-log.ts';
import type { Logger } from '../../../src/platform/logger.ts';
import { createMetrics } from '../../../src/platform/metrics.ts';
import { seededRandom } from '../../../src/platform/random.ts';
import { createLocalTransport } from '../../../src/transport/local-transport.ts';
import { commandSubject, shardOf } from '../../../src/transport/subjects.ts';
import type { Message } from '../../../src/transport/transport.ts';
import { createSimulatedClock } from '../../simulation/simulated-clock.ts';
import { fixedMembership } from '../../support/fixed-membership.ts';
import { deadlineIn } from '../../support/given.ts';
import { decider } from '../../../src/network/commands.ts';
import { eventTypes } from '../../../src/network/events.ts';
import type { Tracer } from '../../../src/platform/tracing/tracer.ts';

/**
 * Starts an actor node with an in-memory log, a local transport and a simulated clock. `wrapLog` can inject faults between the actors and
 * the log.
 */
export async function startNode(
  options: {
    limits?: Partial<ActorHostLimits>;
    wrapLog?: (log: EventLog) => EventLog;
    snapshots?: SnapshotStore;
    tracer?: Tracer;
    eventTypes?: typeof eventTypes;
  } = {},
) {
  const random = seededRandom(1);
  const clock = createSimulatedClock();
  const realLog = createMemoryLog({ eventTypes, random });
  const log = options.wrapLog?.(realLog) ?? realLog;
  const transport = createLocalTransport({ clock });
  const snapshots = options.snapshots ?? createMemorySnapshots();
  const metrics = createMetrics();
  const logged: { level: string; fields: object; message: string }[] = [];
  const write = (level: string) => (fields: object, message: string) => void logged.push({ level, fields, message });
  const logger: Logger = { debug: write('debug'), info: write('info'), warn: write('warn'), error: write('error'), child: () => logger };
  const limits = options.limits ?? {};
  const membership = fixedMembership(clock);
  const host = await startActorHost({
    decider,
    eventTypes: options.eventTypes ?? eventTypes,
    log,
    transport,
    snapshots,
    space: 's',
    membership,
    clock,
    random,
    logger,
    metrics,
    limits,
    tracer: options.tracer,
  });
  onTestFinished(async () => {
    await host.stop();
    await transport.close();
  });

  const ask = (userId: UserId, message: Message) =>
    transport.request(commandSubject('s', membership.nodeId, shardOf(userId)), message, { timeoutMs: 60_000 });

  async function send(
    userId: UserId,
    command: Command,
    overrides: { commandId?: string; deadline?: Deadline; traceparent?: string } = {},
  ): Promise<CommandReply> {
    const commandId = (overrides.commandId as CommandId | undefined) ?? newCommandId(random);
    const envelope = {
      userId,
      commandId,
      clientChose: overrides.commandId !== undefined,
      deadline: overrides.deadline ?? deadlineIn(clock, 10_000),
      command,
    };
    const reply = await ask(userId, { ...commandMessage([envelope], decider), traceparent: overrides.traceparent });
    if (reply.type !== 'Answer') throw new Error(`refused: ${JSON.stringify(reply.body)}`);
    return (reply.body as readonly [CommandReply])[0];
  }

  const userOf = (name: string) => userIdOf(parseAccountKey(name)!, realLog.namespace);
  return {
    realLog,
    clock,
    random,
    host,
    membership,
    metrics,
    snapshots,
    logged,
    ask,
    send,
    userOf,
    async register(name: string, overrides: { commandId?: string } = {}): Promise<UserId> {
      const reply = await send(
        userOf(name),
        { type: 'RegisterUser', handle: parseAccountKey(name)!, name, passwordHash: '$argon2id$' },
        overrides,
      );
      if (reply.outcome !== 'accepted') throw new Error(`not registered: ${JSON.stringify(reply)}`);
      return userOf(name);
    },
    async commitsOf(userId: UserId): Promise<RecordedCommit[]> {
      const commits: RecordedCommit[] = [];
      for await (const batch of realLog.read(userStreamOf(userId))) commits.push(...batch);
      return commits;
    },
  };
}

/** Blocks work until `open` is called. */
export function createGate() {
  let open = () => {};
  const opened = new Promise<void>((resolve) => {
    open = resolve;
  });
  return { opened, open };
}

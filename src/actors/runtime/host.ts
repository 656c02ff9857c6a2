import type { Clock } from '../../platform/clock.ts';
import type { EventLog } from '../../events/event-log.ts';
import { generationOf } from '../../events/codec.ts';
import type { EventTypes } from '../../events/event-types.ts';
import { userStreamOf } from '../../events/ids.ts';
import { limits } from '../../config/limits.ts';
import type { Logger } from '../../platform/logger.ts';
import type { Metrics } from '../../platform/metrics.ts';
import type { Random } from '../../platform/random.ts';
import { Semaphore } from '../../platform/semaphore.ts';
import type { Meters } from '../../meters/meter-reports.ts';
import { commandSubject } from '../../transport/subjects.ts';
import type { Transport } from '../../transport/transport.ts';
import type { Membership } from '../cluster/members.ts';
import type { SnapshotStore } from '../snapshots/snapshots.ts';
import { createLogLimiter } from '../../platform/log-limiter.ts';
import type { ActorBounds, ActorPorts } from './actor.ts';
import { recover } from './recovery.ts';
import { createInFlight } from '../../platform/in-flight.ts';
import { versionOf } from './memory.ts';
import type { ActorMemory } from './memory.ts';
import { encodeSnapshot } from './snapshot-format.ts';
import type { Decider } from '../decider.ts';
import { ActorTable } from './actor-table.ts';
import type { ActorTableBounds } from './actor-table.ts';
import { createCommandService } from './command-service.ts';

/** When to come back after OVERLOADED: a full mailbox empties in about this time. */
const overloadedRetryMs = 200;
/** How often an actor decides the same command again because other writers were faster, before it asks the sender to come back. */
const decideAttemptsMax = 5;
/** An actor that got no command for this long is put away. */
const passivateAfterMs = 120_000;
/** Busy actors that are passed over in search of one to put away. */
const passivationScanMax = 64;
/** Streams read at the same time to recover actors: more would only queue inside the log. */
const recoveriesMax = 64;
/** Events after the last snapshot from which on a new one is worth its bytes. */
const snapshotEveryEvents = 1_000;
/** How long a node that leaves works on what waits in its mailboxes: a try of a command that takes longer has no caller left. */
const leaveMs = 5_000;

export interface ActorHostBounds extends ActorBounds, ActorTableBounds {
  readonly commandsPerNodeMax: number;
  readonly leaveMs: number;
  readonly overloadedRetryMs: number;
  readonly recoveriesMax: number;
  readonly snapshotEveryEvents: number;
}

const defaultBounds: ActorHostBounds = {
  mailboxSizeMax: limits.mailboxSizeMax,
  activeActorsMax: limits.activeActorsMax,
  commandsPerNodeMax: limits.commandsPerNodeMax,
  overloadedRetryMs,
  decideAttemptsMax,
  passivateAfterMs,
  passivationScanMax,
  recoveriesMax,
  snapshotEveryEvents,
  leaveMs,
};

export interface ActorHost {
  /** Actors in memory now. */
  readonly activeActors: number;
  /** Commands answered since the start. */
  readonly commandsAnswered: number;
  /** Tells everybody that this node leaves, carries out what waits for at most `leaveMs`, puts all actors away. */
  stop(): Promise<void>;
}

export interface ActorHostPorts {
  readonly log: EventLog;
  readonly transport: Transport;
  readonly snapshots: SnapshotStore;
  /** Keeps systems apart that share one transport. */
  readonly space: string;
  /** Says which users are this node's. */
  readonly membership: Membership;
  readonly eventTypes: EventTypes;
  readonly decider: Decider;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: Metrics;
  /** Told of every command answered, for the reports of this node. */
  readonly meters?: Pick<Meters, 'count'>;
  readonly limits?: Partial<ActorHostBounds>;
}

/** Serves the commands of this node's users. Actors come into memory on demand; those that are idle, or not used for longest, are put away. */
export async function startActorHost(ports: ActorHostPorts): Promise<ActorHost> {
  const { log, transport, membership, clock, random, logger, decider, metrics, meters } = ports;
  const bounds: ActorHostBounds = { ...defaultBounds, ...ports.limits };
  const snapshots = createSnapshotKeeper({ store: ports.snapshots, everyEvents: bounds.snapshotEveryEvents, decider, logger });
  // Senders that were turned away together shall not come back together.
  const retryAfterMs = () => Math.round(bounds.overloadedRetryMs * (1 + random.float()));
  const actors = new ActorTable({ ...actorPortsOf(ports, bounds), keepSnapshot: snapshots.keep, retryAfterMs, metrics }, bounds);
  const { commandsPerNodeMax } = bounds;
  const shared = { membership, clock, logger, decider, metrics, meters };
  const service = createCommandService({ ...shared, actors, namespace: log.namespace, commandsPerNodeMax, retryAfterMs });

  const stopped = new AbortController();
  const stopResponding = await transport.respond(commandSubject(ports.space, membership.nodeId, '*'), undefined, service.handle);
  const stopWatching = membership.onChange(() => {
    // A node that is cut off for a moment gets its users back, and need not read all their streams again.
    if (!membership.isCutOff()) void actors.putAwayMoved(membership.owns, stopped.signal);
  });
  const passivation = passivate();
  membership.serve();

  async function passivate(): Promise<void> {
    while (!stopped.signal.aborted) {
      await clock.sleep(bounds.passivateAfterMs / 4, stopped.signal);
      actors.putAwayIdle();
    }
  }

  async function stop(): Promise<void> {
    membership.leave();
    const finished = new AbortController();
    const finishing = stopResponding().then(() => finished.abort());
    await Promise.race([finishing, clock.sleep(bounds.leaveMs, finished.signal)]);
    if (service.waiting > 0) logger.warn({ commands: service.waiting }, 'left without an answer to some commands: the log takes too long');
    stopped.abort();
    stopWatching();
    await passivation;
    actors.putAwayAll();
    await snapshots.settled();
  }

  let stopping: Promise<void> | undefined;
  return {
    get activeActors() {
      return actors.size;
    },
    get commandsAnswered() {
      return service.answered;
    },
    stop: () => (stopping ??= stop()),
  };
}

/** What actors need of the node, apart from its snapshots. */
function actorPortsOf(ports: ActorHostPorts, bounds: ActorHostBounds): Omit<ActorPorts, 'keepSnapshot' | 'onStopped' | 'retryAfterMs'> {
  const { log, snapshots, membership, clock, logger, metrics, decider, eventTypes: types } = ports;

  const recoveries = new Semaphore(bounds.recoveriesMax);
  const logTroubles = createLogLimiter(clock);
  return {
    log,
    decider,
    clock,
    logger,
    bounds,
    recover: (userId, known) =>
      recoveries.run(() => {
        if (known === undefined) metrics.recoveries.inc();
        return recover(userId, { log, decider, logger, snapshots, snapshotEveryEvents: bounds.snapshotEveryEvents }, known);
      }),
    // Nothing is asked of the cluster for what the first generation could read.
    canWrite: (events) =>
      events
        .map((event) => generationOf(event, types))
        .every((generation) => generation === 1 || generation <= membership.understood().events),
    observeAppend: (seconds) => metrics.appendSeconds.observe(seconds),
    onLogError: (actor, error) =>
      logTroubles((skipped) => logger.error({ stream: userStreamOf(actor.userId), err: error, skipped }, 'the log cannot serve an actor')),
  };
}

/** Writes snapshots beside the work: nobody waits for one, and one that fails is only logged. */
export function createSnapshotKeeper(ports: { store: SnapshotStore; everyEvents: number; decider: Decider; logger: Logger }) {
  const saving = createInFlight();

  function keep(memory: ActorMemory): void {
    const version = versionOf(memory.head);
    if (version - memory.snapshotVersion < ports.everyEvents) return;
    const stream = userStreamOf(memory.state.userId);
    memory.snapshotVersion = version;
    const saved = ports.store.save(stream, version, encodeSnapshot(memory, ports.decider));
    void saving.add(saved.catch((error: unknown) => ports.logger.warn({ stream, err: error }, 'a snapshot could not be saved')));
  }

  return {
    keep,
    settled: () => saving.drained(),
  };
}

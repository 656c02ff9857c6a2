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
import { oldestSupported } from '../cluster/oldest-supported.ts';
import type { SnapshotStore } from '../snapshots/snapshots.ts';
import { createLogLimiter } from '../../platform/log-limiter.ts';
import type { ActorLimits, ActorPorts } from './actor.ts';
import { recover } from './recovery.ts';
import { createSnapshotWriter } from './snapshot-writer.ts';
import type { Decider } from '../decider.ts';
import { ActorTable, type ActorTableLimits } from './actor-table.ts';
import { createCommandService } from './command-service.ts';
import type { Tracer } from '../../platform/tracing/tracer.ts';
import { publishTracedCommit } from '../../transport/traced-commits.ts';
import { ActorTracing } from './actor-tracing.ts';
import type { CachedStream } from './cached-stream.ts';

/** The retry delay suggested in an `overloaded` reply. A full mailbox drains in about this time. */
const overloadedRetryMs = 200;
/** How many times an actor attempts a command that conflicts with other writers before it replies `overloaded`. */
const decideAttemptsMax = 5;
/** An actor is evicted after being idle for this long. */
const passivateAfterMs = 120_000;
/** How many busy actors to skip when looking for one to evict. */
const passivationScanMax = 64;
/** The maximum number of concurrent actor recoveries. More would only queue inside the log. */
const recoveriesMax = 64;
/** A snapshot is saved once this many events have been appended since the previous one. */
const snapshotEveryEvents = 1_000;
/**
 * An actor that stays in memory is saved in the background once it has this many times the unsaved events that an eviction would save.
 * That bounds what its next node must read after a crash, or while the old node is still saving.
 */
const residentFactor = 4;
/** How long a stopping node keeps saving snapshots. */
const saveOnStopMs = 3_000;
/** How long a stopping node keeps draining its mailboxes. After that, the senders have timed out anyway. */
const leaveMs = 5_000;

export interface ActorHostLimits extends ActorLimits, ActorTableLimits {
  readonly commandsPerNodeMax: number;
  readonly leaveMs: number;
  readonly saveOnStopMs: number;
  readonly overloadedRetryMs: number;
  readonly recoveriesMax: number;
  readonly snapshotEveryEvents: number;
}

const defaultLimits: ActorHostLimits = {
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
  saveOnStopMs,
};

export interface ActorHost {
  /** The number of actors that are currently in memory. */
  readonly activeActors: number;
  /** The number of commands completed since startup. */
  readonly commandsCompleted: number;
  /** Announces that this node is leaving, drains the mailboxes for up to `leaveMs`, evicts all actors and saves their snapshots. */
  stop(): Promise<void>;
}

export interface ActorHostPorts {
  readonly log: EventLog;
  readonly transport: Transport;
  readonly snapshots: SnapshotStore;
  /** Separates sites that share a transport. */
  readonly space: string;
  /** Determines which users this node owns. */
  readonly membership: Membership;
  readonly eventTypes: EventTypes;
  readonly decider: Decider;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: Metrics;
  /** Undefined while tracing is off. */
  readonly tracer?: Tracer | undefined;
  /** Counts completed commands for this node's throughput reports. */
  readonly meters?: Pick<Meters, 'count'>;
  readonly limits?: Partial<ActorHostLimits>;
}

/** Executes the commands of the users that this node owns. Actors are loaded on demand, and evicted when idle or least recently used. */
export async function startActorHost(ports: ActorHostPorts): Promise<ActorHost> {
  const { log, transport, membership, clock, random, logger, decider, metrics, meters } = ports;
  const hostLimits: ActorHostLimits = { ...defaultLimits, ...ports.limits };
  const snapshots = createSnapshotWriter({ ...ports, snapshotEveryEvents: hostLimits.snapshotEveryEvents });
  // Add jitter, so that senders that failed together do not retry together.
  const retryAfterMs = () => Math.round(hostLimits.overloadedRetryMs * (1 + random.float()));
  const tracing = ports.tracer && new ActorTracing(ports.tracer, (traced) => publishTracedCommit(ports, traced));
  const actorPorts = createActorPorts(ports, hostLimits);
  const { eventsMin } = ports.snapshots;
  const onEvicted = (cached: CachedStream) => snapshots.saveIfDue(cached, eventsMin);
  const actors = new ActorTable(
    { ...actorPorts, ...tracing?.tracePorts(actorPorts), saveSnapshotIfDue: snapshots.saveIfDue, onEvicted, retryAfterMs, metrics },
    hostLimits,
  );
  const { commandsPerNodeMax } = hostLimits;
  const shared = { membership, clock, logger, decider, metrics, meters, tracing };
  const service = createCommandService({ ...shared, actors, namespace: log.namespace, commandsPerNodeMax, retryAfterMs });

  const stopped = new AbortController();
  const stopResponding = await transport.respond(commandSubject(ports.space, membership.nodeId, '*'), undefined, service.handle);
  const stopWatching = membership.onChange(() => {
    // Keep the actors during a partition. If it is brief, this node gets its shards back and need not reload their streams.
    if (!membership.isPartitioned()) void actors.evictMoved(membership.owns, stopped.signal);
  });
  const passivation = passivate();
  membership.serve();

  async function passivate(): Promise<void> {
    while (!stopped.signal.aborted) {
      await clock.sleep(hostLimits.passivateAfterMs / 4, stopped.signal);
      actors.evictIdle();
      for (const cached of actors.loadedStreams()) snapshots.saveIfDue(cached, residentFactor * eventsMin);
    }
  }

  async function stop(): Promise<void> {
    membership.leave();
    const finished = new AbortController();
    const finishing = stopResponding().then(() => finished.abort());
    await Promise.race([finishing, clock.sleep(hostLimits.leaveMs, finished.signal)]);
    if (service.waiting > 0) logger.warn({ commands: service.waiting }, 'stopping with unfinished commands: the event log is too slow');
    stopped.abort();
    stopWatching();
    await passivation;
    actors.evictAll();
    await snapshots.stop(hostLimits.saveOnStopMs);
  }

  let stopping: Promise<void> | undefined;
  return {
    get activeActors() {
      return actors.size;
    },
    get commandsCompleted() {
      return service.completed;
    },
    stop: () => (stopping ??= stop()),
  };
}

function createActorPorts(
  ports: ActorHostPorts,
  hostLimits: ActorHostLimits,
): Omit<ActorPorts, 'saveSnapshotIfDue' | 'onStopped' | 'retryAfterMs'> {
  const { log, snapshots, membership, clock, logger, metrics, decider, eventTypes: types } = ports;

  const recoveries = new Semaphore(hostLimits.recoveriesMax);
  const limitLog = createLogLimiter(clock);
  return {
    log,
    decider,
    clock,
    logger,
    limits: hostLimits,
    recover: (userId, known) =>
      recoveries.run(() => {
        if (known === undefined) metrics.recoveries.inc();
        return recover(userId, { log, decider, logger, snapshots, snapshotEveryEvents: hostLimits.snapshotEveryEvents }, known);
      }),
    // Most events need no look at the membership.
    canWrite: (events) =>
      events
        .map((event) => generationOf(event, types))
        .every((generation) => generation <= oldestSupported.events || generation <= membership.supportedVersions().events),
    observeAppend: (seconds) => metrics.appendSeconds.observe(seconds),
    onLogError: (actor, error) =>
      limitLog((skipped) =>
        logger.error({ stream: userStreamOf(actor.userId), err: error, skipped }, 'an actor cannot access the event log'),
      ),
  };
}

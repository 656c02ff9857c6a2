import type { Clock } from '../../platform/clock.ts';
import type { EventLog, NonEmpty } from '../../events/event-log.ts';
import { generationOf } from '../../events/codec.ts';
import type { EventTypes } from '../../events/event-types.ts';
import { userStreamOf } from '../../events/ids.ts';
import { limits } from '../../config/limits.ts';
import type { Logger } from '../../platform/logger.ts';
import type { Metrics } from '../../platform/metrics.ts';
import type { Random } from '../../platform/random.ts';
import { Semaphore } from '../../platform/semaphore.ts';
import type { Meters } from '../../meters/meter-reports.ts';
import { commandSubject, shardOf } from '../../transport/transport.ts';
import type { Message, Transport } from '../../transport/transport.ts';
import type { Membership } from '../cluster/members.ts';
import type { SnapshotStore } from '../snapshots/snapshots.ts';
import { createRarely } from '../../platform/rarely.ts';
import type { ActorBounds, ActorPorts } from './actor.ts';
import { recover } from './recovery.ts';
import type { Answer, CommandEnvelope, Refusal } from '../messages.ts';
import { answerMessage, readCommandMessage, refusalMessage } from '../messages.ts';
import type { UserId } from '../../events/ids.ts';
import { Actor } from './actor.ts';
import { createInFlight } from '../../platform/in-flight.ts';
import { versionOf } from './memory.ts';
import type { ActorMemory } from './memory.ts';
import { encodeSnapshot } from './snapshot-format.ts';
import type { Decider } from '../decider.ts';
import { entryOf } from '../decider.ts';

/** When to come back after OVERLOADED: a full mailbox empties in about this time. */
const overloadedRetryMs = 200;
/** How often an actor decides the same command again because other writers were faster, before it asks the sender to come back. */
const decideTriesMax = 5;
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
  decideTriesMax,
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
  const logTroubles = createRarely(clock);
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
    mayWrite: (events) =>
      events
        .map((event) => generationOf(event, types))
        .every((generation) => generation === 1 || generation <= membership.understood().events),
    observeAppend: (seconds) => metrics.appendSeconds.observe(seconds),
    onLogTrouble: (actor, error) =>
      logTroubles((skipped) => logger.error({ stream: userStreamOf(actor.userId), err: error, skipped }, 'the log cannot serve an actor')),
  };
}

export interface CommandServicePorts {
  readonly actors: ActorTable;
  readonly namespace: string;
  readonly membership: Pick<Membership, 'owns' | 'isCutOff'>;
  readonly decider: Decider;
  readonly commandsPerNodeMax: number;
  readonly retryAfterMs: () => number;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics: Metrics;
  readonly meters?: Pick<Meters, 'count'> | undefined;
}

export interface CommandService {
  /** Commands that wait or run. */
  readonly waiting: number;
  /** Commands answered since the start. */
  readonly answered: number;
  /** Answers a message with commands, or refuses it. */
  handle(message: Message, subject: string): Promise<Message>;
}

/** Takes messages with commands to the actors, and the answers back. */
export function createCommandService(ports: CommandServicePorts): CommandService {
  const { actors, membership, metrics, logger } = ports;
  const refusals = createRarely(ports.clock);
  let waiting = 0;
  let answered = 0;

  async function handle(message: Message, subject: string): Promise<Message> {
    const shard = Number(subject.slice(subject.lastIndexOf('.') + 1));
    if (!membership.owns(shard)) {
      metrics.commands.inc({ command: 'none', outcome: 'placed-elsewhere' });
      return refusalMessage('placed-elsewhere');
    }
    const envelopes = read(message);
    if (typeof envelopes === 'string') {
      metrics.commands.inc({ command: 'none', outcome: 'refused' });
      const fields = { refusal: envelopes, type: message.type, format: message.format };
      refusals((skipped) => logger.warn({ ...fields, skipped }, 'refused a command'));
      return refusalMessage(envelopes);
    }
    const answers = await carryOut(envelopes, shard);
    count(envelopes, answers);
    return answerMessage(answers, message.format);
  }

  function read(message: Message): NonEmpty<CommandEnvelope> | Refusal {
    const envelopes = readCommandMessage(message, ports.decider);
    if (typeof envelopes === 'string') return envelopes;
    const isForeign = envelopes.some(
      ({ command, userId }) => (entryOf(command, ports.decider).ownerOf?.(command, ports.namespace) ?? userId) !== userId,
    );
    return isForeign ? 'malformed' : envelopes;
  }

  async function carryOut(envelopes: NonEmpty<CommandEnvelope>, shard: number): Promise<readonly Answer[]> {
    const hasRoom = waiting + envelopes.length <= ports.commandsPerNodeMax;
    const actor = hasRoom ? actors.activate(envelopes[0].userId) : undefined;
    if (actor === undefined) return envelopes.map(() => ({ outcome: 'overloaded', retryAfterMs: ports.retryAfterMs() }));
    metrics.mailboxDepth.set((waiting += envelopes.length));
    const answers = await actor.tell(envelopes);
    metrics.mailboxDepth.set((waiting -= envelopes.length));
    // The shard has moved while the actor worked.
    if (!membership.owns(shard) && !membership.isCutOff()) actors.putAway(actor);
    return answers;
  }

  function count(envelopes: NonEmpty<CommandEnvelope>, answers: readonly Answer[]): void {
    answered += answers.length;
    ports.meters?.count('commandsAnswered', answers.length);
    // Neighbours are alike, and counting is not free.
    for (let from = 0, to = 0; from < answers.length; from = to) {
      const { type } = envelopes[from]!.command;
      const { outcome } = answers[from]!;
      while (to < answers.length && answers[to]!.outcome === outcome && envelopes[to]!.command.type === type) to++;
      metrics.commands.inc({ command: type, outcome }, to - from);
    }
  }

  return {
    get waiting() {
      return waiting;
    },
    get answered() {
      return answered;
    },
    handle,
  };
}

/** Actors that are looked at in one go when shards have moved: a fraction of a millisecond each hundred. */
const movedActorsPerSlice = 500;

export interface ActorTableBounds {
  readonly activeActorsMax: number;
  readonly passivateAfterMs: number;
  readonly passivationScanMax: number;
}

/** The actors of this node that are in memory. */
export class ActorTable {
  readonly #actorPorts: ActorPorts;
  readonly #bounds: ActorTableBounds;
  readonly #metrics: Pick<Metrics, 'activeActors'>;
  readonly #clock: Clock;
  /** In order of use, the one that was not used for longest first. */
  readonly #actors = new Map<UserId, Actor>();

  constructor(ports: Omit<ActorPorts, 'onStopped'> & { readonly metrics: Pick<Metrics, 'activeActors'> }, bounds: ActorTableBounds) {
    this.#actorPorts = { ...ports, onStopped: (actor) => this.#actors.get(actor.userId) === actor && this.#remove(actor) };
    this.#bounds = bounds;
    this.#metrics = ports.metrics;
    this.#clock = ports.clock;
  }

  get size(): number {
    return this.#actors.size;
  }

  /** The actor of a user, used last from now on; undefined when there is no room for another one. */
  activate(userId: UserId): Actor | undefined {
    let actor = this.#actors.get(userId);
    const isNew = actor === undefined;
    if (!isNew) this.#actors.delete(userId);
    else if (this.size >= this.#bounds.activeActorsMax && !this.#putAwayOldest()) return undefined;
    actor ??= new Actor(userId, this.#actorPorts);
    actor.lastUsedAt = this.#clock.monotonicMs();
    this.#actors.set(userId, actor);
    if (isNew) this.#metrics.activeActors.set(this.size);
    return actor;
  }

  /** False when it has something to do. */
  putAway(actor: Actor): boolean {
    if (this.#actors.get(actor.userId) !== actor || !actor.passivate()) return false;
    this.#remove(actor);
    return true;
  }

  putAwayIdle(): void {
    const before = this.#clock.monotonicMs() - this.#bounds.passivateAfterMs;
    for (const actor of this.#actors.values()) {
      if (actor.lastUsedAt > before) break;
      this.putAway(actor);
    }
  }

  /** Puts away the actors of shards that are not owned any more, except for those that work. */
  async putAwayMoved(owns: (shard: number) => boolean, signal: AbortSignal): Promise<void> {
    // An actor that is used in between goes to the end and needs no second look: it is looked at when its command is answered.
    let left = this.size;
    for (const actor of this.#actors.values()) {
      if (!owns(shardOf(actor.userId))) this.putAway(actor);
      if (--left <= 0) return;
      if (left % movedActorsPerSlice === 0) await this.#clock.sleep(0, signal);
    }
  }

  putAwayAll(): void {
    for (const actor of this.#actors.values()) this.putAway(actor);
  }

  #putAwayOldest(): boolean {
    let looked = 0;
    for (const actor of this.#actors.values()) {
      if (this.putAway(actor)) return true;
      if (++looked >= this.#bounds.passivationScanMax) return false;
    }
    return false;
  }

  #remove(actor: Actor): void {
    this.#actors.delete(actor.userId);
    this.#metrics.activeActors.set(this.size);
  }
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
    settled: () => saving.ended(),
  };
}

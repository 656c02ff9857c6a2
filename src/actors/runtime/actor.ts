import type { Clock } from '../../platform/clock.ts';
import { AppendOutcomeUnknown, LogCorrupt, LogUnavailable, WrongExpectedVersion, type NonEmpty } from '../../events/event-log.ts';
import type { UserEvent } from '../../events/event-types.ts';
import type { UserId } from '../../events/ids.ts';
import type { Logger } from '../../platform/logger.ts';
import { hasExpired } from '../deadline.ts';
import type { CommandReply, CommandEnvelope } from '../messages.ts';
import { ActorStream, type ActorStreamPorts } from './actor-stream.ts';
import { hashCommandId } from './recent-commands.ts';
import { Mailbox } from './mailbox.ts';
import { appendedReply, createCommit, decideCommand, findOriginalReply } from './decide.ts';
import { decideBatch, takeBatch, type DecidedBatch } from './command-batch.ts';
import { pendingCommands, type PendingCommand } from './pending-command.ts';
import type { CachedStream } from './cached-stream.ts';
import { isLogDamage } from '../../events/observe-damage.ts';

// An actor executes one user's commands in order. For each command, it makes a decision based on its cached state of the user's stream,
// appends the resulting events, and replies.
//
//   unloaded ──first command: load the stream──→ loaded ──idle, or unexpected error──→ stopped
//                                                ↑    │
//                               read newer commits    version conflict, or unknown append outcome
//                                                │    ↓
//                                                stale
//
// While a shard moves between nodes, a user can have two live actors. Two rules make this safe:
// 1. Every append states the expected version. If the other actor appended first, this actor reads the new commits and decides again.
// 2. A reply without an append (a rejection or a no-op) is sent only after the log confirms that the stream's head has not moved.
//
// If the outcome of an append is unknown, the actor reads the new commits and retries. If it finds the command there, it returns the
// original result. Otherwise the first append may still arrive late, but the command cannot be applied twice: once any other append
// succeeds, the head that the late append expects is out of date.
//
// Queued commands share one append where possible (see `command-batch.ts`). If that fails, the actor executes them one at a time.

export interface ActorPorts extends ActorStreamPorts {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly limits: ActorLimits;
  /** Returns whether every node in the cluster can read these events. This may be false during a rolling upgrade. */
  readonly canWrite: (events: NonEmpty<UserEvent>) => boolean;
  readonly retryAfterMs: () => number;
  /** Called when a command fails because the log is unavailable or corrupt. The sender is notified separately. */
  readonly onLogError: (actor: Actor, error: Error) => void;
  /** Called when the actor stops after an unexpected error. It must not be used again. */
  readonly onStopped: (actor: Actor) => void;
}

export interface ActorLimits {
  readonly mailboxSizeMax: number;
  readonly decideAttemptsMax: number;
}

const outcomeUnknown: CommandReply = { outcome: 'unknown' };
const stopping: CommandReply = { outcome: 'unavailable', reason: 'stopping' };
const deadlinePassed: CommandReply = { outcome: 'unavailable', reason: 'deadline-passed' };
const upgradeInProgress: CommandReply = { outcome: 'unavailable', reason: 'upgrade-in-progress' };
const streamDamaged: CommandReply = { outcome: 'unavailable', reason: 'log-unavailable', isDamaged: true };
const logUnavailable: CommandReply = { outcome: 'unavailable', reason: 'log-unavailable' };

export class Actor {
  readonly userId: UserId;
  /**
   * When this actor last received a command, on the monotonic clock. A wall clock that was set back would delay the eviction of this actor
   * and of all actors used after it.
   */
  lastUsedAt = 0;
  readonly #ports: ActorPorts;
  readonly #stream: ActorStream;
  readonly #mailbox = new Mailbox<PendingCommand>();
  #isBusy = false;
  #isStopped = false;
  /** The number of commands in the batch that is being executed. */
  #inFlight = 0;

  constructor(userId: UserId, ports: ActorPorts) {
    this.userId = userId;
    this.#ports = ports;
    this.#stream = new ActorStream(userId, ports);
  }

  /** Undefined until the stream has been loaded. */
  get cached(): CachedStream | undefined {
    return this.#stream.cached;
  }

  /** Queues commands and resolves with one reply for each, in the same order. Never rejects. */
  ask(envelopes: NonEmpty<CommandEnvelope>): Promise<readonly CommandReply[]> {
    return new Promise((complete) => {
      for (const pending of pendingCommands(envelopes, complete)) this.#enqueue(pending);
      if (!this.#isBusy) void this.#drainMailbox();
    });
  }

  /** Stops an idle actor and frees its state. Returns false if the actor is busy. */
  passivate(): boolean {
    if (this.#isBusy) return false;
    this.#isStopped = true;
    this.#stream.clear();
    return true;
  }

  #enqueue(pending: PendingCommand): void {
    // All but the first command of the current batch still count as queued, so batching does not raise the mailbox limit.
    const capacity = this.#ports.limits.mailboxSizeMax - Math.max(0, this.#inFlight - 1);
    if (this.#isStopped) pending.reply(stopping);
    else if (!this.#mailbox.offer(pending, capacity)) pending.reply(this.#overloaded());
  }

  async #drainMailbox(): Promise<void> {
    this.#isBusy = true;
    while (this.#mailbox.size > 0) {
      const batch = await this.#nextBatch();
      this.#inFlight = batch.length;
      try {
        const individual = batch.length > 1 ? await this.#executeBatch(batch) : batch;
        for (const pending of individual) pending.reply(await this.#execute(pending));
      } catch (error) {
        this.#stop(error, batch);
      }
      this.#inFlight = 0;
    }
    this.#isBusy = false;
  }

  async #nextBatch(): Promise<readonly PendingCommand[]> {
    if (this.#ports.log.appendAll === undefined) return [this.#mailbox.take()!];
    // Yield once, so that commands sent together with the one that woke the actor can join the batch.
    await Promise.resolve();
    return takeBatch(this.#mailbox, this.#ports.decider);
  }

  /** Executes one command. Retries a limited number of times after a version conflict or an append with an unknown outcome. */
  async #execute(pending: PendingCommand): Promise<CommandReply> {
    const { limits, clock, onLogError } = this.#ports;
    const { deadline } = pending.envelope;
    for (let attempts = 0; attempts < limits.decideAttemptsMax && !hasExpired(deadline, clock); attempts++) {
      try {
        return await this.#decideAndAppend(pending);
      } catch (error) {
        this.#stream.invalidate(error);
        if (error instanceof AppendOutcomeUnknown) pending.isOutcomeUnknown = true;
        else if (!isDefiniteFailure(error)) throw error;
        else if (!(error instanceof WrongExpectedVersion)) {
          onLogError(this, error);
          if (pending.isOutcomeUnknown) return outcomeUnknown;
          return isLogDamage(error) ? streamDamaged : logUnavailable;
        }
      }
    }
    if (pending.isOutcomeUnknown) return outcomeUnknown;
    return hasExpired(deadline, clock) ? deadlinePassed : this.#overloaded();
  }

  async #decideAndAppend({ envelope, isOutcomeUnknown }: PendingCommand): Promise<CommandReply> {
    const { clock, log, decider, canWrite } = this.#ports;
    const cached = await this.#stream.load();
    const idHash = hashCommandId(envelope.commandId, log.namespace);
    const originalReply = findOriginalReply(envelope, idHash, cached, log, decider);
    const decision = (originalReply && (await originalReply)) ?? decideCommand(envelope, cached, decider);
    if ('outcome' in decision) {
      await this.#stream.confirmHead(cached);
      return decision;
    }
    if (!canWrite(decision)) return isOutcomeUnknown ? outcomeUnknown : upgradeInProgress;
    // Check the deadline immediately before appending: a sender that has timed out may rely on the command not starting later.
    if (hasExpired(envelope.deadline, clock)) return isOutcomeUnknown ? outcomeUnknown : deadlinePassed;
    const [head] = await this.#stream.append(cached, [{ commit: createCommit(envelope, decision, clock.now(), decider), idHash }]);
    return appendedReply(head.position, envelope.command, decider, decision);
  }

  /**
   * Decides a batch on the same state and appends all its events atomically.
   * Returns the commands that must still be executed individually. After a log error, that is the whole batch.
   */
  async #executeBatch(batch: readonly PendingCommand[]): Promise<readonly PendingCommand[]> {
    let attempted: DecidedBatch['toAppend'] = [];
    try {
      const cached = await this.#stream.load();
      const { toAppend, withoutAppend, individual } = decideBatch(batch, cached, this.#ports);
      attempted = toAppend;
      const [first, ...others] = toAppend;
      if (first === undefined) await this.#stream.confirmHead(cached);
      else {
        // A successful append confirms the head, so it also satisfies rule 2 for the commands that append nothing.
        const heads = await this.#stream.append(cached, [first, ...others]);
        for (const [index, { pending, commit }] of toAppend.entries())
          pending.reply(appendedReply(heads[index]!.position, pending.envelope.command, this.#ports.decider, commit.events));
      }
      for (const { pending, reply } of withoutAppend) pending.reply(reply);
      return individual;
    } catch (error) {
      this.#stream.invalidate(error);
      if (error instanceof AppendOutcomeUnknown) for (const { pending } of attempted) pending.isOutcomeUnknown = true;
      else if (!isDefiniteFailure(error)) throw error;
      return batch;
    }
  }

  /** Stops after an unexpected error. The batch may or may not be in the log, so the cached state can no longer be trusted. */
  #stop(error: unknown, batch: readonly PendingCommand[]): void {
    this.#ports.logger.error({ stream: this.#stream.name, err: error }, 'actor stopped after an unexpected error');
    this.#isStopped = true;
    this.#stream.discard();
    this.#ports.onStopped(this);
    // This has no effect on commands that already have a reply.
    for (const pending of batch) pending.reply(outcomeUnknown);
    for (let next = this.#mailbox.take(); next !== undefined; next = this.#mailbox.take()) next.reply(stopping);
  }

  #overloaded(): CommandReply {
    return { outcome: 'overloaded', retryAfterMs: this.#ports.retryAfterMs() };
  }
}

/** Returns whether this is a log error that guarantees that nothing was appended. */
function isDefiniteFailure(error: unknown): error is WrongExpectedVersion | LogUnavailable | LogCorrupt {
  return error instanceof WrongExpectedVersion || error instanceof LogUnavailable || error instanceof LogCorrupt;
}

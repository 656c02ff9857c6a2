import type { Clock } from '../../platform/clock.ts';
import { AppendOutcomeUnknown, LogCorrupt, LogUnavailable, WrongExpectedVersion } from '../../events/event-log.ts';
import type { NonEmpty } from '../../events/event-log.ts';
import type { UserEvent } from '../../events/event-types.ts';
import type { UserId } from '../../events/ids.ts';
import type { Logger } from '../../platform/logger.ts';
import { isOver } from '../deadline.ts';
import type { Answer, CommandEnvelope } from '../messages.ts';
import { ActorStream } from './actor-stream.ts';
import { hashOfCommandId } from './remembered-commands.ts';
import type { ActorStreamPorts } from './actor-stream.ts';
import { Mailbox } from './mailbox.ts';
import { acceptedAt, commitOf, decideCommand, findRepeated } from './decide.ts';
import { decideBatch, takeBatch } from './command-batch.ts';
import { pendingCommands } from './pending-command.ts';
import type { DecidedBatch } from './command-batch.ts';
import type { PendingCommand } from './pending-command.ts';

// AN ACTOR carries out the commands of one user, one after the other. It decides each on what it remembers of the user's stream, appends the events,
// and answers.
//
//   empty ──first command: read the stream──→ remembers ──unused, or a bug──→ stopped
//                                               ↑     │
//                               read what follows     the log refuses, or does not answer
//                                               │     ↓
//                                              in doubt
//
// While shards move, two actors of one user may live at the same time, on two nodes. Two rules keep that harmless:
// 1. An append names the version that the stream must have. It fails if another actor was faster: then read what that one wrote, and decide again.
// 2. An answer that appends nothing (a rejection, or no change) leaves only after the log has said that the stream still ends there.
//
// If nobody knows whether an append got in, the actor reads how the stream goes on. It finds the command there, or the append can no longer get in,
// since it expects an end of the stream that is gone.
//
// Commands that wait together share one append where they can (`decide.ts`). If anything goes wrong, each is carried out alone.

export interface ActorPorts extends ActorStreamPorts {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly bounds: ActorBounds;
  /** Can every node read these events? */
  readonly mayWrite: (events: NonEmpty<UserEvent>) => boolean;
  readonly retryAfterMs: () => number;
  /** The log could not serve a command; the sender was told. */
  readonly onLogTrouble: (actor: Actor, error: Error) => void;
  /** The actor met a bug: it must not be used any more. */
  readonly onStopped: (actor: Actor) => void;
}

export interface ActorBounds {
  readonly mailboxSizeMax: number;
  readonly decideTriesMax: number;
}

const unknown: Answer = { outcome: 'unknown' };
const stopping: Answer = { outcome: 'unavailable', reason: 'stopping' };
const deadlinePassed: Answer = { outcome: 'unavailable', reason: 'deadline-passed' };
const upgradeInProgress: Answer = { outcome: 'unavailable', reason: 'upgrade-in-progress' };
const logUnavailable: Answer = { outcome: 'unavailable', reason: 'log-unavailable' };

export class Actor {
  readonly userId: UserId;
  /** On the monotonic clock: the clock on the wall may be set back, and would keep this actor, and all behind it, for as long. */
  lastUsedAt = 0;
  readonly #ports: ActorPorts;
  readonly #stream: ActorStream;
  readonly #mailbox = new Mailbox<PendingCommand>();
  #isWorking = false;
  #isStopped = false;
  /** Commands of the batch that it works on. */
  #atWork = 0;

  constructor(userId: UserId, ports: ActorPorts) {
    this.userId = userId;
    this.#ports = ports;
    this.#stream = new ActorStream(userId, ports);
  }

  /** Resolves with an answer to each command, in their order; never throws. */
  tell(envelopes: NonEmpty<CommandEnvelope>): Promise<readonly Answer[]> {
    return new Promise((complete) => {
      for (const pending of pendingCommands(envelopes, complete)) this.#offer(pending);
      if (!this.#isWorking) void this.#work();
    });
  }

  /** Puts the actor away if it has nothing to do; false when it has. */
  passivate(): boolean {
    if (this.#isWorking) return false;
    this.#isStopped = true;
    this.#stream.forget();
    return true;
  }

  #offer(pending: PendingCommand): void {
    // Those behind the first one of a batch wait as much as if they went alone.
    const room = this.#ports.bounds.mailboxSizeMax - Math.max(0, this.#atWork - 1);
    if (this.#isStopped) pending.answer(stopping);
    else if (!this.#mailbox.offer(pending, room)) pending.answer(this.#overloaded());
  }

  async #work(): Promise<void> {
    this.#isWorking = true;
    while (this.#mailbox.size > 0) {
      const batch = await this.#nextBatch();
      this.#atWork = batch.length;
      try {
        const alone = batch.length > 1 ? await this.#carryOutTogether(batch) : batch;
        for (const pending of alone) pending.answer(await this.#carryOut(pending));
      } catch (error) {
        this.#stop(error, batch);
      }
      this.#atWork = 0;
    }
    this.#isWorking = false;
  }

  async #nextBatch(): Promise<readonly PendingCommand[]> {
    if (this.#ports.log.appendAll === undefined) return [this.#mailbox.take()!];
    // What was sent together arrives together, right behind the command that woke the actor.
    await Promise.resolve();
    return takeBatch(this.#mailbox, this.#ports.decider);
  }

  /** Carries out one command. It is decided again while other writers are faster, but not for ever. */
  async #carryOut(pending: PendingCommand): Promise<Answer> {
    const { bounds, clock, onLogTrouble } = this.#ports;
    const { deadline } = pending.envelope;
    for (let tries = 0; tries < bounds.decideTriesMax && !isOver(deadline, clock); tries++) {
      try {
        return await this.#decideAndAppend(pending);
      } catch (error) {
        this.#stream.doubt(error);
        if (error instanceof AppendOutcomeUnknown) pending.isUnsure = true;
        else if (!isLogTrouble(error)) throw error;
        else if (!(error instanceof WrongExpectedVersion)) {
          onLogTrouble(this, error);
          return pending.isUnsure ? unknown : logUnavailable;
        }
      }
    }
    if (pending.isUnsure) return unknown;
    return isOver(deadline, clock) ? deadlinePassed : this.#overloaded();
  }

  async #decideAndAppend({ envelope, isUnsure }: PendingCommand): Promise<Answer> {
    const { clock, log, decider, mayWrite } = this.#ports;
    const memory = await this.#stream.memory();
    const idHash = hashOfCommandId(envelope.commandId, log.namespace);
    const repeated = findRepeated(envelope, idHash, memory, log, decider);
    const decided = (repeated && (await repeated)) ?? decideCommand(envelope, memory, decider);
    if ('outcome' in decided) {
      await this.#stream.checkHead(memory);
      return decided;
    }
    if (!mayWrite(decided)) return isUnsure ? unknown : upgradeInProgress;
    // Asked right before the append: a sender that has given up may act on it.
    if (isOver(envelope.deadline, clock)) return isUnsure ? unknown : deadlinePassed;
    const [head] = await this.#stream.append(memory, [{ commit: commitOf(envelope, decided, clock.now(), decider), idHash }]);
    return acceptedAt(head.position, envelope.command, decider);
  }

  /** Decides all on one state, and appends the events of all at once. Returns those to be carried out alone: all, if anything went wrong. */
  async #carryOutTogether(batch: readonly PendingCommand[]): Promise<readonly PendingCommand[]> {
    let tried: DecidedBatch['toAppend'] = [];
    try {
      const memory = await this.#stream.memory();
      const { toAppend, answered, alone } = decideBatch(batch, memory, this.#ports);
      tried = toAppend;
      const [first, ...others] = toAppend;
      if (first === undefined) await this.#stream.checkHead(memory);
      else {
        // An append that gets in proves where the stream ended, also for those that append nothing.
        const heads = await this.#stream.append(memory, [first, ...others]);
        for (const [index, { pending }] of toAppend.entries())
          pending.answer(acceptedAt(heads[index]!.position, pending.envelope.command, this.#ports.decider));
      }
      for (const { pending, answer } of answered) pending.answer(answer);
      return alone;
    } catch (error) {
      this.#stream.doubt(error);
      if (error instanceof AppendOutcomeUnknown) for (const { pending } of tried) pending.isUnsure = true;
      else if (!isLogTrouble(error)) throw error;
      return batch;
    }
  }

  /** A bug: what was decided so far stands in the log or not, and nothing may build on this memory. */
  #stop(error: unknown, batch: readonly PendingCommand[]): void {
    this.#ports.logger.error({ stream: this.#stream.name, err: error }, 'an actor met a bug and stopped');
    this.#isStopped = true;
    this.#stream.forget();
    this.#ports.onStopped(this);
    // Those that were answered already do not hear this.
    for (const pending of batch) pending.answer(unknown);
    for (let next = this.#mailbox.take(); next !== undefined; next = this.#mailbox.take()) next.answer(stopping);
  }

  #overloaded(): Answer {
    return { outcome: 'overloaded', retryAfterMs: this.#ports.retryAfterMs() };
  }
}

/** The log said why not, and nothing was appended. */
function isLogTrouble(error: unknown): error is WrongExpectedVersion | LogUnavailable | LogCorrupt {
  return error instanceof WrongExpectedVersion || error instanceof LogUnavailable || error instanceof LogCorrupt;
}

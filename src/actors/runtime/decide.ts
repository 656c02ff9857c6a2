import assert from 'node:assert/strict';
import type { EventLog, NewCommit, NonEmpty } from '../../events/event-log.ts';
import type { DomainEvent, UserEvent } from '../../events/event-types.ts';
import type { Position } from '../../events/position.ts';
import type { Answer, CommandEnvelope } from '../messages.ts';
import type { Command, Decider } from '../decider.ts';
import { entryOf, fingerprintOf } from '../decider.ts';
import type { ActorMemory, CommandCommit } from './memory.ts';
import { LogUnavailable } from '../../events/event-log.ts';
import { userStreamOf } from '../../events/ids.ts';
import { lastPositionOf } from '../../events/position.ts';
import type { Clock } from '../../platform/clock.ts';
import { isOver } from '../messages.ts';
import { hashOfCommandId } from './memory.ts';

/** The events that are to be appended for a command, or its answer where there are none. */
export function decideCommand(
  { command, clientChose }: CommandEnvelope,
  memory: ActorMemory,
  decider: Decider,
): Answer | NonEmpty<UserEvent> {
  const decision = decider.decide(command, memory.state);
  if (!decision.accepted) return { outcome: 'rejected', rejection: decision.rejection };
  const [first, ...others] = decision.events;
  if (first !== undefined) return [first, ...others];
  if (clientChose) return [{ type: 'CommandNoted' }];
  assert(memory.head !== 'no-stream', 'a user without a stream accepts nothing but an event');
  return acceptedAt(memory.head.position, command, decider, []);
}

/**
 * `time`: what the clock of this node says, in milliseconds since the epoch, even if the last event of the stream is later. Its clock may have run ahead:
 * once that is corrected, new events shall have the right time at once.
 */
export function commitOf({ command, commandId }: CommandEnvelope, events: NonEmpty<UserEvent>, time: number, decider: Decider): NewCommit {
  return { events, time, metadata: { commandId, fingerprint: fingerprintOf(command, decider) } };
}

/** `before`: for a command that appended nothing, what it had recorded earlier. */
export function acceptedAt(position: Position, command: Command, decider: Decider, before?: readonly DomainEvent[]): Answer {
  return { outcome: 'accepted', position, repeated: before !== undefined, ...entryOf(command, decider).made?.(command, before ?? []) };
}

/**
 * The answer to a command that was carried out before, or undefined for a new one. The actor's memory only says where to look: the log says
 * whether it was this command, what it wanted and what became of it. @throws {LogUnavailable} when the log cannot say.
 */
export function findRepeated(
  envelope: CommandEnvelope,
  idHash: number,
  memory: ActorMemory,
  log: EventLog,
  decider: Decider,
): Promise<Answer | undefined> | undefined {
  const commits = memory.remembered.commitsOf(idHash);
  // Nearly every command is new, and then there is nothing to wait for.
  return commits.length === 0 ? undefined : readAnswer(envelope, commits, log, decider);
}

async function readAnswer(
  envelope: CommandEnvelope,
  commits: readonly number[],
  log: EventLog,
  decider: Decider,
): Promise<Answer | undefined> {
  const stream = userStreamOf(envelope.userId);
  for (const number of commits) {
    const commit = await log.commitAt({ logId: log.id, commit: number, index: 0 });
    // This actor has read or appended it. A server without it is behind, and to take the command for a new one would carry it out twice.
    if (commit === undefined) throw new LogUnavailable(`${stream}: the log does not find commit ${number}`);
    if (commit.metadata?.commandId !== envelope.commandId || commit.stream !== stream) continue;
    if (commit.metadata.fingerprint !== fingerprintOf(envelope.command, decider))
      return { outcome: 'rejected', rejection: 'command-id-reused' };
    return acceptedAt(lastPositionOf(log.id, commit), envelope.command, decider, commit.events);
  }
  return undefined;
}

// Commands that wait for one actor can share an append when they are about different things and have different ids: none of them changes what is
// decided on another. Decided again, alone, on that state, here or on another node, each comes to the same. So everything that holds for a command
// that is appended alone holds for each of them (see `messages.ts`).

/** What the commands of a batch come to, all decided on one state. */
export interface DecidedBatch {
  readonly toAppend: readonly (CommandCommit & { readonly pending: PendingCommand })[];
  /** Nothing to append. The answer is true as long as the stream ends where it was decided. */
  readonly answered: readonly { readonly pending: PendingCommand; readonly answer: Answer }[];
  /** Perhaps repeated, too late, or not to be written now: each is looked at by itself. */
  readonly alone: readonly PendingCommand[];
}

/** Takes the first command, and those right behind it that can share its append. Empty when nothing waits. */
export function takeBatch(mailbox: Mailbox<PendingCommand>, decider: Decider): readonly PendingCommand[] {
  const batch: PendingCommand[] = [];
  if (mailbox.size > 1) {
    const taken = new Set<string>();
    for (let next = mailbox.next; next !== undefined; next = mailbox.next) {
      const { command, commandId } = next.envelope;
      const conflictKey = entryOf(command, decider).conflictKey(command);
      if (conflictKey === undefined || taken.has(conflictKey) || taken.has(commandId)) break;
      taken.add(conflictKey).add(commandId);
      batch.push(next);
      mailbox.take();
    }
  }
  const first = batch.length === 0 ? mailbox.take() : undefined;
  return first === undefined ? batch : [first];
}

export function decideBatch(
  batch: readonly PendingCommand[],
  memory: ActorMemory,
  ports: {
    readonly log: EventLog;
    readonly decider: Decider;
    readonly clock: Clock;
    readonly mayWrite: (events: NonEmpty<UserEvent>) => boolean;
  },
): DecidedBatch {
  const { log, decider, clock, mayWrite } = ports;
  const toAppend: (CommandCommit & { pending: PendingCommand })[] = [];
  const answered: { pending: PendingCommand; answer: Answer }[] = [];
  const alone: PendingCommand[] = [];
  const now = clock.now();
  for (const pending of batch) {
    const { envelope } = pending;
    const idHash = hashOfCommandId(envelope.commandId, log.namespace);
    const isNew = memory.remembered.commitsOf(idHash).length === 0 && !isOver(envelope.deadline, clock);
    const decided = isNew ? decideCommand(envelope, memory, decider) : undefined;
    if (decided === undefined) alone.push(pending);
    else if ('outcome' in decided) answered.push({ pending, answer: decided });
    else if (mayWrite(decided)) toAppend.push({ pending, idHash, commit: commitOf(envelope, decided, now, decider) });
    else alone.push(pending);
  }
  return { toAppend, answered, alone };
}

/** A command whose sender waits for the answer. */
export class PendingCommand {
  readonly envelope: CommandEnvelope;
  /** An append was tried, and nobody knows whether it got in. */
  isUnsure = false;
  readonly #answers: Answers;
  readonly #index: number;

  constructor(envelope: CommandEnvelope, answers: Answers, index: number) {
    this.envelope = envelope;
    this.#answers = answers;
    this.#index = index;
  }

  /** Only the first answer counts. */
  answer(answer: Answer): void {
    this.#answers.set(this.#index, answer);
  }
}

/** The answers to commands of one message. */
class Answers {
  readonly #answers: (Answer | undefined)[];
  readonly #complete: (answers: readonly Answer[]) => void;
  #missing: number;

  constructor(count: number, complete: (answers: readonly Answer[]) => void) {
    this.#answers = Array.from({ length: count });
    this.#complete = complete;
    this.#missing = count;
  }

  set(index: number, answer: Answer): void {
    if (this.#answers[index] !== undefined) return;
    this.#answers[index] = answer;
    if (--this.#missing === 0) this.#complete(this.#answers as readonly Answer[]);
  }
}

/** The commands of one message. `complete` gets all their answers together, in the same order. */
export function pendingCommands(envelopes: NonEmpty<CommandEnvelope>, complete: (answers: readonly Answer[]) => void): PendingCommand[] {
  const answers = new Answers(envelopes.length, complete);
  return envelopes.map((envelope, index) => new PendingCommand(envelope, answers, index));
}

/** What waits for one actor, first in first out and bounded. Empty, it holds nothing: most mailboxes are empty most of the time. */
export class Mailbox<T extends object> {
  #waiting: T[] | undefined;
  #next = 0;

  /** The one that is taken next. */
  get next(): T | undefined {
    return this.#waiting?.[this.#next];
  }

  get size(): number {
    return this.#waiting === undefined ? 0 : this.#waiting.length - this.#next;
  }

  /** False when there is no room. */
  offer(item: T, sizeMax: number): boolean {
    if (this.size >= sizeMax) return false;
    (this.#waiting ??= []).push(item);
    return true;
  }

  take(): T | undefined {
    const item = this.#waiting?.[this.#next++];
    // Taken items are let go together: at the end, or when they are more than those that still wait.
    if (this.size === 0) {
      this.#waiting = undefined;
      this.#next = 0;
    } else if (this.#next > 32 && this.#next > this.size) {
      this.#waiting = this.#waiting!.slice(this.#next);
      this.#next = 0;
    }
    return item;
  }
}

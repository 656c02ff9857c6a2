import type { NonEmpty } from '../../events/event-log.ts';
import type { CommandReply, CommandEnvelope } from '../messages.ts';

/** A command whose sender is waiting for the reply. */
export class PendingCommand {
  readonly envelope: CommandEnvelope;
  /** Set once an append for this command has ended with an unknown outcome. */
  isOutcomeUnknown = false;
  readonly #replies: ReplyCollector;
  readonly #index: number;

  constructor(envelope: CommandEnvelope, replies: ReplyCollector, index: number) {
    this.envelope = envelope;
    this.#replies = replies;
    this.#index = index;
  }

  /** Only the first call has an effect. */
  reply(reply: CommandReply): void {
    this.#replies.set(this.#index, reply);
  }
}

/** Collects the replies to the commands of one message. */
class ReplyCollector {
  readonly #replies: (CommandReply | undefined)[];
  readonly #complete: (replies: readonly CommandReply[]) => void;
  #missing: number;

  constructor(count: number, complete: (replies: readonly CommandReply[]) => void) {
    this.#replies = Array.from({ length: count });
    this.#complete = complete;
    this.#missing = count;
  }

  set(index: number, reply: CommandReply): void {
    if (this.#replies[index] !== undefined) return;
    this.#replies[index] = reply;
    if (--this.#missing === 0) this.#complete(this.#replies as readonly CommandReply[]);
  }
}

/** Wraps the commands of one message. `complete` is called once, with all their replies in order. */
export function pendingCommands(
  envelopes: NonEmpty<CommandEnvelope>,
  complete: (replies: readonly CommandReply[]) => void,
): PendingCommand[] {
  const replies = new ReplyCollector(envelopes.length, complete);
  return envelopes.map((envelope, index) => new PendingCommand(envelope, replies, index));
}

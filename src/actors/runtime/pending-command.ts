import type { NonEmpty } from '../../events/event-log.ts';
import type { Answer, CommandEnvelope } from '../messages.ts';

/** A command whose sender waits for the answer. */
export class PendingCommand {
  readonly envelope: CommandEnvelope;
  /** An append was tried, and nobody knows whether it got in. */
  isOutcomeUnknown = false;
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

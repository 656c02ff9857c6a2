import type { EventLog, NonEmpty } from '../../events/event-log.ts';
import type { UserEvent } from '../../events/event-types.ts';
import type { Answer } from '../messages.ts';
import type { Decider } from '../decider.ts';
import { entryOf } from '../decider.ts';
import type { ActorMemory } from './memory.ts';
import type { CommandCommit } from './actor-stream.ts';
import type { Clock } from '../../platform/clock.ts';
import { isOver } from '../deadline.ts';
import { hashOfCommandId } from './remembered-commands.ts';
import type { Mailbox } from './mailbox.ts';
import type { PendingCommand } from './pending-command.ts';
import { decideCommand, commitOf } from './decide.ts';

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
    readonly canWrite: (events: NonEmpty<UserEvent>) => boolean;
  },
): DecidedBatch {
  const { log, decider, clock, canWrite } = ports;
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
    else if (canWrite(decided)) toAppend.push({ pending, idHash, commit: commitOf(envelope, decided, now, decider) });
    else alone.push(pending);
  }
  return { toAppend, answered, alone };
}

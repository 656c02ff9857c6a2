import type { EventLog, NonEmpty } from '../../events/event-log.ts';
import type { UserEvent } from '../../events/event-types.ts';
import type { CommandReply } from '../messages.ts';
import { definitionOf, type Decider } from '../decider.ts';
import type { CachedStream } from './cached-stream.ts';
import type { CommandCommit } from './actor-stream.ts';
import type { Clock } from '../../platform/clock.ts';
import { hasExpired } from '../deadline.ts';
import { hashCommandId } from './recent-commands.ts';
import type { Mailbox } from './mailbox.ts';
import type { PendingCommand } from './pending-command.ts';
import { decideCommand, createCommit } from './decide.ts';

// Queued commands can share one append if they have different conflict keys and different ids. None of them can then affect another's
// decision, so each gets the same decision as it would get alone on that state, on any node. The guarantees for a single command (see
// `deadline.ts`) therefore hold for each command in a batch.

/** The decisions for a batch of commands, all based on the same state. */
export interface DecidedBatch {
  readonly toAppend: readonly (CommandCommit & { readonly pending: PendingCommand })[];
  /** Commands that append nothing. Their replies are valid only if the stream's head has not moved. */
  readonly withoutAppend: readonly { readonly pending: PendingCommand; readonly reply: CommandReply }[];
  /** Commands that must be executed individually, because they may be retries, have expired, or have events that cannot be written yet. */
  readonly individual: readonly PendingCommand[];
}

/** Takes the first command plus the consecutive commands that can share its append. Returns an empty array if the mailbox is empty. */
export function takeBatch(mailbox: Mailbox<PendingCommand>, decider: Decider): readonly PendingCommand[] {
  const batch: PendingCommand[] = [];
  if (mailbox.size > 1) {
    const taken = new Set<string>();
    for (let next = mailbox.next; next !== undefined; next = mailbox.next) {
      const { command, commandId } = next.envelope;
      const conflictKey = definitionOf(command, decider).conflictKey(command);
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
  cached: CachedStream,
  ports: {
    readonly log: EventLog;
    readonly decider: Decider;
    readonly clock: Clock;
    readonly canWrite: (events: NonEmpty<UserEvent>) => boolean;
  },
): DecidedBatch {
  const { log, decider, clock, canWrite } = ports;
  const toAppend: (CommandCommit & { pending: PendingCommand })[] = [];
  const withoutAppend: { pending: PendingCommand; reply: CommandReply }[] = [];
  const individual: PendingCommand[] = [];
  const now = clock.now();
  for (const pending of batch) {
    const { envelope } = pending;
    const idHash = hashCommandId(envelope.commandId, log.namespace);
    const isNew = cached.recentCommands.findCommits(idHash).length === 0 && !hasExpired(envelope.deadline, clock);
    const decision = isNew ? decideCommand(envelope, cached, decider) : undefined;
    if (decision === undefined) individual.push(pending);
    else if ('outcome' in decision) withoutAppend.push({ pending, reply: decision });
    else if (canWrite(decision)) toAppend.push({ pending, idHash, commit: createCommit(envelope, decision, now, decider) });
    else individual.push(pending);
  }
  return { toAppend, withoutAppend, individual };
}

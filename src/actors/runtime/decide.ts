import assert from 'node:assert/strict';
import type { EventLog, NewCommit, NonEmpty } from '../../events/event-log.ts';
import type { DomainEvent, UserEvent } from '../../events/event-types.ts';
import type { Position } from '../../events/position.ts';
import type { Answer, CommandEnvelope } from '../messages.ts';
import type { Command, Decider } from '../decider.ts';
import { entryOf, fingerprintOf } from '../decider.ts';
import type { ActorMemory } from './memory.ts';
import { LogUnavailable } from '../../events/event-log.ts';
import { userStreamOf } from '../../events/ids.ts';
import { lastPositionOf } from '../../events/position.ts';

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
  return {
    outcome: 'accepted',
    position,
    repeated: before !== undefined,
    ...entryOf(command, decider).replyFields?.(command, before ?? []),
  };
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

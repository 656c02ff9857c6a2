import assert from 'node:assert/strict';
import type { DomainEvent, UserEvent } from '../../events/event-types.ts';
import type { CommandReply, CommandEnvelope } from '../messages.ts';
import { definitionOf, fingerprintOf, type Command, type Decider } from '../decider.ts';
import type { CachedStream } from './cached-stream.ts';
import { LogUnavailable, type EventLog, type NewCommit, type NonEmpty } from '../../events/event-log.ts';
import { userStreamOf } from '../../events/ids.ts';
import { lastPositionOf, type Position } from '../../events/position.ts';

/** Returns the events to append for a command, or its reply if there is nothing to append. */
export function decideCommand(
  { command, clientChose }: CommandEnvelope,
  cached: CachedStream,
  decider: Decider,
): CommandReply | NonEmpty<UserEvent> {
  const decision = decider.decide(command, cached.state);
  if (!decision.accepted) return { outcome: 'rejected', rejection: decision.rejection };
  const [first, ...others] = decision.events;
  if (first !== undefined) return [first, ...others];
  if (clientChose) return [{ type: 'CommandNoted' }];
  assert(cached.head !== 'no-stream', 'a command that is accepted for a user without a stream must produce an event');
  return acceptedReply(cached.head.position, command, decider, []);
}

/**
 * `time` is this node's current time, even if the stream's last event is later. That event may have come from a fast clock, and new events
 * should have the right time as soon as the clock is corrected.
 */
export function createCommit(
  { command, commandId }: CommandEnvelope,
  events: NonEmpty<UserEvent>,
  time: number,
  decider: Decider,
): NewCommit {
  return { events, time, metadata: { commandId, fingerprint: fingerprintOf(command, decider) } };
}

/** Builds the reply for a command whose `events` have just been appended. */
export function appendedReply(position: Position, command: Command, decider: Decider, events: NewCommit['events']): CommandReply {
  const reply = acceptedReply(position, command, decider, []);
  return events[0].type === 'CommandNoted' ? { ...reply, noted: true } : { ...reply, repeated: false };
}

/** Builds the reply for a command that appended nothing. `originalEvents` are those of its first execution, if this is a retry. */
export function acceptedReply(
  position: Position,
  command: Command,
  decider: Decider,
  originalEvents: readonly DomainEvent[],
): Extract<CommandReply, { outcome: 'accepted' }> {
  return {
    outcome: 'accepted',
    position,
    repeated: true,
    ...definitionOf(command, decider).replyFields?.(command, originalEvents),
  };
}

/**
 * Returns the reply for a command id that was already used, or undefined for a new command. The actor remembers only a hash and a commit
 * number, so the id, fingerprint and result are read from the log.
 * @throws {LogUnavailable} if the commit cannot be read.
 */
export function findOriginalReply(
  envelope: CommandEnvelope,
  idHash: number,
  cached: CachedStream,
  log: EventLog,
  decider: Decider,
): Promise<CommandReply | undefined> | undefined {
  const commits = cached.recentCommands.findCommits(idHash);
  // Nearly every command is new, so avoid creating a promise in that case.
  return commits.length === 0 ? undefined : readOriginalReply(envelope, commits, log, decider);
}

async function readOriginalReply(
  envelope: CommandEnvelope,
  commits: readonly number[],
  log: EventLog,
  decider: Decider,
): Promise<CommandReply | undefined> {
  const stream = userStreamOf(envelope.userId);
  for (const number of commits) {
    const commit = await log.commitAt({ logId: log.id, commit: number, index: 0 });
    // This actor has seen the commit, so a server that lacks it is stale. Treating the command as new would execute it twice.
    if (commit === undefined) throw new LogUnavailable(`${stream}: commit ${number} was not found in the log`);
    if (commit.metadata?.commandId !== envelope.commandId || commit.stream !== stream) continue;
    if (commit.metadata.fingerprint !== fingerprintOf(envelope.command, decider))
      return { outcome: 'rejected', rejection: 'command-id-reused' };
    return acceptedReply(lastPositionOf(log.id, commit), envelope.command, decider, commit.events);
  }
  return undefined;
}

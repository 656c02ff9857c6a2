import { LogCorrupt } from '../../events/event-log.ts';
import { headAfter } from '../../events/stream-chain.ts';
import type { ExpectedVersion, NewCommit, RecordedCommit, StreamHead } from '../../events/event-log.ts';
import type { DomainEvent, UserEvent } from '../../events/event-types.ts';
import type { LogId, UserId } from '../../events/ids.ts';
import type { ActorState, Decider } from '../decider.ts';
import { RememberedCommands, hashOfCommandId } from './remembered-commands.ts';

/** What an actor knows of its stream, up to and with `head`. It depends on the stream alone. */
export interface ActorMemory {
  state: ActorState;
  readonly remembered: RememberedCommands;
  head: ExpectedVersion;
  /** Of the last commit, in milliseconds since the epoch: so a snapshot can be told from one of another log. */
  time: number;
  /** Up to where the last snapshot went; -1 without one. */
  snapshotVersion: number;
}

export interface LogIdentity {
  readonly id: LogId;
  readonly namespace: string;
}

export function emptyMemory(userId: UserId, decider: Decider): ActorMemory {
  return { state: decider.initial(userId), remembered: new RememberedCommands(), head: 'no-stream', time: 0, snapshotVersion: -1 };
}

export function versionOf(head: ExpectedVersion): number {
  return head === 'no-stream' ? -1 : head.version;
}

/** Applies a commit that was just appended. `head` is what the log answered, `idHash` the hash of the command's id, if a command caused it. */
export function apply(memory: ActorMemory, commit: NewCommit, head: StreamHead, idHash: number | undefined, decider: Decider): void {
  for (const event of commit.events) memory.state = decider.evolve(memory.state, ofUser(event));
  if (idHash !== undefined) memory.remembered.remember(idHash, head.position.commit, commit.time);
  memory.head = head;
  memory.time = commit.time;
}

/** Applies the next commit that was read from the stream. @throws {LogCorrupt} when it is not the next one. */
export function applyRecorded(memory: ActorMemory, commit: RecordedCommit, log: LogIdentity, decider: Decider): void {
  const predecessor = memory.head === 'no-stream' ? null : memory.head.position.commit;
  if (commit.predecessor !== predecessor || commit.firstVersion !== versionOf(memory.head) + 1) {
    throw new LogCorrupt(`${commit.stream}: commit ${commit.commit} does not follow commit ${predecessor}`);
  }
  const idHash = commit.metadata && hashOfCommandId(commit.metadata.commandId, log.namespace);
  apply(memory, commit, headAfter(log.id, commit), idHash, decider);
}

function ofUser(event: DomainEvent): UserEvent {
  if (event.type === 'RunStarted' || event.type === 'RunEnded') throw new LogCorrupt(`a ${event.type} stands in the stream of a user`);
  return event;
}

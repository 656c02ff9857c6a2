import { LogCorrupt, type ExpectedVersion, type NewCommit, type RecordedCommit, type StreamHead } from '../../events/event-log.ts';
import { headAfter } from '../../events/stream-chain.ts';
import type { DomainEvent, UserEvent } from '../../events/event-types.ts';
import type { LogId, UserId } from '../../events/ids.ts';
import type { ActorState, Decider } from '../decider.ts';
import { RecentCommands, hashCommandId } from './recent-commands.ts';

/** Everything that an actor caches about its stream, up to and including `head`. It is derived only from the stream. */
export interface CachedStream {
  state: ActorState;
  readonly recentCommands: RecentCommands;
  head: ExpectedVersion;
  /** The time of the last commit, in milliseconds since the epoch. Used to check that a snapshot matches the log. */
  time: number;
  /** The stream version of the latest snapshot, or -1 if there is none. */
  snapshotVersion: number;
  /** The size of that snapshot. */
  snapshotBytes: number;
  /** The epoch of the snapshot store when this state began to load. Undefined if the state must not be saved. */
  snapshotEpoch: string | undefined;
}

export interface LogIdentity {
  readonly id: LogId;
  readonly namespace: string;
}

export function emptyCachedStream(userId: UserId, decider: Decider): CachedStream {
  return {
    state: decider.initial(userId),
    recentCommands: new RecentCommands(),
    head: 'no-stream',
    time: 0,
    snapshotVersion: -1,
    snapshotBytes: 0,
    snapshotEpoch: undefined,
  };
}

export function versionOf(head: ExpectedVersion): number {
  return head === 'no-stream' ? -1 : head.version;
}

/** Applies a commit. `head` is the stream's head after it, and `idHash` is the hash of its command id, if it has one. */
export function applyCommit(cached: CachedStream, commit: NewCommit, head: StreamHead, idHash: number | undefined, decider: Decider): void {
  for (const event of commit.events) cached.state = decider.evolve(cached.state, asUserEvent(event));
  if (idHash !== undefined) cached.recentCommands.add(idHash, head.position.commit, commit.time);
  cached.head = head;
  cached.time = commit.time;
}

/**
 * Applies a commit that was read from the stream.
 * @throws {LogCorrupt} if it is out of sequence.
 */
export function applyRecorded(cached: CachedStream, commit: RecordedCommit, log: LogIdentity, decider: Decider): void {
  const predecessor = cached.head === 'no-stream' ? null : cached.head.position.commit;
  if (commit.predecessor !== predecessor || commit.firstVersion !== versionOf(cached.head) + 1) {
    throw new LogCorrupt(`${commit.stream}: commit ${commit.commit} does not follow commit ${predecessor}`);
  }
  const idHash = commit.metadata && hashCommandId(commit.metadata.commandId, log.namespace);
  applyCommit(cached, commit, headAfter(log.id, commit), idHash, decider);
}

function asUserEvent(event: DomainEvent): UserEvent {
  if (event.type === 'RunStarted' || event.type === 'RunEnded') throw new LogCorrupt(`unexpected ${event.type} event in a user stream`);
  return event;
}

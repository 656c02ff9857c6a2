import { LogUnavailable, type EventLog } from '../../events/event-log.ts';
import { headAfter, isExpected } from '../../events/stream-chain.ts';
import { userStreamOf, type StreamName, type UserId } from '../../events/ids.ts';
import type { Logger } from '../../platform/logger.ts';
import type { SnapshotStore } from '../snapshots/snapshots.ts';
import { applyRecorded, emptyCachedStream, versionOf, type CachedStream } from './cached-stream.ts';
import { decodeSnapshot } from './snapshot-format.ts';
import type { Decider } from '../decider.ts';

export interface RecoveryPorts {
  readonly log: EventLog;
  readonly decider: Decider;
  readonly snapshots: SnapshotStore;
  readonly logger: Logger;
  /** A snapshot is saved at the latest when it lacks this many events. */
  readonly snapshotEveryEvents: number;
}

/**
 * Rebuilds an actor's state by replaying its stream, starting from `known` or from a valid snapshot if there is one.
 * The result may lack another node's latest append. The next append or head check detects that. Log errors propagate to the caller.
 */
export async function recover(userId: UserId, ports: RecoveryPorts, known?: CachedStream): Promise<CachedStream> {
  const stream = userStreamOf(userId);
  const { log, decider, snapshots } = ports;
  // Note the epoch before reading any content, so that an erasure during the recovery outdates its result.
  const { epoch } = snapshots;
  const head = await log.head(stream, { allowStale: true });
  const mayHaveSnapshot = known === undefined && versionOf(head) + 1 >= Math.min(snapshots.eventsMin, ports.snapshotEveryEvents);
  const restored = mayHaveSnapshot ? await recoverFromSnapshot(userId, ports) : undefined;
  const cached = known ?? restored ?? emptyCachedStream(userId, decider);
  if (known === undefined) cached.snapshotEpoch = epoch;
  if (head === 'no-stream') return cached;
  if (restored === undefined)
    for await (const batch of log.read(stream, versionOf(cached.head) + 1))
      for (const commit of batch) applyRecorded(cached, commit, log, decider);
  // The read was served by a stale replica.
  if (versionOf(cached.head) < head.version) throw new LogUnavailable(`${stream}: the read ended before the head of the stream`);
  return cached;
}

/** Returns undefined if the user has no usable snapshot. */
async function recoverFromSnapshot(userId: UserId, ports: RecoveryPorts): Promise<CachedStream | undefined> {
  const stream = userStreamOf(userId);
  try {
    const bytes = await ports.snapshots.load(stream);
    if (bytes === undefined) return undefined;
    const cached = decodeSnapshot(bytes, userId, ports.log, ports.decider);
    if (cached !== undefined && (await applyLaterCommits(cached, stream, ports))) return cached;
    ports.logger.warn({ stream }, 'ignored a snapshot that does not match the log');
  } catch (error) {
    if (error instanceof LogUnavailable) throw error;
    ports.logger.warn({ stream, err: error }, 'ignored an unreadable snapshot');
  }
  return undefined;
}

/** Returns false if the log no longer contains the snapshot's last commit, as after a restore. */
async function applyLaterCommits(cached: CachedStream, stream: StreamName, { log, decider }: RecoveryPorts): Promise<boolean> {
  let isInLog = false;
  for await (const batch of log.read(stream, versionOf(cached.head)))
    for (const commit of batch) {
      if (isInLog) applyRecorded(cached, commit, log, decider);
      else if (isExpected(cached.head, headAfter(log.id, commit)) && commit.time === cached.time) isInLog = true;
      else return false;
    }
  return isInLog;
}

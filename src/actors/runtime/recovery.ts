import { LogUnavailable, type EventLog } from '../../events/event-log.ts';
import { headAfter } from '../../events/stream-chain.ts';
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
  /** Streams shorter than this have no snapshot, so the lookup is skipped. */
  readonly snapshotEveryEvents: number;
}

/**
 * Rebuilds an actor's state by replaying its stream, starting from `known` or from a valid snapshot if there is one.
 * The result may lack another node's latest append. The next append or head check detects that. Log errors propagate to the caller.
 */
export async function recover(userId: UserId, ports: RecoveryPorts, known?: CachedStream): Promise<CachedStream> {
  const stream = userStreamOf(userId);
  const head = await ports.log.head(stream, { allowStale: true });
  const cached = known ?? (await startingState(userId, versionOf(head), ports));
  if (head === 'no-stream') return cached;
  for await (const batch of ports.log.read(stream, versionOf(cached.head) + 1)) {
    for (const commit of batch) applyRecorded(cached, commit, ports.log, ports.decider);
  }
  // The read was served by a stale replica.
  if (versionOf(cached.head) < head.version) throw new LogUnavailable(`${stream}: the read ended before the head of the stream`);
  return cached;
}

async function startingState(userId: UserId, version: number, ports: RecoveryPorts): Promise<CachedStream> {
  // Note the epoch before reading any content, so that an erasure during the recovery outdates its result.
  const { epoch } = ports.snapshots;
  const mayHaveSnapshot = version + 1 >= ports.snapshotEveryEvents;
  const cached = (mayHaveSnapshot ? await loadValidSnapshot(userId, epoch, ports) : undefined) ?? emptyCachedStream(userId, ports.decider);
  cached.snapshotEpoch = epoch;
  return cached;
}

/** Returns the snapshot if it is intact and the log still contains its last commit, which may not be the case after a restore. */
async function loadValidSnapshot(userId: UserId, epoch: string, ports: RecoveryPorts): Promise<CachedStream | undefined> {
  const stream = userStreamOf(userId);
  try {
    const bytes = await ports.snapshots.load(stream, epoch);
    if (bytes === undefined) return undefined;
    const cached = decodeSnapshot(bytes, userId, ports.log, ports.decider);
    if (cached !== undefined && (await isInLog(cached, stream, ports.log))) return cached;
    ports.logger.warn({ stream }, 'ignored a snapshot that does not match the log');
  } catch (error) {
    if (error instanceof LogUnavailable) throw error;
    ports.logger.warn({ stream, err: error }, 'ignored an unreadable snapshot');
  }
  return undefined;
}

async function isInLog(cached: CachedStream, stream: StreamName, log: EventLog): Promise<boolean> {
  for await (const batch of log.read(stream, versionOf(cached.head))) {
    const last = batch[0];
    if (last === undefined) continue;
    const head = headAfter(log.id, last);
    return (
      head.version === versionOf(cached.head) &&
      cached.head !== 'no-stream' &&
      head.position.commit === cached.head.position.commit &&
      last.time === cached.time
    );
  }
  return false;
}

import { LogUnavailable } from '../../events/event-log.ts';
import { headAfter } from '../../events/stream-chain.ts';
import type { EventLog } from '../../events/event-log.ts';
import { userStreamOf } from '../../events/ids.ts';
import type { StreamName, UserId } from '../../events/ids.ts';
import type { Logger } from '../../platform/logger.ts';
import type { SnapshotStore } from '../snapshots/snapshots.ts';
import { applyRecorded, emptyMemory, versionOf } from './cached-stream.ts';
import type { CachedStream } from './cached-stream.ts';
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
  if (head === 'no-stream') return known ?? emptyMemory(userId, ports.decider);
  const hasSnapshot = head.version + 1 >= ports.snapshotEveryEvents;
  const memory = known ?? (hasSnapshot ? await loadValidSnapshot(userId, stream, ports) : undefined) ?? emptyMemory(userId, ports.decider);
  for await (const batch of ports.log.read(stream, versionOf(memory.head) + 1)) {
    for (const commit of batch) applyRecorded(memory, commit, ports.log, ports.decider);
  }
  // The read was served by a stale replica.
  if (versionOf(memory.head) < head.version) throw new LogUnavailable(`${stream}: the read ended before the head of the stream`);
  return memory;
}

/** Returns the snapshot if it is intact and the log still contains its last commit, which may not be the case after a restore. */
async function loadValidSnapshot(userId: UserId, stream: StreamName, ports: RecoveryPorts): Promise<CachedStream | undefined> {
  try {
    const bytes = await ports.snapshots.load(stream);
    if (bytes === undefined) return undefined;
    const memory = decodeSnapshot(bytes, userId, ports.log, ports.decider);
    if (memory !== undefined && (await isInLog(memory, stream, ports.log))) return memory;
    ports.logger.warn({ stream }, 'ignored a snapshot that does not match the log');
  } catch (error) {
    if (error instanceof LogUnavailable) throw error;
    ports.logger.warn({ stream, err: error }, 'ignored an unreadable snapshot');
  }
  return undefined;
}

async function isInLog(memory: CachedStream, stream: StreamName, log: EventLog): Promise<boolean> {
  for await (const batch of log.read(stream, versionOf(memory.head))) {
    const last = batch[0];
    if (last === undefined) continue;
    const head = headAfter(log.id, last);
    return (
      head.version === versionOf(memory.head) &&
      memory.head !== 'no-stream' &&
      head.position.commit === memory.head.position.commit &&
      last.time === memory.time
    );
  }
  return false;
}

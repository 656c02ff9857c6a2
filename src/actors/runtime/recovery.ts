import { LogUnavailable } from '../../events/event-log.ts';
import { headAfter } from '../../events/stream-chain.ts';
import type { EventLog } from '../../events/event-log.ts';
import { userStreamOf } from '../../events/ids.ts';
import type { StreamName, UserId } from '../../events/ids.ts';
import type { Logger } from '../../platform/logger.ts';
import type { SnapshotStore } from '../snapshots/snapshots.ts';
import { applyRecorded, emptyMemory, versionOf } from './memory.ts';
import type { ActorMemory } from './memory.ts';
import { decodeSnapshot } from './snapshot-format.ts';
import type { Decider } from '../decider.ts';

export interface RecoveryPorts {
  readonly log: EventLog;
  readonly decider: Decider;
  readonly snapshots: SnapshotStore;
  readonly logger: Logger;
  /** Streams shorter than this have no snapshot worth looking for. */
  readonly snapshotEveryEvents: number;
}

/**
 * Rebuilds what an actor remembers: from `known`, or its snapshot, if there is a sound one, and the events after it. The last append of another node may
 * be missing: the next append, or a look at the head, shows whether the stream still ends there. @throws what the log throws.
 */
export async function recover(userId: UserId, ports: RecoveryPorts, known?: ActorMemory): Promise<ActorMemory> {
  const stream = userStreamOf(userId);
  const head = await ports.log.head(stream, { allowStale: true });
  if (head === 'no-stream') return known ?? emptyMemory(userId, ports.decider);
  const hasSnapshot = head.version + 1 >= ports.snapshotEveryEvents;
  const memory = known ?? (hasSnapshot ? await loadSound(userId, stream, ports) : undefined) ?? emptyMemory(userId, ports.decider);
  for await (const batch of ports.log.read(stream, versionOf(memory.head) + 1)) {
    for (const commit of batch) applyRecorded(memory, commit, ports.log, ports.decider);
  }
  // A copy of the log that is behind its own head has answered.
  if (versionOf(memory.head) < head.version) throw new LogUnavailable(`${stream}: the log read less than its head promised`);
  return memory;
}

/** The snapshot, if it is whole and the log still holds the very commit that it ends with (a restored backup may not). */
async function loadSound(userId: UserId, stream: StreamName, ports: RecoveryPorts): Promise<ActorMemory | undefined> {
  try {
    const bytes = await ports.snapshots.load(stream);
    if (bytes === undefined) return undefined;
    const memory = decodeSnapshot(bytes, userId, ports.log, ports.decider);
    if (memory !== undefined && (await isInLog(memory, stream, ports.log))) return memory;
    ports.logger.warn({ stream }, 'a snapshot does not fit the log and is ignored');
  } catch (error) {
    if (error instanceof LogUnavailable) throw error;
    ports.logger.warn({ stream, err: error }, 'a snapshot cannot be read and is ignored');
  }
  return undefined;
}

async function isInLog(memory: ActorMemory, stream: StreamName, log: EventLog): Promise<boolean> {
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

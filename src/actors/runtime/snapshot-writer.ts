import { userStreamOf, type UserId } from '../../events/ids.ts';
import { createInFlight } from '../../platform/in-flight.ts';
import { Semaphore } from '../../platform/semaphore.ts';
import { versionOf, type CachedStream } from './cached-stream.ts';
import { recover, type RecoveryPorts } from './recovery.ts';
import { encodeSnapshot } from './snapshot-format.ts';

export interface SnapshotWriter {
  saveIfDue(cached: CachedStream): void;
  /** Waits for the saves in progress, and abandons the rebuilds. */
  stop(): Promise<void>;
}

/**
 * Saves snapshots in the background. Commands never wait for one, and a failure is only logged.
 *
 * An actor that was loaded before an erasure still has hashes of erased content, so its snapshots are rebuilt from the log instead, one at
 * a time. Evicting such actors would make all of them replay their streams at once, while their commands wait.
 */
export function createSnapshotWriter(ports: RecoveryPorts): SnapshotWriter {
  const { snapshots, decider, logger } = ports;
  const saving = createInFlight();
  const rebuilds = new Semaphore(1);
  const queued = new Set<UserId>();
  let isStopped = false;

  const isCurrent = (cached: CachedStream) => cached.snapshotEpoch === snapshots.epoch;

  async function saveIfCurrent(cached: CachedStream): Promise<void> {
    if (isStopped || !isCurrent(cached)) return;
    const bytes = encodeSnapshot(cached, decider);
    await saving.add(snapshots.save(userStreamOf(cached.state.userId), versionOf(cached.head), bytes, snapshots.epoch));
  }

  async function saveOrRebuild(cached: CachedStream): Promise<void> {
    const { userId } = cached.state;
    await saveIfCurrent(cached);
    // The save itself may have revealed a new epoch.
    if (isCurrent(cached) || queued.has(userId)) return;
    queued.add(userId);
    await rebuilds.run(async () => {
      queued.delete(userId);
      if (!isStopped) await saveIfCurrent(await recover(userId, ports));
    });
  }

  return {
    saveIfDue(cached) {
      const version = versionOf(cached.head);
      if (version - cached.snapshotVersion < ports.snapshotEveryEvents) return;
      cached.snapshotVersion = version;
      saveOrRebuild(cached).catch((error: unknown) => {
        if (!isStopped) logger.warn({ stream: userStreamOf(cached.state.userId), err: error }, 'a snapshot could not be saved');
      });
    },
    stop() {
      isStopped = true;
      return saving.drained();
    },
  };
}

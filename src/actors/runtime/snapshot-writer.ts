import { userStreamOf, type UserId } from '../../events/ids.ts';
import { settlesWithin, type Clock } from '../../platform/clock.ts';
import { createInFlight } from '../../platform/in-flight.ts';
import { createLogLimiter } from '../../platform/log-limiter.ts';
import { Semaphore } from '../../platform/semaphore.ts';
import { versionOf, type CachedStream } from './cached-stream.ts';
import { recover, type RecoveryPorts } from './recovery.ts';
import { encodeSnapshot } from './snapshot-format.ts';

/** Saves share the servers' disks with appends, which must not wait behind thousands of them. */
export const concurrentSavesMax = 16;
/** Bounds the memory of evicted actors that wait. A snapshot that does not fit in the queue only stays a few events behind. */
const queuedSavesMax = 10_000;
/** Saving this many bytes costs about as much as reading one event, so a large snapshot is saved less often. */
const bytesPerEvent = 64 * 1024;

export interface SnapshotWriter {
  /** Queues a save if the user's snapshot lacks at least `eventsMin` events. */
  saveIfDue(cached: CachedStream, eventsMin?: number): void;
  /** Continues with the queue for up to `ms`, and then waits only for the saves in progress. */
  stop(ms: number): Promise<void>;
}

/**
 * Saves snapshots in the background. Commands never wait for one, and a failure is only logged.
 *
 * An actor that was loaded before an erasure still has hashes of erased content, so its snapshots are rebuilt from the log instead, one at
 * a time. Evicting such actors would make all of them load again at once, while their commands wait.
 */
export function createSnapshotWriter(ports: RecoveryPorts & { readonly clock: Clock }): SnapshotWriter {
  const { snapshots, decider, clock, logger } = ports;
  const queue = new Map<UserId, CachedStream>();
  const started = new Set<UserId>();
  const [working, saving] = [createInFlight(), createInFlight()];
  const rebuilds = new Semaphore(1);
  const limitLog = createLogLimiter(clock);
  let phase: 'running' | 'draining' | 'stopped' = 'running';

  const isCurrent = (cached: CachedStream) => cached.snapshotEpoch === snapshots.epoch;

  async function saveIfCurrent(cached: CachedStream): Promise<void> {
    if (phase === 'stopped' || !isCurrent(cached)) return;
    const bytes = encodeSnapshot(cached, decider);
    cached.snapshotBytes = bytes.length;
    await saving.add(snapshots.save(userStreamOf(cached.state.userId), versionOf(cached.head), bytes, snapshots.epoch));
  }

  async function saveOrRebuild(cached: CachedStream): Promise<void> {
    cached.snapshotVersion = versionOf(cached.head);
    await saveIfCurrent(cached);
    // The save itself may have revealed a new epoch.
    if (isCurrent(cached)) return;
    await rebuilds.run(async () => {
      if (phase === 'running') await saveIfCurrent(await recover(cached.state.userId, ports));
    });
  }

  async function work(userId: UserId, cached: CachedStream): Promise<void> {
    await saveOrRebuild(cached).catch((error: unknown) => {
      if (phase === 'stopped') return;
      limitLog((skipped) => logger.warn({ stream: userStreamOf(userId), err: error, skipped }, 'a snapshot could not be saved'));
    });
    started.delete(userId);
    startSaves();
  }

  function startSaves(): void {
    for (const [userId, cached] of queue) {
      if (started.size >= concurrentSavesMax) return;
      if (started.has(userId)) continue;
      queue.delete(userId);
      started.add(userId);
      void working.add(work(userId, cached));
    }
  }

  return {
    saveIfDue(cached, eventsMin = ports.snapshotEveryEvents) {
      const unsaved = versionOf(cached.head) - cached.snapshotVersion;
      if (unsaved < eventsMin + Math.floor(cached.snapshotBytes / bytesPerEvent) || queue.size >= queuedSavesMax) return;
      queue.set(cached.state.userId, cached);
      startSaves();
    },
    async stop(ms) {
      phase = 'draining';
      await settlesWithin(ms, working.drained(), clock);
      phase = 'stopped';
      if (queue.size > 0) logger.info({ snapshots: queue.size }, 'stopping without saving all actor snapshots');
      queue.clear();
      await saving.drained();
    },
  };
}

import type { StreamName } from '../../events/ids.ts';

/**
 * Stores the latest snapshot of each stream. Snapshots are only an optimization: one that is missing, outdated, damaged or from another log
 * just makes recovery slower. The reader validates them (see `runtime/snapshot-format.ts`).
 */
export interface SnapshotStore {
  /** Fewer events than this are cheaper to read from the log than to save here. */
  readonly eventsMin: number;
  /**
   * A fencing token that changes with each `erase`. State that was loaded in an earlier epoch may be derived from erased content, so it
   * cannot be saved. A shared store may report a former epoch until a load has missed or a save has been refused.
   */
  readonly epoch: string;
  /** Never returns a snapshot from an epoch that has ended. */
  load(stream: StreamName): Promise<Uint8Array | undefined>;
  /**
   * Replaces a stream's snapshot, or does nothing if `epoch` has ended. `version` is the version of the last event that it includes, and
   * `epoch` is the one in which the state began to load.
   */
  save(stream: StreamName, version: number, bytes: Uint8Array, epoch: string): Promise<void>;
  /** Deletes all snapshots from storage and starts a new epoch. */
  erase(): Promise<void>;
}

export function createMemorySnapshots(eventsMin = Infinity): SnapshotStore {
  const stored = new Map<StreamName, { version: number; bytes: Uint8Array }>();
  let erasures = 0;
  return {
    eventsMin,
    get epoch() {
      return String(erasures);
    },
    load: async (stream) => stored.get(stream)?.bytes,
    async save(stream, version, bytes, epoch) {
      if (epoch === String(erasures) && version > (stored.get(stream)?.version ?? -1)) stored.set(stream, { version, bytes });
    },
    async erase() {
      stored.clear();
      erasures += 1;
    },
  };
}

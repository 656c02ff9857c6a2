import type { StreamName } from '../../events/ids.ts';

/**
 * Stores the latest snapshot of each stream. Snapshots are only an optimization: one that is missing, outdated, damaged or from another log
 * just makes recovery slower. The reader validates them (see `runtime/snapshot-format.ts`).
 */
export interface SnapshotStore {
  load(stream: StreamName): Promise<Uint8Array | undefined>;
  /** Replaces a stream's snapshot. `version` is the version of the last event that it includes. */
  save(stream: StreamName, version: number, bytes: Uint8Array): Promise<void>;
}

export function createMemorySnapshots(): SnapshotStore {
  const stored = new Map<StreamName, { version: number; bytes: Uint8Array }>();
  return {
    load: async (stream) => stored.get(stream)?.bytes,
    async save(stream, version, bytes) {
      if (version > (stored.get(stream)?.version ?? -1)) stored.set(stream, { version, bytes });
    },
  };
}

import type { EventTypes } from '../event-types.ts';
import { generationOf, newestGeneration } from '../codec.ts';
import { LogUnavailable, type RecordedCommit } from '../event-log.ts';

// Tracks the progress of the stream head index, and prevents unsafe downgrades.
//
// A version of Starling that cannot read some event must refuse to open the log. Otherwise its projections would stop at that event while
// it keeps accepting commands. The log therefore records the event generation that it requires.
//
// Version 0.1.0 does not check that record. When it opens the log, however, it reads every commit after the `indexed` key to complete the
// index. So that key is held just before the last commit that requires the newest generation. A version that cannot read that commit fails
// to open the log, and other versions only read a little more. Raising the data directory's format instead would also lock out versions
// that can read every event.

/** Stored in the `about` table under the key 'index'. */
export interface IndexCheckpoint {
  /** The number of the last commit that the index covers. */
  readonly indexed: number;
  /** The highest event generation in the log. `newest` is the last commit that requires it. They default to 1 and 0. */
  readonly generation: number;
  readonly newest: number;
}

/** Combines the 'index' and 'indexed' values, because an older version may have advanced only the latter. */
export function parseIndexCheckpoint(stored: unknown, indexed: unknown): IndexCheckpoint {
  const checkpoint = (stored ?? { indexed: 0, generation: 1, newest: 0 }) as IndexCheckpoint;
  return { ...checkpoint, indexed: Math.max(checkpoint.indexed, Number(indexed ?? 0)) };
}

/** Returns the checkpoint after writing these commits and indexing up to `indexed`. Returns `before` itself if nothing changes. */
export function indexCheckpointAfter(
  before: IndexCheckpoint,
  commits: readonly Pick<RecordedCommit, 'commit' | 'events'>[],
  types: EventTypes,
  indexed = before.indexed,
): IndexCheckpoint {
  let { generation, newest } = before;
  for (const { commit, events } of commits) {
    for (const event of events) {
      const needed = generationOf(event, types);
      if (needed > 1 && needed >= generation) [generation, newest] = [needed, commit];
    }
  }
  return newest === before.newest && indexed === before.indexed ? before : { indexed, generation, newest };
}

/** Returns the value of the 'indexed' key, which older versions read. */
export function legacyIndexedValue({ indexed, newest }: IndexCheckpoint): number {
  return newest === 0 ? indexed : Math.min(indexed, newest - 1);
}

/** @throws {LogUnavailable} if this version cannot read all events. */
export function assertReadable({ generation }: IndexCheckpoint, path: string, types: EventTypes): void {
  if (generation <= newestGeneration(types)) return;
  throw new LogUnavailable(
    `${path} has events that this version of Starling cannot read: use the newer version that wrote them, or restore a backup from before the upgrade`,
  );
}

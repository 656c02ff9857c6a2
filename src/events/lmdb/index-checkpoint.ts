import type { EventTypes } from '../event-types.ts';
import { generationOf, newestGeneration } from '../codec.ts';
import { LogUnavailable, type RecordedCommit } from '../event-log.ts';

// Tracks the progress of the stream head index, and prevents unsafe downgrades.
//
// A version of Starling that cannot read some event must refuse to open the log. Otherwise its projections would stop at that event while
// it keeps accepting commands. The log therefore records the event generation that it requires.

/** Stored in the `about` table under the key 'index'. */
export interface IndexCheckpoint {
  /** The number of the last commit that the index covers. */
  readonly indexed: number;
  /** The highest event generation in the log. */
  readonly generation: number;
}

export const emptyCheckpoint: IndexCheckpoint = { indexed: 0, generation: 1 };

/** Returns the checkpoint after writing these commits and indexing up to `indexed`. Returns `before` itself if nothing changes. */
export function indexCheckpointAfter(
  before: IndexCheckpoint,
  commits: readonly Pick<RecordedCommit, 'events'>[],
  types: EventTypes,
  indexed = before.indexed,
): IndexCheckpoint {
  let { generation } = before;
  for (const { events } of commits) for (const event of events) generation = Math.max(generation, generationOf(event, types));
  return generation === before.generation && indexed === before.indexed ? before : { indexed, generation };
}

/** @throws {LogUnavailable} if this version cannot read all events. */
export function assertReadable({ generation }: IndexCheckpoint, path: string, types: EventTypes): void {
  if (generation <= newestGeneration(types)) return;
  throw new LogUnavailable(
    `${path} has events that this version of Starling cannot read: use the newer version that wrote them, or restore a backup from before the upgrade`,
  );
}

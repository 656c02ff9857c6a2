import type { RecordedCommit } from '../event-log.ts';
import type { EventTypes } from '../event-types.ts';
import { generationOf, newestGeneration } from '../codec.ts';
import { LogUnavailable } from '../event-log.ts';

// HOW FAR THE INDEX OF STREAMS GOES, AND WHO MAY OPEN THE LOG. A version that cannot read some event must refuse the whole log. Otherwise its read models stop
// there, while it goes on taking commands. So the log says which generation of events it needs.
//
// Version 0.1.0 does not look there. But it reads all commits after `indexed` when it opens the log, since the index may lack them. So `indexed` stays before
// the last commit that needs the newest generation: who cannot read that one does not open the log, and others only read a little more.
// A higher format of the data directory would also shut out versions that can read everything.

/** As it stands in the table `about`, under 'index'. */
export interface IndexReach {
  /** Number of the last commit that the index knows of. */
  readonly indexed: number;
  /** The newest generation of all events, and the last commit that needs it. 1 and 0 where nothing newer is known. */
  readonly generation: number;
  readonly newest: number;
}

/** `indexed`: as an older version may have left it. */
export function reachOf(stored: unknown, indexed: unknown): IndexReach {
  const reach = (stored ?? { indexed: 0, generation: 1, newest: 0 }) as IndexReach;
  return { ...reach, indexed: Math.max(reach.indexed, Number(indexed ?? 0)) };
}

/** Once these commits are written, and the index goes up to `indexed`. The same object where nothing changes. */
export function reachAfter(
  before: IndexReach,
  commits: readonly Pick<RecordedCommit, 'commit' | 'events'>[],
  types: EventTypes,
  indexed = before.indexed,
): IndexReach {
  let { generation, newest } = before;
  for (const { commit, events } of commits) {
    for (const event of events) {
      const needed = generationOf(event, types);
      if (needed > 1 && needed >= generation) [generation, newest] = [needed, commit];
    }
  }
  return newest === before.newest && indexed === before.indexed ? before : { indexed, generation, newest };
}

/** What older versions may take for indexed. */
export function indexedForOlder({ indexed, newest }: IndexReach): number {
  return newest === 0 ? indexed : Math.min(indexed, newest - 1);
}

/** @throws {LogUnavailable} where this version cannot read all events. */
export function assertReadable({ generation }: IndexReach, path: string, types: EventTypes): void {
  if (generation <= newestGeneration(types)) return;
  throw new LogUnavailable(
    `${path} has events that this version of Starling cannot read: start it with the newer one that wrote them, or restore a backup from before`,
  );
}

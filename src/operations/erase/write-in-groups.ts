import { commitsPerBatchMax, commitsPerReadMax } from '../../events/batches.ts';
import type { Throttle } from '../../platform/throttle.ts';

/** The log limits the bytes in a batch, so this limits the bytes in a group. */
const batchesPerGroupMax = commitsPerBatchMax / commitsPerReadMax;

type Batches<Commit> = AsyncIterable<readonly Commit[]>;

/**
 * Each write to a draft waits for the disk or the replicas. This makes fewer, larger writes, and reads the next group during each one.
 * Writes never overlap, none follows a failed one, and none is still running when this settles.
 */
export async function writeInGroups<Commit>(
  batches: Batches<Commit>,
  throttle: Throttle,
  write: (commits: readonly Commit[]) => Promise<void>,
): Promise<void> {
  let writing: Promise<void> | undefined;
  try {
    for await (const group of groupBatches(batches, throttle)) {
      await writing;
      writing = write(group);
      // A failure is thrown by the next `await`, and must not count as unhandled until then.
      writing.catch(() => undefined);
    }
  } finally {
    await writing;
  }
}

async function* groupBatches<Commit>(batches: Batches<Commit>, throttle: Throttle): Batches<Commit> {
  let group: readonly Commit[] = [];
  let batchCount = 0;
  for await (const batch of batches) {
    group = group.concat(batch);
    batchCount += 1;
    // A group is encoded in one turn of the event loop, which would delay the requests of a busy site.
    if (!throttle.isThrottling() && batchCount < batchesPerGroupMax && group.length < commitsPerBatchMax) continue;
    yield group;
    [group, batchCount] = [[], 0];
  }
  if (group.length > 0) yield group;
}

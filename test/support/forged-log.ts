import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import type { RecordedCommit, StreamHead } from '../../src/events/event-log.ts';
import type { LogId, StreamName } from '../../src/events/ids.ts';
import { logFileName, openLmdbLog, type LmdbEventLog } from '../../src/events/lmdb/log.ts';
import { encodedCommit } from '../../src/events/lmdb/format.ts';
import { openLmdbStore } from '../../src/events/lmdb/store.ts';
import { silentLogger } from '../../src/platform/logger.ts';
import { systemRandom } from '../../src/platform/random.ts';
import { tempDir } from './temp-dir.ts';
import { eventTypes } from '../../src/network/events.ts';

/**
 * Writes these commits directly to a store, bypassing validation, and flips one bit in each commit listed in `damaged`.
 * Returns a read-only log that is closed when the test ends.
 */
export async function forgeLog(
  descriptor: { readonly id: LogId; readonly namespace: string },
  commits: readonly RecordedCommit[],
  damaged: readonly number[] = [],
  wrongEnds: readonly (readonly [StreamName, StreamHead])[] = [],
): Promise<LmdbEventLog> {
  const directory = await tempDir('forged');
  const path = join(directory, logFileName);
  const store = await openLmdbStore({ eventTypes, directory, path, logger: silentLogger, describeNew: () => descriptor });
  const group = commits.map((recorded) => {
    const commit = encodedCommit(descriptor.id, recorded, eventTypes);
    if (damaged.includes(recorded.commit)) commit.encoded[commit.bytes - 3]! ^= 1;
    return commit;
  });
  // Write a complete head index, so that opening the log does not have to reindex the commits.
  const ends = [...group.map(({ recorded, head }) => [recorded.stream, head] as const), ...wrongEnds];
  await store.write(group, { heads: ends, indexed: commits.at(-1)?.commit });
  await store.close();
  const log = await openLmdbLog({ eventTypes, directory, readOnly: true, random: systemRandom, logger: silentLogger });
  onTestFinished(() => log.close());
  return log;
}

import type { LmdbStore } from '../store.ts';
import { damaged } from '../damage.ts';
import { decodeStored, encodedCommit } from '../format.ts';
import type { StoredCommits } from './frames.ts';
import { LogCorrupt, LogUnavailable } from '../../event-log.ts';

// Reads the commits that are in the journal but not yet in the table. This is needed after a crash, and at all times in a read-only
// process.
// The journal is read before the end of the table, so a commit that is flushed in between is seen twice rather than missed.

/** How many times to read a journal that another process is writing before reporting a commit as missing. */
const journalReadAttemptsMax = 5;

/**
 * Flushes the commits that a previous process left in the journal.
 * @throws {LogCorrupt}
 * @throws {LogUnavailable}
 * @throws {AppendOutcomeUnknown}
 */
export async function recoverFrom(areas: readonly StoredCommits[], table: LmdbStore): Promise<void> {
  const { first, stored } = notInTable(areas, table);
  const { id, eventTypes } = table;
  const group = stored.map((encoded, index) =>
    encodedCommit(id, decodeStored(first + index, encoded, eventTypes), eventTypes, Buffer.from(encoded)),
  );
  if (group.length > 0 && !(await table.write(group, undefined)))
    throw new LogUnavailable(`another process is writing to ${table.path}: only one writer is allowed`);
}

/** A read-only view of the table plus the journal. Each call to `last` reads the journal again. */
export function createReadOnlyStore(table: LmdbStore, readJournal: () => readonly StoredCommits[]): LmdbStore {
  /** Retries, because a concurrent write between reading the two areas can make commits appear to be missing. */
  const readUnflushed = (attempts = 1): StoredCommits => {
    const areas = readJournal();
    try {
      return notInTable(areas, table);
    } catch (error) {
      if (!(error instanceof LogCorrupt) || attempts === journalReadAttemptsMax) throw error;
      return readUnflushed(attempts + 1);
    }
  };
  let unflushed = readUnflushed();
  return {
    ...table,
    last() {
      unflushed = readUnflushed();
      return unflushed.first - 1 + unflushed.stored.length;
    },
    // V8 looks up a negative index as a property name, which is slower than reading the commit from the table.
    commit: (number) => (number < unflushed.first ? undefined : unflushed.stored[number - unflushed.first]) ?? table.commit(number),
  };
}

/** @throws {LogCorrupt} when commits are missing between the table and the journal. */
function notInTable(areas: readonly StoredCommits[], table: LmdbStore): StoredCommits {
  const first = table.last() + 1;
  const unflushed: Uint8Array[] = [];
  for (const { first: number, stored } of areas.toSorted((a, b) => a.first - b.first)) {
    const next = first + unflushed.length;
    if (stored.length === 0 || number + stored.length <= next) continue;
    if (number > next)
      throw damaged(table.path, `the journal continues with commit ${number}, but commit ${next} is missing`, { commit: next });
    unflushed.push(...stored.slice(next - number));
  }
  return { first, stored: unflushed };
}

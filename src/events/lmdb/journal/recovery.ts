import type { LmdbStore } from '../store.ts';
import { decodeStored, encodedCommit } from '../format.ts';
import type { StoredCommits } from './frames.ts';
import { LogCorrupt, LogUnavailable } from '../../event-log.ts';

// Commits that are in the journal and not in the table: after a crash, and at any time for a process that only reads.
// The journal is read first, then the end of the table. A commit that moves in between is seen twice, and never missed.

/** How often a journal is read, while another process writes it, before a commit counts as missing. */
const journalReadTriesMax = 5;

/** Moves what an earlier process left in the journal to the table. @throws {LogCorrupt} @throws {LogUnavailable} @throws {AppendOutcomeUnknown} */
export async function recoverFrom(areas: readonly StoredCommits[], table: LmdbStore): Promise<void> {
  const { first, stored } = notInTable(areas, table);
  const { id, eventTypes } = table;
  const group = stored.map((encoded, index) =>
    encodedCommit(id, decodeStored(first + index, encoded, eventTypes), eventTypes, Buffer.from(encoded)),
  );
  if (group.length > 0 && !(await table.write(group, undefined)))
    throw new LogUnavailable(`another process writes ${table.path}: only one may`);
}

/** For a process that only reads: the table, and after it what the journal holds each time that the end is asked for. */
export function createReadingStore(table: LmdbStore, readJournal: () => readonly StoredCommits[]): LmdbStore {
  /** The other process may write between the reads of the two areas: then one seems to be missing. */
  const readRest = (tries = 1): StoredCommits => {
    const areas = readJournal();
    try {
      return notInTable(areas, table);
    } catch (error) {
      if (!(error instanceof LogCorrupt) || tries === journalReadTriesMax) throw error;
      return readRest(tries + 1);
    }
  };
  let rest = readRest();
  return {
    ...table,
    last() {
      rest = readRest();
      return rest.first - 1 + rest.stored.length;
    },
    commit: (number) => rest.stored[number - rest.first] ?? table.commit(number),
  };
}

/** @throws {LogCorrupt} when commits are missing between the table and the journal. */
function notInTable(areas: readonly StoredCommits[], table: LmdbStore): StoredCommits {
  const first = table.last() + 1;
  const rest: Uint8Array[] = [];
  for (const { first: number, stored } of areas.toSorted((a, b) => a.first - b.first)) {
    const next = first + rest.length;
    if (stored.length === 0 || number + stored.length <= next) continue;
    if (number > next)
      throw new LogCorrupt(
        `the journal beside ${table.path} goes on with commit ${number}, but commit ${next} is missing: put the file in its place that belongs to it`,
      );
    rest.push(...stored.slice(next - number));
  }
  return { first, stored: rest };
}

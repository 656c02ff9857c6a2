import type { Clock } from '../../../platform/clock.ts';
import type { Logger } from '../../../platform/logger.ts';
import type { EncodedCommit } from '../format.ts';
import type { HeadSlice, LmdbStore } from '../store.ts';
import { encodeHead } from '../format.ts';
import { frameBytes } from './frames.ts';
import type { Journal } from './journal.ts';
import { JournalAreas } from './areas.ts';

// A commit is on disk, and answered, as soon as the journal has it. Later it moves to the table in LMDB, many commits in one transaction:
//
//   write ──→ journal, area A ──synced──→ answered ──after a rest, or when A is full──→ the table ──synced──→ A is free
//             area B takes the writes in the meantime
//
// Until then it is read from memory, and after a crash from the journal. Heads of streams are only an index: they wait in memory and move with the commits.

/** Pause after the table could not be written, as with a full disk. An append that needs room in the journal tries at once. */
export const journalRetryMs = 5_000;

/** How long commits stay in the journal alone. All of that time share one transaction. */
export const journalRestMs = 100;

/** `table`: the store without a journal. */
export function createJournaledStore(
  table: LmdbStore,
  journal: Journal,
  { clock, logger }: { readonly clock: Clock; readonly logger: Logger },
): LmdbStore {
  const areas = new JournalAreas(table, journal);
  const closing = new AbortController();
  let last = table.last();
  let moving: Promise<void> | undefined;

  async function moveAll(): Promise<void> {
    let restMs = journalRestMs;
    while (!areas.isEmpty && !areas.broken) {
      await clock.sleep(restMs, closing.signal);
      if (closing.signal.aborted) return;
      restMs = await areas.move().then(
        () => journalRestMs,
        // The table logs the reason, and so does an append that needs the room.
        () => journalRetryMs,
      );
    }
    moving = undefined;
  }

  /** For a group that no area holds, and for heads alone. */
  async function writeToTable(group: readonly EncodedCommit[], slice: HeadSlice | undefined): Promise<boolean> {
    await areas.moveUpTo(last);
    const written = await table.write(group, slice);
    if (written) last = group.at(-1)?.recorded.commit ?? last;
    return written;
  }

  return {
    ...table,
    last: () => last,
    commit: (number) => areas.commit(number) ?? table.commit(number),
    head(stream) {
      const head = areas.head(stream);
      return head === undefined ? table.head(stream) : encodeHead(head);
    },
    indexed: () => areas.indexed ?? table.indexed(),
    async write(group, slice) {
      const stored = group.map(({ encoded }) => encoded);
      const bytes = frameBytes(stored);
      const first = group[0]?.recorded.commit;
      if (first === undefined || !journal.holds(bytes)) return writeToTable(group, slice);
      if (table.last() > last) return false;
      while (!journal.hasRoom(bytes)) {
        // If the other area is free, it takes over as soon as the move begins. Otherwise wait for it.
        if (areas.isMoving) await areas.move();
        else areas.move().catch(() => {});
      }
      if (areas.broken) throw areas.broken;
      areas.add(group, slice);
      await journal.append({ first, stored });
      last = group.at(-1)!.recorded.commit;
      if (!areas.isEmpty && !areas.broken) moving ??= moveAll();
      return true;
    },
    async backup(path, copy) {
      await areas.moveUpTo(last);
      await table.backup(path, copy);
    },
    async close() {
      closing.abort();
      await moving;
      await areas
        .moveUpTo(Number.MAX_SAFE_INTEGER)
        .catch((error: unknown) =>
          logger.warn({ err: error }, 'the last commits stay in the journal: the next start moves them to their place'),
        );
      await journal.close();
      await table.close();
    },
  };
}

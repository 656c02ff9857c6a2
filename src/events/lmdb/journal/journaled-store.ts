import type { Clock } from '../../../platform/clock.ts';
import type { Logger } from '../../../platform/logger.ts';
import type { LogCorrupt } from '../../event-log.ts';
import type { HeadSlice, LmdbStore } from '../store.ts';
import { encodeHead, type EncodedCommit } from '../format.ts';
import { frameBytes } from './frames.ts';
import type { Journal } from './journal.ts';
import { JournalAreas } from './areas.ts';

// A commit is durable, and is acknowledged, as soon as it is in the journal. It is flushed to the LMDB table later, with many others in one
// transaction:
//
//   write ──→ journal area A ──synced──→ acknowledged ──after a delay, or when A is full──→ table ──synced──→ A is free
//             (area B receives writes during the flush)
//
// Until then the commit is read from memory, or from the journal after a crash. Stream heads are only an index, so they are not journaled:
// they stay in memory and are flushed with the commits.

/** The delay after a failed flush, for example on a full disk. An append that needs journal space retries immediately. */
export const journalRetryMs = 5_000;

/** How long commits accumulate in the journal before they are flushed in one transaction. */
export const journalFlushDelayMs = 100;

export interface JournaledStore extends LmdbStore {
  /** Moves the commits that have been acknowledged so far to the table. */
  flush(): Promise<void>;
  /** Returns the damage that prevents flushes, and therefore writes. */
  damage(): LogCorrupt | undefined;
  /** Moves all commits to the table, and erases them from the journal. No write may be in progress. */
  emptyJournal(): Promise<void>;
}

/** Puts a journal in front of the underlying store, `table`. */
export function createJournaledStore(
  table: LmdbStore,
  journal: Journal,
  { clock, logger }: { readonly clock: Clock; readonly logger: Logger },
): JournaledStore {
  const areas = new JournalAreas(table, journal);
  const closing = new AbortController();
  let last = table.last();
  let flushing: Promise<void> | undefined;

  async function flushAll(): Promise<void> {
    let delayMs = journalFlushDelayMs;
    while (!areas.isEmpty && !areas.fatalError) {
      await clock.sleep(delayMs, closing.signal);
      if (closing.signal.aborted) return;
      delayMs = await areas.flush().then(
        () => journalFlushDelayMs,
        // The table logs the error, and an append that needs the space reports it too.
        () => journalRetryMs,
      );
    }
    flushing = undefined;
  }

  /** Bypasses the journal, for a group that is larger than an area or a write that contains only heads. */
  async function writeToTable(group: readonly EncodedCommit[], slice: HeadSlice | undefined): Promise<boolean> {
    await areas.flushUpTo(last);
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
      if (first === undefined || !journal.fitsInArea(bytes)) return writeToTable(group, slice);
      if (table.last() > last) return false;
      while (!journal.hasSpace(bytes)) {
        // If the other area is free, starting a flush switches to it immediately. Otherwise wait until it is free.
        if (areas.isFlushing) await areas.flush();
        else areas.flush().catch(() => {});
      }
      if (areas.fatalError) throw areas.fatalError;
      if (areas.damage) throw areas.damage;
      areas.add(group, slice);
      await journal.append({ first, stored });
      last = group.at(-1)!.recorded.commit;
      if (!areas.isEmpty && !areas.fatalError) flushing ??= flushAll();
      return true;
    },
    async emptyJournal() {
      await areas.flushUpTo(last);
      await journal.clear();
    },
    flush: () => areas.flushUpTo(last),
    damage: () => areas.damage,
    async close() {
      closing.abort();
      await flushing;
      await areas
        .flushUpTo(Number.MAX_SAFE_INTEGER)
        .catch((error: unknown) =>
          logger.warn({ err: error }, 'cannot flush the journal; its commits will be recovered at the next start'),
        );
      await journal.close();
      await table.close();
    },
  };
}

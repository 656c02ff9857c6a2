import type { Clock } from '../../platform/clock.ts';
import type { Logger } from '../../platform/logger.ts';
import type { CommitStore, EncodedCommit, HeadSlice, LmdbStore } from './store.ts';
import { decodeStored, encodeHead, encodedCommit } from './store.ts';
import { frameBytes } from './journal.ts';
import type { Journal, StoredCommits } from './journal.ts';
import { AppendOutcomeUnknown, LogCorrupt, LogUnavailable } from '../event-log.ts';
import type { StreamHead } from '../event-log.ts';
import type { StreamName } from '../ids.ts';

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

/** What one area of the journal holds, in memory. */
interface Area {
  readonly commits: EncodedCommit[];
  readonly heads: Map<StreamName, StreamHead>;
  indexed: number | undefined;
}

const emptyArea = (): Area => ({ commits: [], heads: new Map(), indexed: undefined });

/**
 * The two areas of the journal: one is filled by appends while the commits of the other move to the table.
 * What is not in the table yet is read from here.
 */
export class JournalAreas {
  readonly #table: CommitStore;
  readonly #journal: Journal;
  #filling = emptyArea();
  #moving: Area | undefined;
  #move: Promise<void> | undefined;
  /** Set once it is not known what the table holds. Nothing is written after that. */
  broken: AppendOutcomeUnknown | undefined;

  constructor(table: CommitStore, journal: Journal) {
    this.#table = table;
    this.#journal = journal;
  }

  get isEmpty(): boolean {
    return this.#moving === undefined && this.#filling.commits.length === 0;
  }

  /** No area is free while one is on its way. */
  get isMoving(): boolean {
    return this.#moving !== undefined || this.#move !== undefined;
  }

  get indexed(): number | undefined {
    return this.#filling.indexed ?? this.#moving?.indexed;
  }

  head(stream: StreamName): StreamHead | undefined {
    return this.#filling.heads.get(stream) ?? this.#moving?.heads.get(stream);
  }

  commit(number: number): Uint8Array | undefined {
    for (const area of [this.#filling, this.#moving]) {
      const first = area?.commits[0]?.recorded.commit;
      if (first !== undefined && number >= first) return area?.commits[number - first]?.encoded;
    }
    return undefined;
  }

  /** Call this before the journal writes the group, so that the group moves together with the area in which it stands. */
  add(group: readonly EncodedCommit[], slice: HeadSlice | undefined): void {
    for (const commit of group) this.#filling.commits.push(commit);
    for (const [stream, head] of slice?.heads ?? []) this.#filling.heads.set(stream, head);
    this.#filling.indexed = slice?.indexed ?? this.#filling.indexed;
  }

  /**
   * Moves one area to the table: one that failed before, otherwise the one that was filled until now. The other one takes appends as soon as this begins.
   * @throws {LogUnavailable} when it can be tried again. @throws {AppendOutcomeUnknown}
   */
  move(): Promise<void> {
    this.#move ??= this.#moveOldest().finally(() => (this.#move = undefined));
    return this.#move;
  }

  /** Moves all commits up to this one. Later ones may stay, so that busy writers do not keep the caller waiting. */
  async moveUpTo(commit: number): Promise<void> {
    while (((this.#moving ?? this.#filling).commits[0]?.recorded.commit ?? Infinity) <= commit) await this.move();
  }

  async #moveOldest(): Promise<void> {
    if (this.broken) throw this.broken;
    if (this.isEmpty) return;
    if (this.#moving === undefined) {
      this.#moving = this.#filling;
      this.#filling = emptyArea();
      this.#journal.turn();
    }
    const { commits, heads, indexed } = this.#moving;
    const slice = heads.size === 0 && indexed === undefined ? undefined : { heads: [...heads], indexed };
    try {
      if (!(await this.#table.write(commits, slice)))
        throw new AppendOutcomeUnknown(`another process writes ${this.#table.path}: only one may`);
    } catch (error) {
      if (!(error instanceof AppendOutcomeUnknown)) throw error;
      // What is not in the table can be tried again, since the journal has it. What is there may not be on disk.
      if (this.#table.last() === commits[0]!.recorded.commit - 1) throw new LogUnavailable(error.message, { cause: error });
      throw (this.broken = error);
    }
    this.#moving = undefined;
  }
}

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

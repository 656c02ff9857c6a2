import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { systemClock } from '../../platform/clock.ts';
import type { Clock } from '../../platform/clock.ts';
import type { Logger } from '../../platform/logger.ts';
import type { Metrics } from '../../platform/metrics.ts';
import type { Random } from '../../platform/random.ts';
import { syncPath } from '../../platform/disk/sync-path.ts';
import { LogCorrupt } from '../event-log.ts';
import type { EventLog, ExpectedVersion } from '../event-log.ts';
import { newLogId, newNamespace } from '../ids.ts';
import type { LogId, StreamName } from '../ids.ts';
import { isFull, openFailure } from './failures.ts';
import { createJournaledStore } from './journal/journaled-store.ts';
import { createReadingStore, recoverFrom } from './journal/recovery.ts';
import { openJournal, readJournal } from './journal/journal.ts';
import { decodeHead } from './format.ts';
import { openLmdbStore } from './store.ts';
import type { LmdbStore, LmdbStoreOptions } from './store.ts';
import { createStoredImport } from './import.ts';
import { createStoredLog } from './stored-log.ts';
import type { CopiedLog, LogImport } from '../copy/log-import.ts';
import { refuseUnfinishedCopy } from '../log-about.ts';
import type { EventTypes } from '../event-types.ts';

export interface LmdbLogOptions {
  readonly eventTypes: EventTypes;
  /** Made if it is missing. Only one process may write: the caller holds the lock of the data directory. */
  readonly directory: string;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics?: Metrics;
  readonly clock?: Clock;
  /** For a second process: it follows what the first one appends, and writes nothing itself. */
  readonly readOnly?: boolean;
  /** Called when the log has stopped for good, since it is not known what is on disk. Only a new start of the process helps. */
  readonly onStopped?: (error: Error) => void;
}

export interface LmdbEventLog extends EventLog {
  /** Number of the last commit, which is also how many there are. */
  readonly commitCount: number;
  /** Where the index says that a stream ends; undefined when the index does not reach commit `last` yet. To check the index, which has no checksums. */
  indexedHead(stream: StreamName, last: number): ExpectedVersion | undefined;
  /**
   * Writes a copy of the log's file as of one moment, synced, readable by its owner alone. Appends go on. `path` must not exist.
   * `copy` writes the file in our place, such as in another process. It is called once the journal's commits are in the log's file.
   */
  backup(path: string, copy?: (path: string) => Promise<void>): Promise<void>;
}

/** The file in the log's directory. LMDB keeps its lock table beside it. */
export const logFileName = 'log.mdb';

/** Holds the newest commits, which are not in the log's file yet. */
export const journalFileName = 'journal';

/**
 * Opens the embedded log. An append resolves when it is on disk. All appends that come during one sync share the next.
 * @throws {LogUnavailable} with the cure when it cannot be opened. @throws {LogCorrupt}
 */
export async function openLmdbLog(options: LmdbLogOptions): Promise<LmdbEventLog> {
  const { directory, eventTypes, random, logger, readOnly = false, clock = systemClock, metrics, onStopped } = options;
  const path = join(directory, logFileName);
  if (!readOnly) await makeDirectory(directory);
  const aboutNew = () => ({ id: newLogId(random), namespace: newNamespace(random) });
  const store = await openWithJournal({ directory, eventTypes, path, readOnly, logger, aboutNew }, clock);
  try {
    refuseUnfinishedCopy(store.about, path);
    const log = createStoredLog(store, { readOnly, clock, logger, ...(metrics && { metrics }), ...(onStopped && { onStopped }) });
    logger.info({ logId: log.id, commits: store.last(), directory, readOnly }, 'event log open');
    return {
      ...log,
      get commitCount() {
        return store.last();
      },
      indexedHead(stream, last) {
        if (store.indexed() < last) return undefined;
        const bytes = store.head(stream);
        return bytes === undefined ? 'no-stream' : decodeHead(store.id, bytes);
      },
      readOnlyReason: async () => ((await isFull(directory)) ? 'its disk is full. Make room, then it goes on' : undefined),
      backup: (to, copy) => store.backup(to, copy),
    };
  } catch (error) {
    await store.close();
    throw await openFailure(error, directory);
  }
}

/**
 * Gives a restored copy an id of its own. The original may go on, and the same position would then mean two things.
 * Streams, versions and user ids stay. Locking as for the log. @throws {LogUnavailable} @throws {LogCorrupt}
 */
export async function renewLogId({ directory, eventTypes, random, logger }: Omit<LmdbLogOptions, 'readOnly'>): Promise<LogId> {
  const path = join(directory, logFileName);
  const aboutNew = () => {
    throw new LogCorrupt(`${path} is not an event log of Starling`);
  };
  const store = await openWithoutJournal({ directory, eventTypes, path, readOnly: false, logger, aboutNew });
  const id = newLogId(random);
  try {
    await store.writeAbout({ ...store.about, id });
  } finally {
    await store.close();
  }
  return id;
}

/**
 * Opens an embedded log to copy `source` into: a new one, or what an earlier copy of the same source has left. Locking as for the log.
 * @throws {LogUnavailable} when another log stands there. @throws {LogCorrupt}
 */
export async function openLmdbImport(options: Omit<LmdbLogOptions, 'readOnly'> & { readonly source: CopiedLog }): Promise<LogImport> {
  const { directory, eventTypes, random, logger, source } = options;
  const path = join(directory, logFileName);
  await makeDirectory(directory);
  const aboutNew = () => ({
    id: source.dense ? source.id : newLogId(random),
    namespace: source.namespace,
    copyOf: source.id,
    copyUnfinished: true,
  });
  const store = await openWithoutJournal({ directory, eventTypes, path, readOnly: false, logger, aboutNew });
  try {
    return createStoredImport(store, source);
  } catch (error) {
    await store.close();
    throw await openFailure(error, directory);
  }
}

/** The table with its journal, for a log. */
async function openWithJournal(options: LmdbStoreOptions, clock: Clock): Promise<LmdbStore> {
  const { directory, readOnly, logger } = options;
  const path = join(directory, journalFileName);
  const store = readOnly ? await openLmdbStore(options) : await openWithoutJournal(options);
  try {
    if (readOnly) return createReadingStore(store, () => readJournal(path, store.id));
    const journal = await openJournal(path, { logId: store.id, clock });
    await syncPath(directory);
    return createJournaledStore(store, journal, { clock, logger });
  } catch (error) {
    await store.close();
    throw await openFailure(error, directory);
  }
}

/** The table alone, after everything in the journal was moved to it. */
async function openWithoutJournal(options: LmdbStoreOptions): Promise<LmdbStore> {
  const store = await openLmdbStore(options);
  try {
    await recoverFrom(readJournal(join(options.directory, journalFileName), store.id), store);
    return store;
  } catch (error) {
    await store.close();
    throw await openFailure(error, options.directory);
  }
}

async function makeDirectory(directory: string): Promise<void> {
  await mkdir(directory, { recursive: true, mode: 0o700 }).catch(async (error: unknown) => {
    throw await openFailure(error, directory);
  });
}

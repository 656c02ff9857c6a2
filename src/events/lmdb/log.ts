import { mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { systemClock, type Clock } from '../../platform/clock.ts';
import type { Logger } from '../../platform/logger.ts';
import type { Metrics } from '../../platform/metrics.ts';
import type { Random } from '../../platform/random.ts';
import { syncPath } from '../../platform/disk/sync-path.ts';
import { LogCorrupt, type EventLog, type ExpectedVersion } from '../event-log.ts';
import { newLogId, newNamespace, type LogId, type StreamName } from '../ids.ts';
import { isFull, toOpenError } from './failures.ts';
import { copyLogFile, type CopyOptions, type LogFindings } from './backup/copy-file.ts';
import { isMissingOrEmpty } from './check-file.ts';
import { lostLog, unlessDamaged } from './damage.ts';
import { checkStructure } from './reader.ts';
import { cleanUpAfterCrash, createEditionFiles } from './editions/files.ts';
import { followEditions } from './editions/follow.ts';
import { createWritableLog, type LogAndStore, type LogPorts } from './editions/writable-log.ts';
import { recoverFrom } from './journal/recovery.ts';
import { openJournal, readJournal, type Journal } from './journal/journal.ts';
import { decodeHead, journalFileName, logFileName } from './format.ts';
import { openLmdbStore, type LmdbStore, type LmdbStoreOptions } from './store.ts';
import { createStoredImport } from './import.ts';
import { createStoredLog } from './stored-log.ts';
import type { SourceLog, LogImport } from '../copy/log-import.ts';
import { rejectUnfinishedCopy } from '../log-descriptor.ts';
import type { EventTypes } from '../event-types.ts';

export interface LmdbLogOptions {
  readonly eventTypes: EventTypes;
  /** Created if it is missing. Only one process may write, so the caller must hold the data directory's lock. */
  readonly directory: string;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics?: Metrics;
  readonly clock?: Clock;
  /** Lets a second process follow the log while another process writes it. */
  readonly readOnly?: boolean;
  /** Called if the log stops after a write with an unknown outcome. The process must then be restarted. */
  readonly onStopped?: (error: Error) => void;
}

export interface LmdbEventLog extends EventLog {
  /** The number of commits, which is also the number of the last one. */
  readonly commitCount: number;
  /**
   * Returns a stream's head according to the index, or undefined if the index does not cover commit `last` yet. Used to verify the index,
   * which has no checksums. A damaged entry counts as a missing one.
   */
  indexedHead(stream: StreamName, last: number): ExpectedVersion | undefined;
  /** Describes any damage to the file's own structures, which reading the commits and the index does not reveal. */
  findStructuralDamage(): string | undefined;
  /**
   * Writes a consistent, synced copy of the log file that only its owner can read, without blocking appends. `path` must not exist.
   * Returns the damage that it met.
   */
  backup(path: string, options?: BackupOptions): Promise<LogFindings>;
}

interface BackupOptions extends Pick<CopyOptions, 'signal' | 'pauseIfDue'> {
  /** Replaces `copyLogFile`, for example to run it in another process. */
  readonly copy?: ((path: string) => Promise<LogFindings>) | undefined;
}

export { journalFileName, logFileName };

/**
 * Opens the embedded log. An append resolves once it is on disk, and all appends that arrive during one sync share the next.
 * @throws {LogUnavailable} with a suggested fix if the log cannot be opened.
 * @throws {LogCorrupt}
 */
export async function openLmdbLog(options: LmdbLogOptions): Promise<LmdbEventLog> {
  const { directory, eventTypes, random, logger, readOnly = false, clock = systemClock, metrics, onStopped } = options;
  const path = join(directory, logFileName);
  if (!readOnly) await createDirectory(directory);
  const describeNew = () => ({ id: newLogId(random), namespace: newNamespace(random) });
  const file = { directory, eventTypes, path, logger, describeNew };
  const ports = { clock, logger, ...(metrics && { metrics }), ...(onStopped && { onStopped }) };
  const { log, store, writer } = await (readOnly ? openReader(file, ports) : openWriter(file, ports));
  try {
    rejectUnfinishedCopy(store.descriptor, path);
    logger.info({ logId: log.id, commits: store.last(), directory, readOnly }, 'event log open');
    return {
      ...log,
      get commitCount() {
        return store.last();
      },
      indexedHead(stream, last) {
        if (store.indexed() < last) return undefined;
        const bytes = unlessDamaged(() => store.head(stream));
        return bytes === undefined ? 'no-stream' : decodeHead(store.id, bytes);
      },
      findStructuralDamage() {
        let found: string | undefined;
        unlessDamaged(
          () => checkStructure(path),
          ({ message }) => (found = message),
        );
        return found;
      },
      async readOnlyReason() {
        return (await isFull(directory)) ? 'its disk is full. Free some space, and writes will resume' : writer?.damage()?.message;
      },
      async backup(to, { signal, pauseIfDue, copy = () => copyLogFile(to, { directory, eventTypes, signal, pauseIfDue }) } = {}) {
        // If this fails, the copy takes the newest commits from the journal.
        await writer?.flush().catch(() => undefined);
        const findings = await copy(to);
        if (!findings.hasUnknownHead || writer === undefined) return findings;
        // This process still knows the heads that are not in the index yet.
        await writer.flushIndex();
        await rm(to);
        return copy(to);
      },
    };
  } catch (error) {
    await store.close();
    throw await toOpenError(error, directory);
  }
}

/**
 * Gives a restored log a new id. The original may keep growing, and the same position would then refer to two different events.
 * Streams, versions and user ids are unchanged. The caller must hold the directory's lock.
 * @throws {LogUnavailable}
 * @throws {LogCorrupt}
 */
export async function renewLogId({ directory, eventTypes, random, logger }: Omit<LmdbLogOptions, 'readOnly'>): Promise<LogId> {
  const path = join(directory, logFileName);
  const describeNew = () => {
    throw new LogCorrupt(`${path} is not a Starling event log`);
  };
  const store = await openWithoutJournal({ directory, eventTypes, path, logger, describeNew });
  const id = newLogId(random);
  try {
    await store.writeDescriptor({ ...store.descriptor, id });
  } finally {
    await store.close();
  }
  return id;
}

/**
 * Opens an embedded log as the target of a copy of `source`, or resumes an earlier copy. The caller must hold the directory's lock.
 * @throws {LogUnavailable} if the directory contains a different log.
 * @throws {LogCorrupt}
 */
export async function openLmdbImport(options: Omit<LmdbLogOptions, 'readOnly'> & { readonly source: SourceLog }): Promise<LogImport> {
  const { directory, eventTypes, random, logger, source } = options;
  const path = join(directory, logFileName);
  await createDirectory(directory);
  const describeNew = () => ({
    id: source.dense ? source.id : newLogId(random),
    namespace: source.namespace,
    copyOf: source.id,
    copyUnfinished: true,
  });
  const store = await openWithoutJournal({ directory, eventTypes, path, logger, describeNew });
  try {
    return createStoredImport(store, source);
  } catch (error) {
    await store.close();
    throw await toOpenError(error, directory);
  }
}

async function openReader(options: LmdbStoreOptions, ports: LogPorts): Promise<LogAndStore> {
  const { directory } = options;
  let store: LmdbStore | undefined;
  try {
    assertNotLost(options);
    store = followEditions(options, (id) => readJournal(join(directory, journalFileName), id));
    return { store, log: createStoredLog(store, { ...ports, readOnly: true }) };
  } catch (error) {
    await store?.close();
    throw await toOpenError(error, directory);
  }
}

async function openWriter(options: LmdbStoreOptions, ports: LogPorts): Promise<LogAndStore> {
  const { directory } = options;
  const table = await openWithoutJournal(options);
  let journal: Journal | undefined;
  try {
    journal = await openJournal(join(directory, journalFileName), { logId: table.id, clock: ports.clock });
    await syncPath(directory);
    return createWritableLog({ table, journal, files: createEditionFiles(options, table.descriptor) }, ports);
  } catch (error) {
    await journal?.close();
    await table.close();
    throw await toOpenError(error, directory);
  }
}

/** Opens only the table, after recovering any commits from the journal. */
async function openWithoutJournal(options: LmdbStoreOptions): Promise<LmdbStore> {
  try {
    assertNotLost(options);
    // This comes before recovery, because an abandoned draft may occupy the space that it needs.
    await cleanUpAfterCrash(options);
  } catch (error) {
    throw await toOpenError(error, options.directory);
  }
  const store = await openLmdbStore(options);
  try {
    await recoverFrom(readJournal(join(options.directory, journalFileName), store.id), store);
    return store;
  } catch (error) {
    await store.close();
    throw await toOpenError(error, options.directory);
  }
}

/** The journal is created after the log's file, so it proves that there was a log. */
function assertNotLost({ directory, path }: LmdbStoreOptions): void {
  if (isMissingOrEmpty(path) && !isMissingOrEmpty(join(directory, journalFileName))) throw lostLog(path);
}

async function createDirectory(directory: string): Promise<void> {
  await mkdir(directory, { recursive: true, mode: 0o700 }).catch(async (error: unknown) => {
    throw await toOpenError(error, directory);
  });
}

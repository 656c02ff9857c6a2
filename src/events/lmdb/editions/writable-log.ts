import { Semaphore } from '../../../platform/semaphore.ts';
import type { DraftEdition, LogEditions } from '../../editions.ts';
import { AppendOutcomeUnknown, LogUnavailable, type EventLog } from '../../event-log.ts';
import type { Journal } from '../journal/journal.ts';
import { createJournaledStore, type JournaledStore } from '../journal/journaled-store.ts';
import type { LmdbStore } from '../store.ts';
import { createStoredLog, type StoredLog, type StoredLogOptions } from '../stored-log.ts';
import { delegateTo } from './delegate.ts';
import { createDraft, toEditionError, type DraftPorts } from './draft.ts';
import type { EditionFiles } from './files.ts';
import { findSpaceShortage } from './space.ts';

export interface LogStorage {
  readonly table: LmdbStore;
  /** Must be empty. */
  readonly journal: Journal;
  readonly files: EditionFiles;
}

export type LogPorts = Omit<StoredLogOptions, 'readOnly'>;

export interface LogAndStore {
  readonly log: EventLog;
  readonly store: LmdbStore;
  /** Absent if the log is read-only. */
  readonly writer?: Pick<JournaledStore, 'flush' | 'damage'> & Pick<StoredLog, 'flushIndex'>;
}

/** Assembles the log of the writing process: a journal in front of a table, which a new edition can replace. */
export function createWritableLog({ table, journal, files }: LogStorage, ports: LogPorts): LogAndStore {
  let current = table;
  const currentTable = delegateTo(() => current);
  const store = createJournaledStore(currentTable, journal, ports);
  const { pauseAppends, reload, flushIndex, ...log } = createStoredLog(store, { ...ports, readOnly: false });

  async function switchTo(draft: LmdbStore): Promise<LmdbStore> {
    const former = current;
    // Both editions are then complete without the journal, so a crash may leave either of them.
    await store.emptyJournal();
    await files.install(draft);
    try {
      current = draft;
      reload();
      return former;
    } catch (cause) {
      // The log stops, and the caller closes the draft.
      current = former;
      throw new AppendOutcomeUnknown(`the new edition of ${table.path} cannot be read: restart the process`, { cause });
    }
  }

  const { close, ...editions } = createEditions({ ...ports, live: store, files, pauseAppends, switchTo });
  return {
    store,
    writer: { flush: store.flush, damage: store.damage, flushIndex },
    log: { ...log, editions, close: () => close(log.close) },
  };
}

/** Allows one draft at a time. */
function createEditions(ports: DraftPorts): LogEditions & { close(closeLog: () => Promise<void>): Promise<void> } {
  const { files } = ports;
  const lock = new Semaphore(1);
  let draft: DraftEdition | undefined;
  let isClosed = false;

  async function removeOthers(): Promise<void> {
    if (isClosed) throw new LogUnavailable('the log is closed');
    await draft?.discard();
    draft = undefined;
    await files.removeOthers();
  }

  async function begin(): Promise<DraftEdition> {
    await removeOthers();
    const shortage = await findSpaceShortage(files, 0);
    if (shortage !== undefined) throw new LogUnavailable(shortage);
    try {
      return (draft = createDraft(await files.createDraft(), ports));
    } catch (error) {
      await files.removeOthers();
      throw error;
    }
  }

  const exclusively = <T>(work: () => Promise<T>) => lock.run(work).catch((error: unknown) => Promise.reject(toEditionError(error)));
  return {
    size: () => files.size(),
    obstacle: async () => findSpaceShortage(files, await files.size()),
    begin: () => exclusively(begin),
    removeOthers: () => exclusively(removeOthers),
    close: (closeLog) =>
      lock.run(async () => {
        isClosed = true;
        // The draft reads from the log, so it must stop first.
        if (draft) await draft.discard();
        await closeLog();
      }),
  };
}

import { dirname } from 'node:path';
import type { Clock } from '../../../platform/clock.ts';
import type { Logger } from '../../../platform/logger.ts';
import { repeat } from '../../../platform/repeat.ts';
import { Semaphore } from '../../../platform/semaphore.ts';
import type { DraftEdition } from '../../editions.ts';
import { LogCorrupt, LogUnavailable } from '../../event-log.ts';
import { appendsPerGroupMax } from '../append-queue.ts';
import type { CommitStore, LmdbStore } from '../store.ts';
import { createStoredLog } from '../stored-log.ts';
import { createDraftWriter } from './draft-writer.ts';
import type { EditionFiles } from './files.ts';
import { findSpaceShortage } from './space.ts';

/** Bounds the length of a pause. Only one group is appended between two pauses, so the draft always catches up. */
const commitsPerStepMax = 4 * appendsPerGroupMax;

/** How often free space is checked while a draft exists, because other programs can fill the disk too. */
export const spaceCheckMs = 500;

export interface DraftPorts {
  readonly live: CommitStore;
  readonly files: EditionFiles;
  readonly clock: Clock;
  readonly logger: Logger;
  pauseAppends(work: () => Promise<void>): Promise<void>;
  /** Makes a complete draft the current edition, and returns the former one. Appends must be paused. */
  switchTo(draft: LmdbStore): Promise<LmdbStore>;
}

/** Implements a draft on an empty store. After any failure, the draft deletes itself. */
export function createDraft(store: LmdbStore, { live, files, clock, logger, pauseAppends, switchTo }: DraftPorts): DraftEdition {
  const log = createStoredLog({ ...store, close: () => Promise.resolve() }, { readOnly: true, clock, logger });
  const writer = createDraftWriter(live, store, assertWritable);
  const lock = new Semaphore(1);
  let former: LmdbStore | undefined;
  /** The error with which the caller canceled the switch. */
  let veto: unknown;
  let closeReason: string | undefined;
  let closed: Promise<void> | undefined;

  const stopChecking = repeat({ clock, logger }, { intervalMs: spaceCheckMs, failure: 'cannot check the free disk space' }, async () => {
    const shortage = await findSpaceShortage(files, 0);
    if (shortage === undefined) return;
    logger.warn({ reason: shortage }, 'abandoning the copy of the event log');
    void close(shortage);
  });

  async function assertWritable(bytes: number): Promise<void> {
    const reason = closeReason ?? (await findSpaceShortage(files, bytes));
    if (reason !== undefined) throw new LogUnavailable(reason);
  }

  /** Deletes whichever edition is not the current one. Work in progress stops before its next write. */
  function close(reason = 'the draft of the event log is closed'): Promise<void> {
    closeReason ??= reason;
    closed ??= lock.run(async () => {
      await stopChecking();
      await log.close();
      await (former ?? store).close();
      // `LogEditions.removeOthers` and the next start both try again.
      await files.removeOthers().catch((error: unknown) => logger.warn({ err: error }, 'cannot delete a copy of the event log'));
    });
    return closed;
  }

  async function runOrClose<T>(work: () => Promise<T>): Promise<T> {
    try {
      if (closeReason !== undefined) throw new LogUnavailable(closeReason);
      return await lock.run(work);
    } catch (error) {
      await close();
      throw error === veto ? error : toEditionError(error);
    }
  }

  async function activate(confirm?: () => Promise<void>): Promise<{ pausedMs: number }> {
    let pausedMs = 0;
    while (former === undefined) {
      const lagGoal = writer.lag() - commitsPerStepMax / 2;
      await writer.catchUp(commitsPerStepMax);
      // Pause for the last step, and also while writers are so fast that the draft would never reach it.
      while (former === undefined && (writer.lag() <= commitsPerStepMax || writer.lag() > lagGoal)) {
        await pauseAppends(async () => {
          const startedAt = clock.monotonicMs();
          await writer.catchUp(commitsPerStepMax);
          if (writer.lag() === 0) {
            await confirm?.().catch((error: unknown) => Promise.reject((veto = error)));
            former = await switchTo(store);
          }
          pausedMs = Math.max(pausedMs, clock.monotonicMs() - startedAt);
        });
      }
    }
    // The store now belongs to the log, so calls that are waiting for the lock must not write to it.
    void close();
    return { pausedMs };
  }

  return {
    log,
    directory: dirname(store.path),
    append: (commits) => runOrClose(() => writer.append(commits)),
    activate: (confirm) => runOrClose(() => activate(confirm)).finally(close),
    discard: () => close(),
  };
}

export function toEditionError(error: unknown): LogUnavailable | LogCorrupt {
  if (error instanceof LogUnavailable || error instanceof LogCorrupt) return error;
  return new LogUnavailable(`the event log cannot be rewritten: ${(error as Error).message}`, { cause: error });
}

import { limits } from '../../../../config/limits.ts';
import type { UserId } from '../../../../events/ids.ts';
import { hasCode } from '../../../../gateway/errors.ts';
import { shortHash } from '../../stores/actors/commands.ts';
import { FetchFailed } from '../../protocol/fetch-failed.ts';
import type { FederatingServices } from '../../server/services.ts';
import { enqueueTasks, type Task } from '../../delivery/tasks/task.ts';
import { applyEntry } from './apply.ts';
import { deleteEntries, findNextEntry, finishEntry, pauseEntries, retryEntry, type Entry } from './queries.ts';

// An import is a chain of tasks, each of which handles one entry and queues the next. A task is identified by its entry, and the queue stores
// equal tasks once, so the chains that several requests or a crash have started merge into one.

/** The waits before a server that has not responded is asked again. */
const retryAfterMs = [60_000, 900_000];
const rateLimitPauseMsMin = 60_000;
/** Any entry can cause a lookup, so an import keeps to the limit for lookups. */
const paceMs = 60_000 / limits.lookupsPerMinuteMax;

const stepOf = ({ kind, address, dueAt }: Entry): string => shortHash(`${kind} ${address} ${dueAt}`);

export const listImportTask: Task<{ readonly userId: UserId; readonly step: string }> = {
  name: 'import list entry',
  async run(services, { userId, step }) {
    const entry = await findNextEntry(services.database, userId);
    if (entry && stepOf(entry) === step) {
      await applyEntry(services, entry).then(
        (outcome) => finishEntry(services.database, entry, outcome),
        (error: unknown) => handleError(services, entry, error),
      );
    }
    await continueImport(services, userId);
  },
};

export async function continueImport(services: FederatingServices, userId: UserId): Promise<void> {
  const next = await findNextEntry(services.database, userId);
  if (next === undefined) return;
  const [input, delayMs] = [{ userId, step: stepOf(next) }, Math.max(next.waitMs, paceMs)];
  await enqueueTasks(services, listImportTask, [{ input, host: `import of ${userId}`, userId, delayMs }]);
}

function handleError({ database, maskError }: FederatingServices, entry: Entry, error: unknown): Promise<void> {
  // The user has been suspended or deleted.
  if (hasCode(error, 'UNAUTHENTICATED')) return deleteEntries(database, entry.userId);
  if (hasCode(error, 'RATE_LIMITED'))
    return pauseEntries(database, entry, Math.max(Number(maskError(error).extensions?.['retryAfterMs'] ?? 0), rateLimitPauseMsMin));
  if (!(error instanceof FetchFailed)) throw error;
  if (error.kind !== 'unavailable') return finishEntry(database, entry, error.kind === 'refused' ? 'NOT_ALLOWED' : 'NOT_FOUND');
  const afterMs = retryAfterMs[entry.failures];
  return afterMs === undefined ? finishEntry(database, entry, 'UNREACHABLE') : retryEntry(database, entry, afterMs);
}

import type { RecordedCommit } from '../../events/event-log.ts';
import { createPauser } from '../../platform/throttle.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';
import { requireReadSide } from '../runtime/operation.ts';
import { readCommits } from '../log-copy/read-commits.ts';
import { compareLiveData } from './checks/compare-live-data.ts';
import { requireEditions } from './preconditions.ts';
import { rebuildTables } from './rebuild-tables.ts';
import { redactLog, type EventCounts, type LockedErasure, type PlannedErasure } from './redact-log.ts';

/**
 * Writes a redacted edition of the log, and switches to it if it gives the same live data. Both checks read the copy back from storage.
 * The tables are swapped before the log. Their rows are equal, so they are valid for either edition if the run ends in between.
 */
export async function replaceLog(erasure: LockedErasure): Promise<{ readonly events: EventCounts; readonly pausedMs: number }> {
  const { node, scope, operation, assertLockHeld } = erasure;
  const { database } = requireReadSide(node);
  const draft = await requireEditions(node.log).begin();
  try {
    const events = await redactLog(erasure, 'copying the log', (commits) => draft.append(commits));
    const pauseIfDue = createPauser(node.throttle, node.clock);
    await compareLiveData({ original: node.log, copy: draft.log, cutoff: scope.cutoff, now: scope.now, database, operation, pauseIfDue });
    await rebuildTables(erasure, draft, () => visitCommitsAfter(erasure, scope.cutoff, (commits) => draft.append(commits)));
    if (draft.prepare) operation.report({ phase: 'waiting for NATS to sync the copy', done: 0, total: 0, unit: 'commits' });
    await draft.prepare?.(operation.signal);

    operation.report({ phase: 'switching to the copy', done: 0, total: 0, unit: 'commits' });
    const checked = await assertNoLateHold(erasure, scope.cutoff);
    await assertLockHeld();
    operation.signal.throwIfAborted();
    // Writers may be paused during the final check, so it covers only the newest commits.
    return { events, ...(await draft.activate(async () => void (await assertNoLateHold(erasure, checked)))) };
  } catch (error) {
    await draft
      .discard()
      .catch((cause: unknown) => node.logger.warn({ error: String(cause) }, 'could not delete the copy of the log: the next erasure will'));
    throw error;
  }
}

/** Fails if a commit that arrived during the run needs erased content. Returns the last commit that it checked. */
function assertNoLateHold(erasure: PlannedErasure, after: number): Promise<number> {
  return visitCommitsAfter(erasure, after, (commits) => {
    const hold = commits.map((commit) => erasure.plan.lateHold(commit)).find(Boolean);
    if (hold)
      throw new OperationFailed(
        'ERASURE_HELD',
        `a report or an appeal that arrived during the run (${hold.id}) needs deleted content. Nothing was erased: run "starling erase" again to erase the rest`,
      );
  });
}

/** Reads up to the current end of the log, and returns the number of that commit. */
async function visitCommitsAfter(
  { node: { log }, operation }: PlannedErasure,
  after: number,
  visit: (commits: readonly RecordedCommit[]) => Promise<void> | void,
): Promise<number> {
  const last = (await log.tail())!.position.commit;
  for await (const batch of readCommits(log, { logId: log.id, commit: after, index: 0 }, last, operation.signal)) await visit(batch);
  return last;
}

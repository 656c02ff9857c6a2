import { rm } from 'node:fs/promises';
import type { Node } from '../../node/node.ts';
import { withoutTimeouts } from '../../projections/postgres/database.ts';
import { withReplayLock } from '../../projections/replay/replay.ts';
import { snapshotFolder } from '../../projections/snapshot/format.ts';
import { waitForBackups } from '../backup/cluster-lock.ts';
import type { OperationContext } from '../runtime/context.ts';
import { requireReadSide } from '../runtime/operation.ts';
import { withoutBackups } from '../runtime/log-file-lock.ts';
import { eraseLeftovers } from './cleanup/erase-leftovers.ts';
import { scrubDatabase } from './cleanup/scrub-database.ts';
import { eraseSnapshots } from './erase-snapshots.ts';
import { recordAttempt, recordCompletion } from './history.ts';
import { assertNoObstacle, requireEditions, waitForReadModels } from './preconditions.ts';
import { replaceLog } from './replace-log.ts';
import { chooseScope, planFor } from './scope.ts';
import { summarize, type ErasureSummary } from './summary.ts';
import type { ErasureScope } from './plan.ts';
import { buildSnapshots } from '../snapshots/build.ts';
import { eraseOldVersions } from './cleanup/old-versions.ts';

// An erasure replaces every file that can hold deleted content, while the system keeps serving:
//   1. Scan the log to find what is due.
//   2. Copy the log with that content redacted, prove that the copy gives the same live data, and switch to it (`replace-log.ts`).
//   3. Delete the old log, the snapshots, the images and PostgreSQL's dead rows. The actors' snapshots are rebuilt from the new log.
//   4. Record the completion in the log.
//
// A run never resumes. Every step can be repeated, so the next run simply starts again, whichever step a crash interrupted.

export interface ErasureReport extends ErasureSummary {
  readonly images: number;
  /** What Starling cannot erase on this system, as sentences for the operator. */
  readonly remains: readonly string[];
  /** How long writers waited for the switch to the new log. */
  readonly pausedMs: number;
  readonly seconds: number;
}

export interface ErasureOptions {
  readonly graceMs: number;
  readonly operation: OperationContext;
  /** Decides what to erase. The run does not trust the result. */
  readonly createPlan?: typeof planFor;
}

/**
 * @throws {ReplayRunning} if a replay or another erasure is running.
 * @throws {OperationFailed}
 * @throws {LogUnavailable}
 */
export async function erase(node: Node, options: ErasureOptions): Promise<ErasureReport> {
  requireEditions(node.log);
  return withReplayLock(withoutTimeouts(requireReadSide(node).database), (assertLockHeld) =>
    withoutBackups(node, options.operation, async () => {
      if (!node.embeddedLog) await waitForBackups({ ...node, ...requireReadSide(node) }, options.operation);
      const scope = await chooseScope(node, options.graceMs);
      return recordAttempt(node, scope.deletedBy, options.operation, () => runSteps(node, scope, options, assertLockHeld));
    }),
  );
}

async function runSteps(
  node: Node,
  scope: ErasureScope,
  options: ErasureOptions,
  assertLockHeld: () => Promise<void>,
): Promise<ErasureReport> {
  const { operation, createPlan = planFor } = options;
  const editions = requireEditions(node.log);
  const startedMs = node.clock.monotonicMs();
  // What an interrupted run left behind would count against the free space.
  await editions.removeOthers(operation.signal);
  await assertNoObstacle(node);
  await waitForReadModels(node, operation);
  // A snapshot that a restore has left, and that no runner has loaded, belongs to the old edition.
  await rm(node.directory.inside(snapshotFolder), { recursive: true, force: true });
  const plan = await createPlan(node, scope, operation);
  const { events, pausedMs } = await replaceLog({ node, plan, scope, operation, assertLockHeld });
  operation.report({ phase: 'deleting the old log', done: 0, total: 0, unit: 'files' });
  await editions.removeOthers(operation.signal);
  await eraseSnapshots(node, operation.signal);
  // Snapshots only save time, so a failure must not keep the rest from being erased.
  await buildSnapshots(node, operation).catch((error: unknown) => {
    operation.signal.throwIfAborted();
    node.logger.warn({ error: String(error) }, 'the actor snapshots could not be rebuilt; an actor node will try again');
  });
  const { images, ...leftovers } = await eraseLeftovers(node, plan, scope, operation);
  const remains = [...leftovers.remains, ...(await scrubDatabase(node, operation)).remains];
  // This comes last, so that a missing permission keeps nothing else from being erased.
  await eraseOldVersions(node, operation);
  const summary = await summarize(node, plan, scope, events);
  await recordCompletion(node, scope, summary.holds.length);
  const seconds = (node.clock.monotonicMs() - startedMs) / 1000;
  node.logger.info({ cutoff: scope.cutoff, events, images, holds: plan.holds(), remains, pausedMs, seconds }, 'erasure completed');
  return { ...summary, images, remains, pausedMs, seconds };
}

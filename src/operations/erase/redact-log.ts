import { isDeepStrictEqual } from 'node:util';
import type { RecordedCommit } from '../../events/event-log.ts';
import type { Node } from '../../node/node.ts';
import { createPauser } from '../../platform/throttle.ts';
import type { OperationContext } from '../runtime/context.ts';
import { readCommits } from '../log-copy/read-commits.ts';
import type { ErasurePlan, ErasureScope } from './plan.ts';
import { writeInGroups } from './write-in-groups.ts';

export interface PlannedErasure {
  readonly node: Node;
  readonly plan: ErasurePlan;
  readonly scope: ErasureScope;
  readonly operation: OperationContext;
}

export interface LockedErasure extends PlannedErasure {
  readonly assertLockHeld: () => Promise<void>;
}

/** The number of redacted events, by their original type. */
export type EventCounts = Record<string, number>;

/** Passes the log up to the cutoff to `write`, redacted and in batches. */
export async function redactLog(
  { node, plan, scope, operation }: PlannedErasure,
  phase: string,
  write?: (commits: readonly RecordedCommit[]) => Promise<void>,
): Promise<EventCounts> {
  const counts: EventCounts = {};
  const pauseIfDue = createPauser(node.throttle, node.clock);

  function redact(commit: RecordedCommit): RecordedCommit {
    const redacted = plan.redact(commit);
    if (redacted === commit) return commit;
    for (const [index, event] of commit.events.entries())
      if (!isDeepStrictEqual(event, redacted.events[index])) counts[event.type] = (counts[event.type] ?? 0) + 1;
    return redacted;
  }

  async function* readRedacted(): AsyncGenerator<readonly RecordedCommit[]> {
    for await (const batch of readCommits(node.log, 'start', scope.cutoff, operation.signal)) {
      yield batch.map(redact);
      await pauseIfDue();
    }
  }

  await writeInGroups(readRedacted(), node.throttle, async (commits) => {
    await write?.(commits);
    operation.report({ phase, done: commits.at(-1)!.commit, total: scope.cutoff, unit: 'commits' });
  });
  return counts;
}

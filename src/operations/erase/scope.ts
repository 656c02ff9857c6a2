import type { Node } from '../../node/node.ts';
import { createPauser } from '../../platform/throttle.ts';
import type { OperationContext } from '../runtime/context.ts';
import type { ErasurePlan, ErasureScope } from './plan.ts';
import { planErasure } from './planning/plan-erasure.ts';
import { isInFuture, readErasureState } from '../../network/instance/erasure/state.ts';

/** A run covers at least what the previous one did. It thus finishes an interrupted urgent erasure, and reviews all earlier holds. */
export async function chooseScope({ log, clock }: Node, graceMs: number): Promise<ErasureScope> {
  const { completed, unfinished } = await readErasureState(log);
  const now = Math.floor(clock.now());
  const previous = unfinished ?? completed;
  const covered = previous === undefined || isInFuture(previous.time, now) ? 0 : Math.min(now, previous.deletedBy);
  return { cutoff: (await log.tail())?.position.commit ?? 0, deletedBy: Math.max(now - graceMs, covered), now };
}

export function planFor({ log, throttle, clock }: Node, scope: ErasureScope, operation: OperationContext): Promise<ErasurePlan> {
  // Without a grace period, a deletion counts even if the node that recorded it has a fast clock.
  const deletedBy = scope.deletedBy === scope.now ? Infinity : scope.deletedBy;
  return planErasure(log, { ...scope, deletedBy }, { operation, pauseIfDue: createPauser(throttle, clock) });
}

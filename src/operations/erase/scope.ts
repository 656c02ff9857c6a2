import type { Node } from '../../node/node.ts';
import { createPauser } from '../../platform/throttle.ts';
import type { JobContext } from '../jobs/context.ts';
import type { ErasurePlan, ErasureScope } from './plan.ts';
import { planErasure } from './planning/plan-erasure.ts';

export async function chooseScope({ log, clock }: Node, graceMs: number): Promise<ErasureScope> {
  const now = Math.floor(clock.now());
  return { cutoff: (await log.tail())?.position.commit ?? 0, deletedBy: now - graceMs, now };
}

export function planFor({ log, throttle, clock }: Node, scope: ErasureScope, job: JobContext): Promise<ErasurePlan> {
  // Without a grace period, a deletion counts even if the node that recorded it has a fast clock.
  const deletedBy = scope.deletedBy === scope.now ? Infinity : scope.deletedBy;
  return planErasure(log, { ...scope, deletedBy }, { job, pauseIfDue: createPauser(throttle, clock) });
}

import type { EventLog } from '../../events/event-log.ts';
import type { ErasurePlan } from '../erase/plan.ts';
import { planErasure } from '../erase/planning/plan-erasure.ts';
import type { OperationContext } from '../runtime/context.ts';

/** Identifies what was redacted, so that data outside the log can be filtered too. */
export type Redactions = Pick<ErasurePlan, 'hasAccount' | 'hasImage' | 'holds'>;

/** Returns a view of the log in which deleted content is redacted, with no grace period. Appeal deadlines are evaluated at `now`. */
export async function redactDeleted(
  log: EventLog,
  operation: OperationContext,
  now: number,
): Promise<EventLog & { readonly redactions: Redactions }> {
  const cutoff = (await log.tail())?.position.commit ?? 0;
  const plan = await planErasure(log, { cutoff, deletedBy: Infinity, now }, { operation });
  return {
    ...log,
    redactions: plan,
    async commitAt(position) {
      const commit = await log.commitAt(position);
      return commit && plan.redact(commit);
    },
    async *read(...args) {
      for await (const batch of log.read(...args)) yield batch.map(plan.redact);
    },
    async *subscribe(...args) {
      for await (const batch of log.subscribe(...args)) yield batch.map(plan.redact);
    },
  };
}

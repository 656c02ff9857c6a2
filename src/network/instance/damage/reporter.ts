import { limits } from '../../../config/limits.ts';
import { settlesWithin, type Clock } from '../../../platform/clock.ts';
import { createLogLimiter } from '../../../platform/log-limiter.ts';
import type { Logger } from '../../../platform/logger.ts';
import type { Damage } from '../../../platform/damage.ts';
import { damageOf } from './damage.ts';

/** Carries the damage that a process meets into the record, however long that is out of reach. */
export interface DamageReporter {
  /** Takes any error, and ignores those that reveal no damage. It returns at once and never throws. */
  readonly observe: (error: unknown) => void;
  /** What has not been delivered yet. */
  pending(): Damage[];
  /** Starts delivering. The returned function makes a last attempt and stops. */
  deliverTo(deliver: (found: readonly Damage[]) => Promise<unknown>): () => Promise<void>;
}

/** Every request may meet the same damage, so deliveries are this far apart. */
const deliveryIntervalMs = 1_000;
const lastAttemptMs = 2_000;

export function createDamageReporter({ clock, logger }: { readonly clock: Clock; readonly logger: Logger }): DamageReporter {
  const pending = new Map<string, Damage>();
  const closing = new AbortController();
  const logRateLimited = createLogLimiter(clock);
  let deliver: ((found: readonly Damage[]) => Promise<unknown>) | undefined;
  let delivering: Promise<void> | undefined;

  async function deliverPending(): Promise<void> {
    for (let isLast = false; pending.size > 0 && !isLast;) {
      isLast = closing.signal.aborted;
      const found = [...pending.values()];
      try {
        await deliver!(found);
        for (const { reason } of found) pending.delete(reason);
      } catch (error) {
        logRateLimited(() => logger.warn({ error: String(error), damage: found[0]!.reason }, 'could not record damage; retrying'));
      }
      await clock.sleep(deliveryIntervalMs, closing.signal);
    }
    delivering = undefined;
  }

  function wake(): void {
    if (deliver && pending.size > 0 && !closing.signal.aborted) delivering ??= deliverPending();
  }

  return {
    observe(error) {
      const damage = damageOf(error);
      if (damage === undefined || pending.size >= limits.damagePerPartMax) return;
      pending.set(damage.reason, damage);
      wake();
    },
    pending: () => [...pending.values()],
    deliverTo(destination) {
      deliver = destination;
      wake();
      return async () => {
        closing.abort();
        if (delivering) await settlesWithin(lastAttemptMs, delivering, clock);
      };
    },
  };
}

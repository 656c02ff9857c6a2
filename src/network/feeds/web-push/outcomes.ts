import { LRUCache } from 'lru-cache';
import type { UserId } from '../../../events/ids.ts';
import type { GatewayServices } from '../../../gateway/context.ts';
import { limits } from '../../../config/limits.ts';
import { createLogLimiter } from '../../../platform/log-limiter.ts';
import type { AttemptResult, Lease } from '../../instance/delivery/queue.ts';
import type { DependencyHealth } from '../../instance/health/health.ts';
import { hasProblem } from '../../instance/health/table.ts';
import { deleteFailedSubscription, type QueuedPush } from './queue.ts';
import type { Delivery } from './send.ts';

export interface OutcomePorts extends Pick<GatewayServices, 'database' | 'clock' | 'logger' | 'metrics'> {
  readonly health: DependencyHealth;
}

const hostsTrackedMax = 1_000;

/** Decides what a push service's response means for the notification, for the subscription and for the health of the service. */
export function createOutcomeHandler(ports: OutcomePorts): (push: QueuedPush & Lease, delivery: Delivery) => Promise<AttemptResult> {
  const { database, clock, logger, metrics, health } = ports;
  /** For each host, the users for whom it has failed since its last success on this gateway. */
  const affectedUsers = new LRUCache<string, Set<UserId>>({ max: hostsTrackedMax });
  const logThrottled = createLogLimiter(clock);
  for (const outcome of ['sent', 'deferred', 'rejected', 'gone', 'expired']) metrics.webPushes.inc({ outcome }, 0);

  function reportFailure(host: string, userId: UserId, { outcome, reason }: Delivery): void {
    const users = affectedUsers.get(host) ?? new Set();
    if (users.size < limits.pushOutageUsersMin) affectedUsers.set(host, users.add(userId));
    health.of('push', host).failed(reason, users.size < limits.pushOutageUsersMin ? 'warning' : 'problem');
    logThrottled((skipped) => logger.warn({ host, outcome, reason, skipped }, 'a push service did not accept a notification'));
  }

  async function isDead({ failures, failingForMs }: Lease, host: string, { outcome }: Delivery): Promise<boolean> {
    if (failures + 1 < limits.pushFailuresMax) return false;
    if (failingForMs >= limits.pushFailingMsMax) return true;
    // If the service rejects everyone, the cause is probably this site's clock or contact address, and apps would not subscribe again.
    return outcome === 'rejected' && !(await hasProblem(database, 'push', host));
  }

  return async (push, delivery) => {
    const { outcome, reason, retryAfterMs } = delivery;
    const { host } = new URL(push.subscription.endpoint);
    metrics.webPushes.inc({ outcome });
    if (outcome === 'sent') {
      affectedUsers.delete(host);
      health.of('push', host).succeeded();
      return { type: 'done' };
    }
    if (outcome !== 'gone') reportFailure(host, push.userId, delivery);
    if (outcome === 'gone' || (await isDead(push, host, delivery))) {
      await deleteFailedSubscription(database, push);
      return { type: 'done' };
    }
    return outcome === 'rejected' ? { type: 'rejected', reason } : { type: 'unavailable', reason, retryAfterMs };
  };
}

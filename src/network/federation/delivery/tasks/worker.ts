import { limits } from '../../../../config/limits.ts';
import { hasCode } from '../../../../gateway/errors.ts';
import { createDeliveryQueue, type AttemptResult, type Lease, type QueueDefinition } from '../../../instance/delivery/queue.ts';
import { startDeliveryWorker, type DeliveryWorker } from '../../../instance/delivery/worker.ts';
import { FetchFailed, Throttled } from '../../protocol/fetch-failed.ts';
import type { FederatingJobServices } from '../../server/services.ts';
import { isTemporary, type Task } from './task.ts';
import { chargedTo } from '../../stores/budgets/content.ts';

interface Payload {
  readonly name: string;
  readonly input: unknown;
  readonly payer: string | null;
}

const definition: QueueDefinition = {
  name: 'federation-tasks',
  table: 'starling.federation_tasks',
  columns: 'job.name, job.input, job.payer',
  deliverable: 'job.expires_at > now()',
  destination: 'job.host',
  lane: 'job.host',
  orderBy: 'job.due_at',
  backoffMsMax: 3_600_000,
};

/** Attempts after which a task gives up on a server that does not respond. */
const attemptsMax = 30;

export function startTaskWorker(services: FederatingJobServices, tasks: readonly Task<unknown>[]): DeliveryWorker {
  async function attempt({ name, input, payer, attempts }: Payload & Lease): Promise<AttemptResult> {
    // A newer node may know the task.
    const task = tasks.find((each) => each.name === name);
    if (task === undefined) return { type: 'retry' };
    try {
      await task.run(payer === null ? services : chargedTo(services, payer), input, attempts);
      return { type: 'done' };
    } catch (error) {
      if (error instanceof Throttled && attempts < attemptsMax) return { type: 'retry', retryAfterMs: error.retryAfterMs };
      if (hasCode(error, 'RATE_LIMITED') || (isTemporary(error) && attempts < attemptsMax)) return { type: 'retry' };
      if (error instanceof FetchFailed || hasCode(error, 'UNAUTHENTICATED')) return { type: 'discard' };
      throw error;
    }
  }

  const queue = createDeliveryQueue<Payload>(services.database, definition);
  const prepare = async (): Promise<boolean> => !services.membersOnly.isOn;
  const worker = startDeliveryWorker(services, { queue, concurrency: 32, timeoutMs: limits.federationTimeoutMs, prepare, attempt });
  services.federation.wakeUps.addEventListener('tasks', worker.wake);
  return worker;
}

import { settlesWithin } from '../../../platform/clock.ts';
import type { GatewayServices } from '../../../gateway/context.ts';
import { createLogLimiter } from '../../../platform/log-limiter.ts';
import type { AttemptResult, DeliveryQueue, Lease } from './queue.ts';
import type { OutboundGate } from '../outbound/gate.ts';

/** How one kind of job is sent. */
export interface Sender<Payload> {
  readonly queue: DeliveryQueue<Payload>;
  /** The most jobs that one gateway sends at the same time. */
  readonly concurrency: number;
  readonly timeoutMs: number;
  /** Runs before the worker looks for due jobs. Returns false if none are expected, which slows the polling down. */
  prepare(signal: AbortSignal): Promise<boolean>;
  /** Must end soon after `signal` aborts, with a timeout or `WorkerStopping` as its reason. If it throws, the job is retried. */
  attempt(job: Payload & Lease, signal: AbortSignal): Promise<AttemptResult>;
}

export interface DeliveryWorker {
  /** Call it after committing a job, to send it without waiting for the next poll. */
  readonly wake: () => void;
  readonly stop: () => Promise<void>;
}

/** The attempt was interrupted by this node, so its failure says nothing about the destination. */
export class WorkerStopping extends Error {
  override readonly name = 'WorkerStopping';
}

const pollMs = 1_000;
const idlePollMs = 15_000;
/** A lease outlasts the timeout by this much, which leaves time to record the result. */
const leaseMarginMs = 30_000;
/** An interrupted attempt may have been delivered and would be sent again, so a node that is stopping waits briefly. */
const stopGraceMs = 2_000;

export function startDeliveryWorker<Payload>(
  { clock, logger, outbound }: Pick<GatewayServices, 'clock' | 'logger'> & { readonly outbound: OutboundGate },
  sender: Sender<Payload>,
): DeliveryWorker {
  const { queue, concurrency, timeoutMs } = sender;
  const leaseMs = timeoutMs + leaseMarginMs;
  const stopping = new AbortController();
  const lanes = new Map<string, { readonly done: Promise<void>; readonly controller: AbortController }>();
  let woken = new AbortController();
  let parkedAt = -Infinity;
  const wake = (): void => woken.abort();
  const logRateLimited = createLogLimiter(clock);
  const logError = (error: unknown): void =>
    logRateLimited(() => logger.warn({ queue: queue.name, error: String(error) }, 'could not process the delivery queue'));

  async function run(): Promise<void> {
    let isActive = false;
    while (!stopping.signal.aborted) {
      woken = new AbortController();
      try {
        isActive = await sender.prepare(stopping.signal);
        if (isActive && (await outbound.isOpen())) await startDueJobs();
      } catch (error) {
        if (isActive) logError(error);
      }
      await clock.sleep(isActive ? pollMs : idlePollMs, woken.signal);
    }
  }

  async function startDueJobs(): Promise<void> {
    if (clock.monotonicMs() - parkedAt >= pollMs) {
      parkedAt = clock.monotonicMs();
      await queue.parkPausedJobs();
    }
    while (lanes.size < concurrency && !stopping.signal.aborted) {
      const job = await queue.lease(leaseMs, [...lanes.keys()]);
      if (job === undefined) return;
      const controller = new AbortController();
      lanes.set(job.lane, { controller, done: deliver(job, controller) });
    }
  }

  async function deliver(job: Payload & Lease, controller: AbortController): Promise<void> {
    const leaseEndsAt = clock.monotonicMs() + leaseMs;
    const cancelTimeout = clock.after(timeoutMs, () => controller.abort(new Error(`no response within ${timeoutMs / 1_000} s`)));
    const result = await sender.attempt(job, controller.signal).catch((error: unknown): AttemptResult => {
      logError(error);
      return { type: 'retry' };
    });
    cancelTimeout();
    await settle(job, result, leaseEndsAt);
    lanes.delete(job.lane);
    wake();
  }

  /** Keeps trying while the lease lasts: a brief database outage must not cause a second delivery. */
  async function settle(lease: Lease, result: AttemptResult, leaseEndsAt: number): Promise<void> {
    do {
      try {
        return await queue.settle(lease, result);
      } catch (error) {
        logError(error);
        await clock.sleep(pollMs, stopping.signal);
      }
    } while (!stopping.signal.aborted && clock.monotonicMs() < leaseEndsAt);
  }

  const running = run();
  return {
    wake,
    async stop() {
      stopping.abort();
      wake();
      await running;
      const finished = Promise.all([...lanes.values()].map(({ done }) => done));
      await settlesWithin(stopGraceMs, finished, clock);
      for (const { controller } of lanes.values()) controller.abort(new WorkerStopping('this node is stopping'));
      await finished;
    },
  };
}

import type { EventLog } from '../events/event-log.ts';
import type { Siblings } from '../gateway/siblings.ts';
import { createOutboundGate, type OutboundGate } from '../network/instance/outbound/gate.ts';
import type { Job } from '../network/model/jobs/job.ts';
import type { Clock } from '../platform/clock.ts';
import type { Logger } from '../platform/logger.ts';
import { repeat } from '../platform/repeat.ts';
import type { ShutdownStack } from './shutdown-stack.ts';

interface Ports {
  readonly log: EventLog;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly siblings?: Siblings | undefined;
}

const retryMs = 1_000;

/** Starts the jobs in order, and has `stack` stop them in reverse. A job that fails or has to wait holds up no other. */
export async function startJobs(jobs: readonly Job[], ports: Ports, stack: ShutdownStack): Promise<void> {
  const outbound = createOutboundGate(ports.log);
  const preparations = await Promise.allSettled(jobs.map(async (job) => job.prepare?.()));
  for (const [index, job] of jobs.entries())
    stack.push(job.name, startWhenReady(job, preparations[index]!.status === 'fulfilled', outbound, ports));
}

function startWhenReady(job: Job, isPrepared: boolean, outbound: OutboundGate, ports: Ports): () => Promise<unknown> {
  let stop: (() => unknown) | undefined;
  const failure = `could not start the job "${job.name}"; retrying every second`;
  const stopWaiting = repeat(ports, { firstMs: 0, intervalMs: retryMs, failure }, async () => {
    if (!isPrepared) await job.prepare?.();
    isPrepared = true;
    if (ports.siblings?.isFirst ?? true) {
      // The gate of a running system never closes again.
      if (job.sends && !(await outbound.isOpen())) return;
      stop = 'run' in job ? repeat(ports, job, job.run) : job.start?.();
    }
    void stopWaiting();
  });
  return () => stopWaiting().then(() => stop?.());
}

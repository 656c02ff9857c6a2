import type { CreateSteps } from '../model/jobs/log-consumer.ts';
import { noteFederationOn } from './delivery/outbox/checkpoint.ts';
import { collectorSteps, type Collected } from './delivery/outbox/collector.ts';
import { OutboxSender } from './delivery/outbox/sender.ts';
import { measureBacklog } from './stores/peers/monitoring.ts';
import { publishers, triggers, tasks } from './registry.ts';
import { federationJobs, type FederatingJobServices } from './server/services.ts';
import { startTaskWorker } from './delivery/tasks/worker.ts';
import { recordProgress } from './delivery/outbox/progress.ts';
import { scheduleRechecks } from './activities/agreement/recheck.ts';
import { withdrawLongSuspensions } from './activities/suspensions/withdraw.ts';
import { enforceCutoffs } from './activities/agreement/cutoffs.ts';

export const steps: CreateSteps<Collected> = async (services) => {
  await noteFederationOn(services);
  return collectorSteps(services as FederatingJobServices, publishers, triggers);
};

export const jobs = federationJobs((services) => [
  { name: 'federation metrics', sends: false, start: () => measureBacklog(services) },
  { name: 'delivery of activities', sends: true, start: () => new OutboxSender(services, publishers).start() },
  {
    name: 'summary of the outbox',
    sends: false,
    intervalMs: 600_000,
    failure: 'could not record the progress of deliveries; retrying',
    run: () => recordProgress(services),
  },
  {
    name: 'comparison with other servers',
    sends: true,
    intervalMs: 60_000,
    firstMs: 10_000,
    failure: 'could not schedule the comparison with other servers; retrying',
    run: () => scheduleRechecks(services),
  },
  {
    name: 'withdrawal of long suspensions',
    // Its activities wait in the outbox, which has the gate.
    sends: false,
    intervalMs: 600_000,
    firstMs: 10_000,
    failure: 'could not withdraw long suspensions from other servers; retrying',
    run: () => withdrawLongSuspensions(services),
  },
  {
    name: 'restriction of older remote posts',
    sends: false,
    intervalMs: 15_000,
    failure: 'could not restrict the older posts of remote authors; retrying',
    run: (signal) => enforceCutoffs(services, services.clock.now(), signal),
  },
  {
    name: 'federation tasks',
    sends: true,
    start() {
      const worker = startTaskWorker(services, tasks);
      return () => {
        // Interrupts their fetches.
        services.federation.client.close();
        return worker.stop();
      };
    },
  },
]);

import type { CreateSteps } from '../model/jobs/log-consumer.ts';
import { noteFederationOn } from './outbox/checkpoint.ts';
import { collectorSteps, type Collected } from './outbox/collector.ts';
import { OutboxSender } from './outbox/sender.ts';
import { measureBacklog } from './peers/monitoring.ts';
import { publishers, reactions, tasks } from './registry.ts';
import { federationJobs, type FederatingJobServices } from './server/services.ts';
import { startTaskWorker } from './tasks/worker.ts';

export const steps: CreateSteps<Collected> = async (services) => {
  await noteFederationOn(services);
  return collectorSteps(services as FederatingJobServices, publishers, reactions);
};

export const jobs = federationJobs((services) => [
  { name: 'federation metrics', sends: false, start: () => measureBacklog(services) },
  { name: 'delivery of activities', sends: true, start: () => new OutboxSender(services, publishers).start() },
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

import type { Jobs } from '../../model/jobs/job.ts';
import { ensureCheckpoint } from './checkpoint.ts';
import { measureLag } from './status.ts';
import { startWebhook } from './worker.ts';

export const jobs: Jobs = async (services, { webhook }) => {
  // A new webhook must miss no event of this gateway's requests, so the gateway does not start without a checkpoint.
  const cursor = await ensureCheckpoint(services, 'now');
  return [
    { name: 'webhook metrics', sends: false, start: () => measureLag(services) },
    { name: 'webhook', sends: true, start: () => startWebhook(services, webhook!, cursor) },
  ];
};

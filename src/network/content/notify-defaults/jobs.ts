import type { Jobs } from '../../model/jobs/job.ts';
import { notifyDefaultsGeneration } from './events.ts';
import { initializeBatch } from './service.ts';

const intervalMs = 5_000;

export const jobs: Jobs = (services) => {
  let mayHaveWork = true;
  async function run(): Promise<number> {
    // Until every node is upgraded, more channels can be created without a default.
    if (!services.cluster.understands(notifyDefaultsGeneration)) mayHaveWork = true;
    else if (mayHaveWork && (mayHaveWork = await initializeBatch(services))) return 0;
    return intervalMs;
  }
  const failure = 'could not give the older channels a default for notifications; retrying';
  return [{ name: 'notify defaults', sends: false, firstMs: 0, intervalMs, failure, run }];
};

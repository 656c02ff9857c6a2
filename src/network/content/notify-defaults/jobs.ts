import type { Jobs } from '../../model/jobs/job.ts';
import { initializeBatch } from './service.ts';

const intervalMs = 5_000;

export const jobs: Jobs = (services) => {
  let mayHaveWork = true;
  async function run(): Promise<number> {
    mayHaveWork &&= await initializeBatch(services);
    return mayHaveWork ? 0 : intervalMs;
  }
  const failure = 'could not give the older channels a default for notifications; retrying';
  return [{ name: 'notify defaults', sends: false, firstMs: 0, intervalMs, failure, run }];
};

import type { Jobs } from '../../model/jobs/job.ts';
import { enrollBatch } from './enroll.ts';

const intervalMs = 5_000;

export const jobs: Jobs = (services) => [
  {
    name: 'channel enrollments',
    sends: false,
    intervalMs,
    failure: 'could not add the existing members to a default channel; retrying',
    run: async () => ((await enrollBatch(services)) ? 0 : intervalMs),
  },
];

import type { Jobs } from '../../model/jobs/job.ts';
import { advanceReverts } from './revert/run.ts';

const intervalMs = 5_000;

export const jobs: Jobs = (services) => [
  {
    name: 'channel reverts',
    sends: false,
    intervalMs,
    failure: "could not take back the actions of a channel's manager; retrying",
    run: async () => ((await advanceReverts(services)) ? 0 : intervalMs),
  },
];

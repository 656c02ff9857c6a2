import type { Jobs } from '../../model/jobs/job.ts';
import { intervalMs, Publisher } from './publisher.ts';

export const jobs: Jobs = (services) => {
  const publisher = new Publisher(services);
  return [
    {
      name: 'scheduled posts',
      sends: true,
      intervalMs,
      failure: 'could not publish scheduled posts; retrying',
      run: (signal) => publisher.publishDue(services.clock.now(), signal),
    },
  ];
};

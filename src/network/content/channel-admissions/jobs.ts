import type { Jobs } from '../../model/jobs/job.ts';
import { completeAdmissionsBefore } from './complete.ts';

/** A younger admission is most likely still being completed by its request. */
const intervalMs = 5_000;

export const jobs: Jobs = (services) => [
  {
    name: 'channel admissions',
    sends: false,
    intervalMs,
    failure: 'could not complete the interrupted admissions to channels; retrying',
    run: () => completeAdmissionsBefore(services, services.clock.now() - intervalMs),
  },
];

import type { Jobs } from '../../model/jobs/job.ts';
import { deletionExpiry } from './deletions/expiry.ts';
import { logHolds } from './holds/store.ts';
import { latePosts } from './narrowing/late-posts.ts';

export const jobs: Jobs = (services) => [
  deletionExpiry(services),
  latePosts(services),
  {
    name: 'logging of holds',
    sends: false,
    firstMs: 10_000,
    intervalMs: 60_000,
    failure: 'could not move the holds of a migration from the database to the event log; retrying every minute',
    run: (signal) => logHolds(services, signal),
  },
];

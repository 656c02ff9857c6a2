import type { Jobs, PeriodicJob } from '../../model/jobs/job.ts';
import type { NetworkServices } from '../../model/context.ts';
import { expiryJob } from '../../model/jobs/expiry-job.ts';
import { findNextToPurge } from './queries.ts';
import { waitForLogTail } from '../../model/read-your-writes.ts';

export const jobs: Jobs = (services) => [removalExpiry(services)];

/** Deletes the removed posts that can no longer be restored or appealed, so that erasure takes them. */
export function removalExpiry(
  services: Pick<NetworkServices, 'database' | 'commands' | 'clock' | 'logId' | 'logTail' | 'caughtUp'>,
): PeriodicJob {
  const { database, commands, clock } = services;
  return expiryJob(clock, {
    name: 'ends of removals',
    sends: false,
    firstMs: 60_000,
    intervalMs: 600_000,
    failure: 'could not delete the removed posts that can no longer be restored; retrying every ten minutes',
    async selectNext() {
      // An outdated row could belong to a post that was restored, and has only just been removed again.
      await waitForLogTail(services);
      return findNextToPurge(database, clock.now());
    },
    expire: ({ id, authorId }) => commands.send(authorId, { type: 'PurgePost', postId: id, byOperator: true }),
  });
}

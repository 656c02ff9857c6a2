import type { UserId } from '../../../events/ids.ts';
import type { GatewayServices } from '../../../gateway/context.ts';
import { isInactive } from '../../visibility/accounts-sql.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { PostId } from '../../model/values/post-id.ts';
import { pollSecondsMin } from '../../model/values/poll.ts';
import type { Jobs, PeriodicJob } from '../../model/jobs/job.ts';
import { expiryJob } from '../../model/jobs/expiry-job.ts';

export const jobs: Jobs = (services) => [pollExpiry(services)];

export function pollExpiry({ database, commands, clock }: Pick<GatewayServices, 'database' | 'commands' | 'clock'>): PeriodicJob {
  return expiryJob(clock, {
    name: 'ends of polls',
    sends: false,
    firstMs: 5_000,
    intervalMs: pollSecondsMin * 1_000,
    failure: 'could not end expired polls; retrying every minute',
    selectNext: () =>
      database.query<{ author: UserId; postId: PostId; due: number }>({
        text: `select author_id as author, post_id as "postId", ends_at::float8 as due from ${live}.polls
          where ended is null and not ${isInactive('polls.author_id')} order by ends_at limit 100`,
      }),
    expire: ({ author, postId }) => commands.send(author, { type: 'EndPoll', postId }),
  });
}

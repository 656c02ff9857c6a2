import type { UserId } from '../../../../events/ids.ts';
import type { PeriodicJob } from '../../../model/jobs/job.ts';
import { live } from '../../../model/sql/live-schema.ts';
import type { MigrationServices } from '../batch.ts';
import { findOpenPosts } from './stored-posts.ts';
import { narrow } from './write.ts';

/** No command stays on its way for this many rounds. */
const roundsPerChannel = 5;

/** Narrows the posts that were on their way while their channel became private, or that a crash has left open. */
export function latePosts(services: MigrationServices): PeriodicJob {
  // The place of the newest lock at each of the last rounds, oldest first. After a start, every private channel counts as new.
  let newestLocks: readonly string[] = Array.from({ length: roundsPerChannel }, () => '0');
  return {
    name: 'late posts of private channels',
    sends: false,
    firstMs: 20_000,
    intervalMs: 60_000,
    failure: 'could not check whether the posts of private channels are private; retrying every minute',
    async run() {
      const locks = await services.database.query<{ id: UserId; place: string }>({
        text: `select channel.id, lock.place from ${live}.locks lock join ${live}.channels channel on channel.id = lock.user_id
          where lock.place > $1 order by lock.place`,
        values: [newestLocks[0]],
      });
      const channelIds = locks.map(({ id }) => id);
      await narrow(services, await findOpenPosts(services, channelIds), 'channel');
      newestLocks = [...newestLocks.slice(1), locks.at(-1)?.place ?? newestLocks.at(-1)!];
    },
  };
}
